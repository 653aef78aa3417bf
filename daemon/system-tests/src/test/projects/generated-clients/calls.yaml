# The calls that GeneratedClientsIT makes with each client, in this order. Each operation that is no stream needs one.
#
#   OPERATION  the first field: its arguments by their names in openapi.yaml, and `body`. !!binary is for any bytes.
#   status     the default is 200
#   has        a regular expression that the body contains. Later arguments can use its group (?<name>...) as $name.
#   repeat     repeats the call until the response matches
#   token      `admin` or `wrong`; sends the call to a daemon with security
#
# The daemon has the job `web`, the consumer `auto`, which handles the topic auto, and the consumer `manual`, which
# receives the topic manual. The watch `shop` has the $process and a line with the $ack.

# Keys
- { setKey: { key: "a/b c+%?#ü", body: Zürich 東京 😀 }, status: 201, has: '"id":"(?<write>[^"]+)' }
- { getKey: { key: "a/b c+%?#ü", Accept: application/json }, has: '"key":"a/b c\+%\?#ü","value":"Zürich 東京 😀"' }
- { getKey: { key: "a/b c+%?#ü", Accept: application/json, If-None-Match: '"$write"' }, status: 304 }
- { setKey: { key: "a/b c+%?#ü", body: x, If-None-Match: "*" }, status: 412, has: condition_failed }
- { setKey: { key: a/bytes, body: !!binary /wCA, ttl: 1h, while_up: true, wait: all }, status: 201, has: '"reached":true' }
- { getKeyAfter: { key: a/bytes, Accept: application/json, body: $write }, has: '"value_base64":"/wCA"' }
- { keys: { prefix: a/, Accept: application/x-ndjson }, has: 'Zürich.*\n.*/wCA' }
- { listFolder: {}, has: '"folder":"a/"' }
- { listFolder: { prefix: a/, preview: 6 }, has: '"preview":"Zürich"' }
- { usage: { key: a/bytes }, has: '"kind":"(read|poll)"' }
- { prefixUsage: { prefix: jobs/ }, has: '"program"' }
- { forgetReader: { key: a/bytes, client: curl }, has: forgotten_on }
- { forgetPrefixReader: { prefix: a/, client: curl }, has: forgotten_on }
- { setKey: { key: h/a, body: "1", author: Zoë, message: a & b, flags: "7" }, status: 201 }
- { deleteKey: { key: h/a } }
- { getKey: { key: h/a, Accept: application/json }, status: 404, has: not_known }
- { getKeyHistory: { key: h/a }, has: '"deleted":true.*"author":"Zoë".*"message":"a & b"' }
- { getPrefixHistory: { prefix: h/, limit: 1 }, has: '"next"' }
- { revertKey: { key: h/a }, has: '"action":"add"' }
- { revertPrefix: { prefix: h/, to: 0s, dry_run: true }, has: '"plan"' }
- { purgeKeyHistory: { key: h/a, delete_broadcasts: true }, status: 412, has: delete the key first }
- { deleteKey: { key: h/a } }
- { purgeKeyHistory: { key: h/a, delete_broadcasts: true }, has: remains_in }

# Records and consumers
- { broadcast: { topic: a/ü, body: !!binary /wCA }, status: 201, has: '"id":"(?<origin>[^/]+)/(?<number>\w+)' }
- { record: { origin: $origin, number: $number }, has: '"topic":"a/ü".*"payload_base64":"/wCA"' }
- { receipts: { origin: $origin, number: $number }, has: '"stored":1' }
- { broadcast: { body: x, wait: all }, status: 201, has: '"reached":true' }
- { broadcast: { body: x, wait: "7" }, status: 503 }
- { broadcast: { topic: auto, body: x, wait: handled, within: 5m }, status: 201, has: '"handled":true.*"reply":"done"' }
- { broadcast: { topic: manual, body: x, wait: handled, within: 1ms }, status: 424, has: '"id":"[^/]+/(?<late>\w+).*"handled":false' }
- { acknowledge: { name: manual, process: $consumer, body: $origin/$late, outcome: failed, reason: no disk }, repeat: true, has: saved }
- { handling: { origin: $origin, number: $late }, repeat: true, has: '"state":"failed"' }
- { handling: { origin: $origin, number: $late, within: 1ms }, status: 424, has: '"handled":false.*"code":"not_reached"' }
- { consumers: {}, has: '"reason":"no disk"' }
- { dismissFailures: { name: manual }, has: dismissed_on }
- { removeConsumer: { name: manual }, has: '"removed_on":\["n1"' }
- { jobs: {}, repeat: true, has: '"installed"' }
- { acknowledgeWatch: { name: shop, process: $process, body: $ack, outcome: failed, reason: no flag } }
- { jobs: {}, has: 'failing: no flag' }
- { endProcess: { id: $consumer } }
- { broadcastBatch: { body: [{ topic: b, payload: Åre }, { topic: c, payload_base64: /wCA }], wait: all }, status: 201, has: '"count":2' }
- { broadcastBatch: { body: [{ topic: auto, payload: x }], wait: handled, within: 5m }, status: 201, has: '"state":"handled"' }
- { broadcastBatch: { body: [{ topic: auto, payload: x }, { payload: y }], wait: handled, within: 1ms }, status: 424, has: '"handled":false' }
- { records: { topics: [b, c] }, has: '"payload":"Åre","cursor":"(?<cursor>[^"]+).*\n.*/wCA' }
- { recordsAfter: { body: $cursor, limit: 1 }, has: '^[^\n]*"topic":"c"[^\n]*\n$' }
- { latestBroadcasts: { topics: [b, c] }, has: '/wCA.*"payload":"Åre"' }
- { purgeCache: { name: rows, body: [Åre, "42"], within: 5m }, status: 201, has: '"handled":true' }
- { clearCache: { name: rows }, status: 201, has: '"handled":true' }
- { records: { topics: [cache.rows] }, has: '"payload":"Åre".*\n.*"payload":"42".*\n.*"payload":""' }
- { gossip: { body: "42" }, status: 201 }

