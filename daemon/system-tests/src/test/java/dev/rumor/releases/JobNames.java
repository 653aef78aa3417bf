package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// Runs jobs and a handler, and collects their settings, the variables of their commands, and the result of each
/// function, filter, test and tag of templates.
///
/// @param directory that of the cluster
record JobNames(Release release, Path directory, SecuredCluster cluster, Host host) {

    private static final String UNKNOWN = "unknown setting; use ";

    /// Each line is part of a recorded name, so add lines instead of changing them.
    private static final String TEMPLATES = """
            {{ key("port") }} {{ key("missing", 16) }} {{ key("missing") | default("none") }}
            {% for each in keys("p") %}{{ each.key }}={{ each.value }}{% endfor %}
            {% set web = service("web", "a") | first %}{{ web.service }} {{ web.id }} {{ web.member }}
            {{ web.address }} {{ web.port }} {{ web.endpoint }} {{ web.weight }} {{ web.status }}
            {{ web.tags | json }} {{ web.meta | json }} {{ web.member_tags | json }}
            {% for each in service("missing") %}some{% else %}none{% endfor %}
            {{ host.name }} {{ host.tags | json }} {{ revision() is word }}
            {% for k in range(2) %}{{ k }} {{ loop.index }} {{ loop.index0 }};{% endfor %}
            {% for k in range(1, 3) %}{{ k }} {{ loop.first }} {{ loop.last }} {{ loop.length }};{% endfor %}
            {{ "a.b" | word }} {{ "it's" | json }} {{ "it's" | yaml }} {{ "it's" | shell }} {{ "<&>" }}
            {{ ('{"a": 1}' | from_json).a }} {{ ("a: 2" | from_yaml).a }} {{ "3" | int }} {{ "false" | bool }}
            {{ "a" | upper }} {{ "B" | lower }} {{ " c " | trim }} {{ "a-b" | replace("-", "+") }}
            {{ "a" | b64encode }} {{ "YQpi" | b64decode | lines | json }} {{ "YQpi" | b64decode | indent(2) | json }}
            {{ "b,a,b" | split(",") | unique | sort | merge(["c"]) | join("-") }}
            {{ [4, 5] | length }} {{ [4, 5] | first }} {{ [4, 5] | last }}
            {{ '[{"a": 2}, {"a": 1}]' | from_json | sort("a") | map("a") | json }}
            {{ missing is defined }} {{ null is null }} {{ "" is empty }} {{ "a b" is not word }}
            {{ "ab" is startingwith("a") }} {{ "ab" is endingwith("a") }}
            {% if "9" < 10 and not false %}yes{% else %}no{% endif %} {{ false or true ? "a" : "b" }}
            {{ "4" + 1 }} {{ 4 - 1 }} {{ 2 * 3 }} {{ 7 / 2 }} {{ 7 % 2 }} {{ "4" == 4 }} {{ 4 ~ 1 }} {{ "#{1 + 1}" }}
            {% verbatim %}{{ a }}{% endverbatim %}{# comment #} {{- "b" }}
            """;

    List<String> collect() throws IOException {
        List<String> names = new ArrayList<>();
        settings("", UNKNOWN).forEach(each -> names.add("setting job " + each));
        settings("[match.'*']", "a table has only ").forEach(each -> names.add("setting job match " + each));
        settings("topics = ['a']", UNKNOWN).forEach(each -> names.add("setting handler " + each));
        applyTemplates();
        Files.readAllLines(directory.resolve("variables")).forEach(each -> names.add("variable job " + each));
        Iterator<String> results =
                Files.readAllLines(directory.resolve("job/results")).iterator();
        TEMPLATES.lines().forEach(each -> names.add("template " + each + " " + results.next()));
        variablesOfHandler().forEach(each -> names.add("variable handler " + each));
        return names;
    }

    /// The error for an unknown setting lists all others.
    ///
    /// @param firstLine selects the kind of the job, or a table
    /// @param beforeList the words of the error that precede the list
    private List<String> settings(String firstLine, String beforeList) throws IOException {
        Files.writeString(directory.resolve("unknown.toml"), firstLine + "\nno_such_name = 1\n");
        Program refused = cluster.startCommand(release, List.of(host), "apply", "--once", "unknown.toml");
        assertThat(refused.exitCode()).isOne();
        String[] parts = String.join(" ", refused.errorLines()).split(beforeList);
        assertThat(parts).hasSize(2);
        return List.of(parts[1].split(";")[0].split(", "));
    }

    /// The handler replies with the names of its variables.
    private List<String> variablesOfHandler() throws IOException {
        Files.writeString(directory.resolve("purge.toml"), """
                topics = ["cache.*"]
                exec = 'env | grep -Eo "^RUMOR_(ID|TOPIC|ORIGIN|TIME|ATTEMPT|GAP|NODE|TOKEN_FILE)\\w*"'
                reply = true
                """);
        cluster.startCommand(release, List.of(host), "apply", "purge.toml");
        await("the handler").until(() -> cluster.get(host, "/v1/consumers").contains("\"running\""));
        String[] broadcast = {
            "broadcast", "all", "--topic=cache.pages", "--wait=handled", "--within=" + TestTimeout.OPTION, "--json"
        };
        return OutputNames.parse(cluster.run(release, host, broadcast).getFirst())
                .at("/consumers/0/reply")
                .asString()
                .lines()
                .toList();
    }

    private void applyTemplates() throws IOException {
        cluster.run(release, host, "set", "job/" + host.name() + "/port", "80");
        cluster.run(release, host, "service", "add", "web", "--port=80", "--tag=a");
        Files.writeString(directory.resolve("results.peb"), TEMPLATES.replaceAll("(?m)^", "gives "));
        Files.writeString(directory.resolve("job.toml"), """
                sources = ["job/{name}/", "service:web", "service:missing"]
                files = ["./results.peb"]
                directory = "job"
                reload = 'env | grep -Eo "^RUMOR_(DIRECTORY|REVISION|CHANGED)\\w*" >"$RUMOR_DIRECTORY/../variables"'
                """);
        cluster.run(release, host, "apply", "--once", "job.toml");
    }
}
