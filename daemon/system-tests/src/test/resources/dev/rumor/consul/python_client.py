"""Writes with python-consul at the first port, and follows the changes at the second one."""
import sys

import consul

writer, reader = (consul.Consul(host="127.0.0.1", port=int(port)) for port in sys.argv[1:])


def watch(query, *arguments, **options):
    """Returns a function that sends blocking queries until the result meets a condition."""
    index, _ = query(*arguments, **options)

    def until(condition):
        nonlocal index
        while True:
            previous = index
            index, result = query(*arguments, index=index, wait="1m", **options)
            assert index != previous, f"no change after {result}"
            if condition(result):
                return result

    return until


def keys():
    until = watch(reader.kv.get, "app/", recurse=True)
    assert writer.kv.put("app/two words", bytes(range(256)), flags=42)
    [entry] = until(bool)
    assert (entry["Key"], entry["Value"], entry["Flags"]) == ("app/two words", bytes(range(256)), 42), entry
    assert writer.kv.put("app/db/host", "db1")
    assert len(until(bool)) == 2
    assert reader.kv.get("app/", keys=True, separator="/")[1] == ["app/db/", "app/two words"]
    assert writer.kv.delete("app/", recurse=True)
    until(lambda entries: entries is None)


def services():
    until = watch(reader.health.service, "web", passing=True, tag="blue")
    assert writer.agent.service.register("web", service_id="web1", port=8080, tags=["blue"])
    [instance] = until(bool)
    assert (instance["Node"]["Node"], instance["Service"]["Port"]) == ("n0", 8080), instance
    assert reader.catalog.services()[1]["web"] == ["blue"]
    assert writer.agent.check.register("alive", consul.Check.ttl("24h"), service_id="web1")
    until(lambda instances: instances == [])
    assert [check["Status"] for check in reader.health.checks("web")[1]] == ["critical"]
    assert sorted(member["Name"] for member in reader.agent.members()) == ["n0", "n1", "n2"]


def events():
    until = watch(reader.event.list, name="deploy")
    fired = writer.event.fire("deploy", "v2")
    [event] = until(bool)
    assert (event["ID"], event["Payload"]) == (fired["ID"], b"v2"), event


for part in keys, services, events:
    part()
    print(part.__name__)