# Services
- register:
    body: { name: web, port: 80, tags: [a], meta: { b: c }, tagged_addresses: { wan: { address: 127.0.0.1, port: 81 } }, check: { ttl: 1h } }
- { addCheck: { body: { name: disk, ttl: 3600000000000 } } }
- { updateCheck: { id: disk, status: warning, body: 90 % übrig } }
- { checks: {}, repeat: true, has: '"output":"90 % übrig"' }
- { startMaintenance: { id: web, body: new disk } }
- { startMemberMaintenance: { body: new kernel } }
- { service: { name: web }, repeat: true, has: '(?=.*new disk)(?=.*new kernel)(?=.*"port":81)' }
- { services: { tag: a }, has: '"meta":\{"b":"c"' }
- { serviceHealth: {}, has: '"critical":1' }
- { serviceTargets: { name: web }, has: ':80"' }
- { allServiceTargets: {}, has: ':80"' }
- { memberTargets: {}, has: targets }
- { endMaintenance: { id: web } }
- { endMemberMaintenance: {} }
- { removeCheck: { id: disk } }
- { deregister: { id: web } }

# Rollouts and rules
- { startRollout: { body: { changes: [{ key: r/a, value_base64: /wCA }], soak: 24h } }, status: 201, has: '"id":"(?<rollout>[^"]+)' }
- { getRollout: { rollout: $rollout, values: true }, has: '"value_base64":"/wCA"' }
- { getRollout: { rollout: $rollout, values: true, hide_values: r/ }, has: '"value_hidden":true' }
- { resumeRollout: { rollout: $rollout, tolerate: 1 }, has: '"action":"resume"' }
- { approveRollout: { rollout: $rollout }, status: 412 }
- { abortRollout: { rollout: $rollout }, has: '"state":"aborted"' }
- { startRollout: { body: { changes: [{ key: r/a, value: "1" }], soak: 1h } }, status: 201, has: '"id":"(?<rollout>[^"]+)' }
- { promoteRollout: { rollout: $rollout }, has: '"state":"completed"' }
- { deploy: { body: { changes: [{ key: r/a, deleted: true }] }, dry_run: true }, has: '"changed":1' }
- { deploy: { body: { changes: [{ key: r/a, value: "2" }] } }, status: 201, has: '"rollout":\{"id":"(?<rollout>[^"]+)' }
- { getRollout: { rollout: $rollout, wait: 5m }, has: '"succeeded":true' }
- { undoRollout: { rollout: $rollout }, has: '"undone":true' }
- { rollouts: {}, has: aborted }
- { setSchema: { pattern: r/, body: '{"minimum":5}' }, has: '"invalid":1' }
- { setSchema: { pattern: y/*, format: yaml, body: " " } }
- { schemas: {}, has: 'minimum.*"format":"yaml"' }
- { setKey: { key: r/b, body: "1" }, status: 400, has: '"code":"invalid"' }
- { deleteSchema: { pattern: r/ } }

# The cluster
- { status: {}, has: '"name":"n1"' }
- { members: {}, has: '"reachability":"self"' }
- { member: { name: n1 }, has: observers }
- { doctor: {}, has: findings }
- { access: {}, token: admin, has: '"secured":true' }
- { access: {}, token: wrong, status: 401, has: denied }
- { tokens: {}, token: admin, has: '"source":"file"' }
- { live: {}, has: live }
- { ready: {}, has: ready }
- { metrics: {}, has: rumor_ }
- { description: {}, has: ^openapi }
- { page: {}, has: doctype }
- { pageFile: { file: app.js }, has: import }
