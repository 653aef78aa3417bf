openapi: 3.1.1
info:
  title: Rumor
  version: "1"
  summary: Broadcast a record or set a key at any node, and read it at every node.
  description: |
    The HTTP interface of a node. All nodes of a cluster offer the same interface, and a cursor from one node is valid
    at every other node.

    A node that uses security answers 401 without valid credentials, and 403 if the client lacks a right. Lists and
    streams contain only the records and keys that the client may read. Other hosts must use HTTPS on the same port.

    While no other member is connected, each response has the header `Rumor-Out-Of-Contact` with the number of seconds
    since the last contact. A node that has never reached its cluster answers 503 instead of reporting absent keys.

    Each response has the header `Rumor-Release`, such as `0.8`. Any request can state the oldest release that its
    client can use, as in `requires=0.8`. An older node refuses the request before it has an effect.

    To protect the node from malicious web pages, requests with an unknown host name and writes from
    another web site are refused. A request without exactly one valid `Host` header is answered with 400.

    A URL must be UTF-8, and a body must not have a `Content-Range`. Otherwise the status is 400. The node ignores
    the `Content-Type` of a request. A body that is not JSON can be empty, unless its description says otherwise.

    Any request can also get a `Problem` with status 413 for an unexpected body, 414 or 431 for a URL or headers of more
    than 32 KiB, or 500 after an internal error.

    Later releases can add fields to a response, so its schema allows additional properties.

    A generated client returns a list of JSON lines as bytes, and `contentSchema` describes each line. It cannot read
    an endless response.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: http://127.0.0.1:7500
tags:
  - name: records
  - name: consumers
  - name: keys
  - name: services
  - name: rollouts
  - name: schemas
  - name: cluster
  - name: health
security:
  - token: []
  - certificate: []
  - {}
paths:
  /v1/broadcast:
    post:
      operationId: broadcast
      tags: [records]
      summary: Broadcast the body as one record.
      parameters:
        - { $ref: "#/components/parameters/topic" }
        - name: wait
          in: query
          description: |
            Which members must have stored the record before the response is sent: `local` (only this node), a number of
            active members including this node, `majority`, or `all`.

            `handled` waits until each consumer of the topic has handled the record. The node refuses this, and stores
            nothing, if it is not synchronised or a member runs a release before 0.6.
          schema: { type: string, pattern: "^(local|majority|all|handled|[0-9]{1,5})$", default: local }
        - { $ref: "#/components/parameters/within" }
      requestBody:
        description: The bytes of the payload, at most `limits.max_payload` in the status of the node.
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "201":
          description: |
            This node and the requested number of members have stored the record. With `wait=handled`, there is a
            consumer, and each one has handled the record.
          headers:
            Location: { $ref: "#/components/headers/Location" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BroadcastResult" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: |
            This node has stored the record, but not all requested members have stored it in time. The record is still
            being delivered, so do not broadcast it again. With `wait=handled`, the topic has no consumer, or one has
            not handled the record.
          headers:
            Location: { $ref: "#/components/headers/Location" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BroadcastResult" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/broadcasts:
    get:
      operationId: latestBroadcasts
      tags: [records]
      summary: List the latest broadcasts that this node has, the newest first.
      description: |
        A page has up to 100 records. It has fewer or none if the node had to read a few MiB, for example of other
        topics, so continue while there is `next`.
      parameters:
        - name: before
          in: query
          description: The field `next` of the previous page, or the id of a record.
          schema: { type: string }
        - { $ref: "#/components/parameters/topics" }
      responses:
        "200":
          description: One page.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RecordPage" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    post:
      operationId: broadcastBatch
      tags: [records]
      summary: Broadcast a batch of records.
      description: |
        Each member stores all records of the batch or none, also if it crashes. They keep their order, and no other
        record of this node comes between them. If one record is invalid, too large or denied, the node stores none,
        and the error names its index. The first record has index 0.

        The body has at most 4 MiB, or one and a half times `limits.max_payload` if that is more. Each payload has at
        most `limits.max_payload` bytes. The topics and payloads of several records have at most 8 MiB together.
        The batch must not exceed the midpoint of `--retain-bytes` and `--retain-hard`.
      parameters:
        - name: wait
          in: query
          description: |
            As for `POST /v1/broadcast`, for all records. With `handled`, the batch has at most 64 different topics.
          schema: { type: string, pattern: "^(local|majority|all|handled|[0-9]{1,5})$", default: local }
        - { $ref: "#/components/parameters/within" }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: array
              minItems: 1
              maxItems: 4096
              items: { $ref: "#/components/schemas/BatchRecord" }
      responses:
        "201":
          description: |
            This node and the requested number of members have stored the batch. With `wait=handled`, each topic has a
            consumer, and each one has handled all its records.
          headers:
            Location: { $ref: "#/components/headers/Location" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BatchResult" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: This node has stored the batch, so do not broadcast it again. But the wait has not succeeded.
          headers:
            Location: { $ref: "#/components/headers/Location" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BatchResult" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/keys:
    get:
      operationId: keys
      tags: [keys]
      summary: List the keys with their values, or follow their changes.
      description: |
        By default, the response contains the current values as JSON lines, sorted by key. They are from one moment,
        however slowly the client reads. If the response is interrupted, its last chunk is missing.

        With the header `Accept: text/event-stream`, which `EventSource` sends, the response contains the current
        values, and then all changes. Values are events without a name, so `EventSource.onmessage` receives them. If a
        key changes often, some values are left out, but never the newest one. Other events have a name:

        * `reset`: the following events contain all current values, so discard all others. This is the first event,
          unless the client continues after a cursor. It can also come later.
        * `live`: the client has received all changes up to now. The id of this event is a cursor: a client that
          reconnects to any node with the cursor in `Last-Event-ID` (browsers do this) receives only later changes.
          Another event has an empty id if that cursor does not describe the values of the client any more. A cursor of
          more than 4 KiB is only in the data, and the id is empty.
        * `conflict`: two nodes have written the key without knowing the write of the other, and one value was lost.
      parameters:
        - { $ref: "#/components/parameters/keyPrefix" }
        - { $ref: "#/components/parameters/stable" }
        - { $ref: "#/components/parameters/inspect" }
        - { $ref: "#/components/parameters/suffixes" }
        - name: Accept
          in: header
          required: true
          description: Only a generated client needs this header, because it would otherwise ask for both types.
          schema: { type: string, enum: [application/x-ndjson, text/event-stream] }
        - name: Last-Event-ID
          in: header
          description: The cursor to continue after, at most 32 KiB. Only for server-sent events.
          schema: { type: string }
      responses:
        "200":
          description: The keys. For server-sent events, the schema describes the data of each event.
          content:
            application/x-ndjson:
              schema: { type: string, format: binary, contentSchema: { $ref: "#/components/schemas/KeyValue" } }
            text/event-stream:
              schema: { $ref: "#/components/schemas/KeyEvent" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/keys/{key}:
    get:
      operationId: getKey
      tags: [keys]
      summary: Read the value of a key.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - name: after
          in: query
          description: |
            A cursor, or the id of a write. The node first waits until it has all changes up to there, at most 5 seconds.
          schema: { type: string }
        - { $ref: "#/components/parameters/stable" }
        - { $ref: "#/components/parameters/inspect" }
        - { $ref: "#/components/parameters/latestWrites" }
        - { $ref: "#/components/parameters/acceptJson" }
        - { $ref: "#/components/parameters/ifMatch" }
        - name: If-None-Match
          in: header
          description: The `ETag` of a value that the client has. If it is still the current one, it is not sent again.
          schema: { type: string }
      responses:
        "200":
          description: |
            The value without changes, or a JSON object with the header `Accept: application/json`. With `history`, JSON
            lines without an `ETag`. For a staged value, the header `Rumor-Rollout` contains the id of its rollout.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/KeyValue" }
            application/octet-stream:
              schema: { contentMediaType: application/octet-stream }
            application/x-ndjson:
              schema: { $ref: "#/components/schemas/KeyValue" }
        "304":
          description: The client already has the current value.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/ConditionFailed" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    put:
      operationId: setKey
      tags: [keys]
      summary: Set the value of a key on all nodes.
      description: The last write of a key wins.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - name: ttl
          in: query
          description: Delete the key after this time, 1ms to 36500d.
          schema: { type: string, examples: [30s, 12h] }
        - name: flags
          in: query
          description: The `Flags` of the Consul API, an unsigned number of 64 bits. The default is 0.
          schema: { type: string, pattern: "^[0-9]+$" }
        - name: while_up
          in: query
          description: |
            Hide the value while this node is out of contact, and delete it when the node leaves the cluster.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
        - { $ref: "#/components/parameters/wait" }
        - { $ref: "#/components/parameters/within" }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
        - { $ref: "#/components/parameters/ifMatch" }
        - name: If-None-Match
          in: header
          description: |
            With `*`, the key is set only if it does not exist. With a list of `ETag`s, it is set only if its value has
            none of them.
          schema: { type: string }
      requestBody:
        description: The bytes of the value, at most `limits.max_payload` in the status of the node.
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "200":
          description: This node and the requested number of members have replaced the value.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "201":
          description: As 200, but the key did not exist.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/ConditionFailed" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: |
            This node has stored the value, but not all requested members have stored it in time. They receive it later.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: deleteKey
      tags: [keys]
      summary: Delete a key on all nodes.
      description: |
        This also succeeds if the key does not exist, because another node can have a value that this one has not
        received.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - { $ref: "#/components/parameters/wait" }
        - { $ref: "#/components/parameters/within" }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
        - { $ref: "#/components/parameters/ifMatch" }
      responses:
        "200":
          description: This node and the requested number of members have deleted the key.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/ConditionFailed" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: |
            This node has deleted the key, but not all requested members have stored this in time. They receive it later.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/history:
    get:
      operationId: getPrefixHistory
      tags: [keys]
      summary: Read the writes of all keys with a prefix.
      description: The result contains only the keys that the client may get.
      parameters:
        - name: prefix
          in: query
          description: Only keys that begin with this text.
          schema: { type: string }
        - { $ref: "#/components/parameters/historySince" }
        - { $ref: "#/components/parameters/historyAuthor" }
        - { $ref: "#/components/parameters/historyLimit" }
        - { $ref: "#/components/parameters/historyPage" }
      responses:
        "200":
          description: One page of the history.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/History" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/history/{key}:
    get:
      operationId: getKeyHistory
      tags: [keys]
      summary: Read the writes of a key.
      description: Needs the right to get the key. An unknown key has no entries.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - { $ref: "#/components/parameters/historySince" }
        - { $ref: "#/components/parameters/historyAuthor" }
        - { $ref: "#/components/parameters/historyLimit" }
        - { $ref: "#/components/parameters/historyPage" }
        - name: after
          in: query
          description: A cursor, or the id of a write, for which the node first waits, at most 5 seconds.
          schema: { type: string }
      responses:
        "200":
          description: One page of the history.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/History" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: purgeKeyHistory
      tags: [keys]
      summary: Erase the earlier values of a key from the files of all members.
      description: |
        Needs the right `admin`. The current value remains. With 404 and 412, nothing has changed: the key is unknown,
        has only its current value or an open rollout, or the purge needs `delete_broadcasts`. With 503 and the code
        `outcome_unknown`, the error names the members that may still have values. A repeated request is safe.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - name: delete_broadcasts
          in: query
          description: Also delete the broadcasts that precede the values in the record log.
          schema: { type: boolean, default: false }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
        - name: wait
          in: query
          description: Which members must have erased the values. `local` means `all`.
          schema: { type: string, pattern: "^(local|majority|all|[0-9]{1,5})$", default: all }
        - name: within
          in: query
          description: How long to wait for the members, 1ms to 24h.
          schema: { type: string, default: 5m }
      responses:
        "200":
          description: The members have erased the values.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Purged" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/revert:
    post:
      operationId: revertPrefix
      tags: [keys]
      summary: Restore all keys with a prefix, and delete those that were created later.
      description: The status is 404 if the history of a key does not reach back far enough.
      parameters:
        - name: prefix
          in: query
          description: Must not be empty, except with `all`.
          schema: { type: string }
        - name: all
          in: query
          description: Revert all keys, instead of a prefix.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
        - name: skip_unknown
          in: query
          description: Leave out the keys whose state at the time is unknown, and list them in `skipped`.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
        - name: to
          in: query
          required: true
          description: A time such as `2026-01-31T14:30:00Z`, or an age such as `10m`. The default zone is UTC.
          schema: { type: string }
        - { $ref: "#/components/parameters/dryRun" }
        - { $ref: "#/components/parameters/plan" }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
        - { $ref: "#/components/parameters/wait" }
        - { $ref: "#/components/parameters/within" }
      responses:
        "200":
          description: The changes. Unless `dry_run` is set, this node has written them.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Reverted" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: As 200, but not all requested members have stored the change in time. They receive it later.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Reverted" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/revert/{key}:
    post:
      operationId: revertKey
      tags: [keys]
      summary: Write an earlier value of a key again.
      description: The status is 404 if the history does not contain the value.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - name: to
          in: query
          description: The id of a write, or a time as for a prefix. The default is the previous value.
          schema: { type: string }
        - { $ref: "#/components/parameters/dryRun" }
        - { $ref: "#/components/parameters/plan" }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
        - { $ref: "#/components/parameters/wait" }
        - { $ref: "#/components/parameters/within" }
      responses:
        "200":
          description: The changes. Unless `dry_run` is set, this node has written them.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Reverted" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: As 200, but not all requested members have stored the change in time. They receive it later.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Reverted" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/records:
    get:
      operationId: records
      tags: [records]
      summary: Read the stored records, ordered by time.
      description: |
        JSON lines: one object for each record, and one for each gap where records were lost. The order is the same on
        every node, and the records of one node always stay in their order. If the response is interrupted, its last
        chunk is missing.
      parameters:
        - name: after
          in: query
          description: A cursor that any node returned with a record, or `start`.
          schema: { type: string, default: start }
        - { $ref: "#/components/parameters/topic" }
        - { $ref: "#/components/parameters/topics" }
        - { $ref: "#/components/parameters/recordLimit" }
        - { $ref: "#/components/parameters/suffixes" }
      responses:
        "200":
          description: The records, one per line.
          content:
            application/x-ndjson:
              schema: { type: string, format: binary, contentSchema: { $ref: "#/components/schemas/Event" } }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/records/{origin}/{number}:
    get:
      operationId: record
      tags: [records]
      summary: Read one record by its id.
      parameters:
        - { $ref: "#/components/parameters/origin" }
        - { $ref: "#/components/parameters/number" }
      responses:
        "200":
          description: The record.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Record" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/stream:
    get:
      operationId: stream
      tags: [records]
      summary: Follow new records as server-sent events.
      description: |
        Records are events without a name, so `EventSource.onmessage` receives them. Records that were lost are reported
        by an event named `gap`. The id of each event is a cursor: a client that reconnects to any node of the cluster
        with the last id in `Last-Event-ID` (browsers do this) continues without loss and without duplicates. If
        the cursor has more than 32 KiB, or 4 KiB with `suffixes`, the id is `too-long`, and the node refuses it.

        An event named `cursor` reports a position that has changed without a record. It has JSON data only with
        `suffixes`.

        Stored records come first, ordered by time. New records follow in the order in which they arrive at this node.

        A new node answers a request from `now` with 503 until it has met its cluster.
      parameters:
        - name: Last-Event-ID
          in: header
          description: The cursor to continue after, at most 32 KiB. It overrides `from`, unless it is empty.
          schema: { type: string }
        - name: from
          in: query
          description: A cursor, `start` or `now`.
          schema: { type: string, default: now }
        - { $ref: "#/components/parameters/topic" }
        - { $ref: "#/components/parameters/topics" }
        - { $ref: "#/components/parameters/suffixes" }
        - { $ref: "#/components/parameters/contact" }
      responses:
        "200":
          description: An endless response. The schema describes the data of each event.
          content:
            text/event-stream:
              schema: { $ref: "#/components/schemas/Event" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/after/records:
    post:
      operationId: recordsAfter
      tags: [records]
      summary: Like `GET /v1/records`, with the cursor in the body.
      parameters:
        - { $ref: "#/components/parameters/topic" }
        - { $ref: "#/components/parameters/topics" }
        - { $ref: "#/components/parameters/recordLimit" }
        - { $ref: "#/components/parameters/suffixes" }
      requestBody: { $ref: "#/components/requestBodies/Cursor" }
      responses:
        "200":
          description: The records, one per line.
          content:
            application/x-ndjson:
              schema: { type: string, format: binary, contentSchema: { $ref: "#/components/schemas/Event" } }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }

  /v1/after/stream:
    post:
      operationId: streamAfter
      tags: [records]
      summary: Like `GET /v1/stream`, with the cursor in the body.
      parameters:
        - { $ref: "#/components/parameters/topic" }
        - { $ref: "#/components/parameters/topics" }
        - { $ref: "#/components/parameters/suffixes" }
        - { $ref: "#/components/parameters/contact" }
      requestBody: { $ref: "#/components/requestBodies/Cursor" }
      responses:
        "200":
          description: An endless response. The schema describes the data of each event.
          content:
            text/event-stream:
              schema: { $ref: "#/components/schemas/Event" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }

  /v1/after/keys:
    post:
      operationId: keysAfter
      tags: [keys]
      summary: Like `GET /v1/keys`, with the cursor in the body.
      parameters:
        - { $ref: "#/components/parameters/keyPrefix" }
        - { $ref: "#/components/parameters/stable" }
        - { $ref: "#/components/parameters/inspect" }
        - { $ref: "#/components/parameters/suffixes" }
      requestBody: { $ref: "#/components/requestBodies/Cursor" }
      responses:
        "200":
          description: The changes, always as server-sent events.
          content:
            text/event-stream:
              schema: { $ref: "#/components/schemas/KeyEvent" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }

  /v1/after/keys/{key}:
    post:
      operationId: getKeyAfter
      tags: [keys]
      summary: Like `GET /v1/keys/{key}`, with the cursor in the body.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - { $ref: "#/components/parameters/stable" }
        - { $ref: "#/components/parameters/inspect" }
        - { $ref: "#/components/parameters/latestWrites" }
        - { $ref: "#/components/parameters/acceptJson" }
      requestBody: { $ref: "#/components/requestBodies/Cursor" }
      responses:
        "200":
          description: The value.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/KeyValue" }
            application/octet-stream:
              schema: { contentMediaType: application/octet-stream }
            application/x-ndjson:
              schema: { $ref: "#/components/schemas/KeyValue" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }

  /v1/caches/{name}/purge:
    post:
      operationId: purgeCache
      tags: [consumers]
      summary: Remove keys from a cache in all processes.
      description: |
        Broadcasts one record for each key, and waits for the temporary consumers of the topic `cache.NAME`, but not for
        absent hosts. The client needs the right `write` for this topic. Keys that are too large for the log clear the
        cache. You can safely repeat the request.
      parameters:
        - { $ref: "#/components/parameters/cache" }
        - { $ref: "#/components/parameters/purgeWithin" }
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: array, minItems: 1, maxItems: 4096, items: { type: string, minLength: 1 } }
      responses:
        "201":
          description: No process can serve the old values.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BroadcastResult" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: The purge is stored, but not confirmed.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BroadcastResult" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/caches/{name}/clear:
    post:
      operationId: clearCache
      tags: [consumers]
      summary: Remove all keys from a cache in all processes.
      description: Like a purge, with one empty record.
      parameters:
        - { $ref: "#/components/parameters/cache" }
        - { $ref: "#/components/parameters/purgeWithin" }
      responses:
        "201":
          description: No process can serve the old values.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BroadcastResult" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: The purge is stored, but not confirmed.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BroadcastResult" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/consumers:
    get:
      operationId: consumers
      tags: [consumers]
      summary: Ask the members for the states of their consumers.
      description: |
        A client sees its own consumers, and those of the topics that it may read or write. A silent member delays the
        response by a few seconds.
      parameters:
        - name: host
          in: query
          description: The name of a member, `*` for all, or empty for this node.
          schema: { type: string, default: "*" }
      responses:
        "200":
          description: The consumers.
          content:
            application/json:
              schema:
                type: object
                required: [consumers]
                properties:
                  consumers: { type: array, items: { $ref: "#/components/schemas/Consumer" } }
                additionalProperties: true
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/jobs:
    get:
      operationId: jobs
      tags: [consumers]
      summary: Ask the members which change each job has installed.
      description: |
        A client sees its own jobs, and those whose keys it may get or set. The directory, the change and the reason of
        a failure need the right to get all sources of the job. A silent member delays the response by a few seconds.
      parameters:
        - name: host
          in: query
          description: The name of a member, `*` for all, or empty for this node.
          schema: { type: string, default: "*" }
      responses:
        "200":
          description: The jobs.
          content:
            application/json:
              schema:
                type: object
                required: [jobs]
                properties:
                  jobs: { type: array, items: { $ref: "#/components/schemas/Job" } }
                additionalProperties: true
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/consumers/{name}:
    delete:
      operationId: removeConsumer
      tags: [consumers]
      summary: Remove a consumer or a stopped job. Only an admin can remove those of another client.
      parameters:
        - name: name
          in: path
          required: true
          description: The name of a consumer, or `job:` and the name of a job.
          schema: { type: string }
        - name: host
          in: query
          description: The name of a member, `*` for all, or empty for this node.
          schema: { type: string, default: "" }
      responses:
        "200":
          description: At least one member has removed the consumer, and no chosen member still has it.
          content:
            application/json:
              schema:
                type: object
                required: [removed_on]
                properties:
                  removed_on: { type: array, minItems: 1, items: { $ref: "#/components/schemas/Name" } }
                additionalProperties: true
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/consumers/{name}/failures:
    delete:
      operationId: dismissFailures
      tags: [consumers]
      summary: End the finding about the failed and lost records of a consumer.
      description: |
        Only an admin can dismiss the failures of another client. The consumer need not exist any more. The status is
        503 if a chosen member does not answer.
      parameters:
        - { $ref: "#/components/parameters/consumer" }
        - name: host
          in: query
          description: The name of a member, `*` for all, or empty for this node.
          schema: { type: string, default: "" }
      responses:
        "200":
          description: No chosen member has the finding any more.
          content:
            application/json:
              schema:
                type: object
                required: [dismissed_on]
                properties:
                  dismissed_on:
                    description: The members that had the finding, possibly none.
                    type: array
                    items: { $ref: "#/components/schemas/Name" }
                additionalProperties: true
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/consumers/{name}/records:
    post:
      operationId: consume
      tags: [consumers]
      summary: Create or continue a consumer of this node, and follow its records.
      description: |
        The response has a JSON line for each record and each gap that the consumer has not acknowledged, and an empty
        line every two seconds while it is idle. It pauses at about 65,536 unacknowledged records. If the node ends the
        response, the last line has `error` and `code`. With `condition_failed`, a newer request has taken over or the
        consumer was removed, so do not connect again. A lost connection or a change of rights has no such line.

        Each request sets the topics and the expiry, and keeps the position. The client needs the right `read` for all
        topics. A node has at most 128 durable consumers, 64 of one client, and 512 processes of temporary ones.

        A gap whose origin has the tag `000000` stands for records that the node cannot name: it has forgotten the
        consumer, or the request has dropped a topic while records of that topic waited.
      parameters:
        - { $ref: "#/components/parameters/consumer" }
        - { $ref: "#/components/parameters/topics" }
        - name: from
          in: query
          description: Where a new consumer starts, as a cursor, `start` or `now`. An existing one ignores it.
          schema: { type: string, default: now }
        - name: expire
          in: query
          description: The node removes the consumer after it has been stopped for this time, 1s to 36500d.
          schema: { type: string, examples: [90s, 7d] }
        - name: temporary
          in: query
          description: |
            The consumer belongs to one process. Many processes can share its name, and each gets all records. It ends
            with its process, but not by silence while the connection is open. It excludes `expire`.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
        - name: cache
          in: query
          description: |
            The process uses no data without a lease, and empties its cache whenever the lease has lapsed. So the node
            ends the consumer when its lease has expired, and waits succeed without it. It implies `temporary`, and
            needs `time`. After a last line with the code `stopped`, end the process with `DELETE /v1/processes/{id}`.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
        - { $ref: "#/components/parameters/time" }
        - { $ref: "#/components/parameters/pid" }
        - name: process
          in: query
          description: |
            The header `Rumor-Process` of the previous response, if this process connects again. It then continues
            its consumer, or gets a gap if the node does not know the consumer.
          schema: { $ref: "#/components/schemas/Process" }
        - name: current
          in: query
          description: |
            Adds one line with `current`. Without `process`, it is the first line. Otherwise it follows the gaps that
            the node knows to be waiting. It is no lease.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
      responses:
        "200":
          description: An endless response. The schema describes each line that is not empty.
          headers:
            Rumor-Consumer:
              description: Whether this request has created the consumer, or the process of a temporary one.
              schema: { enum: [created, continued] }
            Rumor-Process:
              description: The value for the parameter `process` of later requests.
              schema: { $ref: "#/components/schemas/Process" }
          content:
            application/x-ndjson:
              schema: { $ref: "#/components/schemas/ConsumerLine" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/consumers/{name}/ack:
    post:
      operationId: acknowledge
      tags: [consumers]
      summary: Acknowledge records and gaps of a consumer of this node.
      description: |
        Each line needs its own acknowledgement, in the order of its origin. The status is 412 if an earlier one is
        missing, and 404 if the consumer does not exist or its newest response has not delivered the record. In both
        cases, the ids before the refused one are acknowledged. A repeated id is ignored. Only the daemon that has sent
        a record accepts its acknowledgement.
      parameters:
        - { $ref: "#/components/parameters/consumer" }
        - name: process
          in: query
          required: true
          description: |
            The header `Rumor-Process` of the response with the records. The status is 404 if the consumer of this
            node has no such process.
          schema: { $ref: "#/components/schemas/Process" }
        - { $ref: "#/components/parameters/time" }
        - name: outcome
          in: query
          description: |
            Applies to all ids. Only `handled` counts for `wait=handled`. `retrying` reports a failed attempt for one
            id, which remains unacknowledged.
          schema: { enum: [handled, failed, skipped, retrying], default: handled }
        - name: reason
          in: query
          description: Explains an outcome other than `handled`. The node keeps 200 characters.
          schema: { type: string }
        - name: reply
          in: query
          description: A text for the sender, at most 1,024 bytes. Only with the outcome `handled`.
          schema: { type: string }
      requestBody:
        description: |
          The fields `ack` of 1 to 1,000 lines, separated by white space. An empty body is a sign of life.
        required: true
        content:
          text/plain:
            schema: { type: string }
      responses:
        "200":
          description: The node has accepted all ids.
          content:
            application/json:
              schema:
                type: object
                required: [saved]
                properties:
                  saved:
                    description: >-
                      If false, the records of this request can repeat after a restart: the disk is faulty or slow, or
                      the consumer is temporary and was opened with `time`, so that the node does not wait for the disk.
                    type: boolean
                additionalProperties: true
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/watches/{name}/keys:
    post:
      operationId: watchByName
      tags: [consumers]
      summary: Follow the keys of a prefix as one process of a temporary job without files.
      description: |
        The response begins with `reset` and all values, and has an empty line every two seconds while it is idle. After
        any end, connect again with `process`. Waits for the keys and deployments need the acknowledgement of each
        process, also of a silent one while its connection is open.
        The client needs the right `get`, and the cluster needs the version 0.7.
      parameters:
        - { $ref: "#/components/parameters/watch" }
        - name: prefix
          in: query
          description: Only the keys that begin with this text.
          schema: { type: string, default: "" }
        - name: process
          in: query
          description: The header `Rumor-Process` of the previous response, if this process connects again.
          schema: { $ref: "#/components/schemas/Process" }
        - { $ref: "#/components/parameters/time" }
        - { $ref: "#/components/parameters/pid" }
      requestBody:
        description: |
          The names of the flags that the program uses, without the prefix. A wait for another key of the prefix then
          fails, unless another program uses it.
        content:
          application/json:
            schema: { type: array, minItems: 1, maxItems: 256, items: { type: string, minLength: 1 } }
      responses:
        "200":
          description: An endless response. The schema describes each line that is not empty.
          headers:
            Rumor-Process:
              description: The value for the parameter `process` of later requests.
              schema: { $ref: "#/components/schemas/Process" }
          content:
            application/x-ndjson:
              schema: { $ref: "#/components/schemas/WatchLine" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/watches/{name}/ack:
    post:
      operationId: acknowledgeWatch
      tags: [consumers]
      summary: Accept or refuse the values that a watch with a name has received.
      description: |
        Only the newest acknowledgement counts, so send one at a time. The status is 404 if this node has no open
        response for the process.
      parameters:
        - { $ref: "#/components/parameters/watch" }
        - name: process
          in: query
          required: true
          description: The header `Rumor-Process` of the response with the keys.
          schema: { $ref: "#/components/schemas/Process" }
        - { $ref: "#/components/parameters/time" }
        - name: outcome
          in: query
          description: With `failed`, the program keeps its earlier values, and waits and deployments fail.
          schema: { enum: [handled, failed], default: handled }
        - name: key
          in: query
          description: With `failed`, the declared names whose values are invalid. The program has accepted all others.
          schema: { type: array, items: { type: string } }
        - name: reason
          in: query
          description: Explains the outcome `failed`. The node keeps 200 characters.
          schema: { type: string }
      requestBody:
        description: The field `ack` of a line. An empty body is a sign of life.
        required: true
        content:
          text/plain:
            schema: { type: string }
      responses:
        "200":
          description: The node has accepted the acknowledgement.
          content:
            application/json:
              schema: { type: object }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/processes/{id}:
    delete:
      operationId: endProcess
      tags: [consumers]
      summary: Give up the lease of a consumer or a watch, so that its end delays no wait.
      description: |
        The process first stops trusting its data, then sends this request, and then closes its stream. Without the
        request, it counts until its lease has expired. Do not send it for a reconnection.
      parameters:
        - name: id
          in: path
          required: true
          description: The header `Rumor-Process` of the stream.
          schema: { $ref: "#/components/schemas/Process" }
      responses:
        "200":
          description: The process has no lease on this node. An unknown id and a repeated request succeed too.
          content:
            application/json:
              schema: { type: object }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/handling/{origin}/{number}:
    get:
      operationId: handling
      tags: [consumers]
      summary: Ask the members what their consumers have done with a record.
      description: |
        Needs the right to read or write the topic. Consumers that began after the record are left out. Without `within`,
        a consumer or process that has ended still appears if it has failed, skipped or lost the record, or was removed
        before it. A silent member delays the response by a few seconds. While a member runs a release before 0.6, the
        status is 503.
      parameters:
        - { $ref: "#/components/parameters/origin" }
        - { $ref: "#/components/parameters/number" }
        - name: within
          in: query
          description: |
            Waits up to this time, 1ms to 24h, like a broadcast with `wait=handled`. For a write of keys, it waits for
            their jobs, and needs the right to get or set the keys.
          schema: { type: string, examples: [500ms, 1m] }
      responses:
        "200":
          description: The present results. With `within`, the record is handled.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Handling" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: The wait of `within` has failed.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Handling" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/status:
    get:
      operationId: status
      tags: [cluster]
      summary: Show the state of this node.
      responses:
        "200":
          description: The state of this node.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Status" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/status/{origin}/{number}:
    get:
      operationId: receipts
      tags: [cluster]
      summary: Show which members have stored a record, as far as this node knows.
      parameters:
        - { $ref: "#/components/parameters/origin" }
        - { $ref: "#/components/parameters/number" }
      responses:
        "200":
          description: The number of active members that have stored the record, and the names of the others.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Receipts" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/members:
    get:
      operationId: members
      tags: [cluster]
      summary: List the members, as seen by this node.
      responses:
        "200":
          description: All members ordered by name, including this node.
          content:
            application/json:
              schema:
                type: array
                items: { $ref: "#/components/schemas/Member" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/members/{name}:
    get:
      operationId: member
      tags: [cluster]
      summary: Explain why this node considers a member present or absent.
      parameters:
        - name: name
          in: path
          required: true
          schema: { $ref: "#/components/schemas/Name" }
      responses:
        "200":
          description: The evidence about the member, and the faults of the network that this node knows.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MemberDiagnosis" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/doctor:
    get:
      operationId: doctor
      tags: [cluster]
      summary: Check all members, and list each problem with its remedy.
      description: Takes up to five seconds if a member does not answer. Also works while the node is not ready.
      responses:
        "200":
          description: The report, whether or not the cluster is well.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DoctorReport" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/services:
    get:
      operationId: services
      tags: [services]
      summary: List or follow the instances of all services.
      parameters:
        - { $ref: "#/components/parameters/tag" }
        - { $ref: "#/components/parameters/healthy" }
      responses:
        "200":
          description: The instances. A stream sends the whole array again after each change.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Instances" }
            text/event-stream:
              schema: { $ref: "#/components/schemas/Instances" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/services/{name}:
    get:
      operationId: service
      tags: [services]
      summary: List or follow the instances of a service.
      parameters:
        - { $ref: "#/components/parameters/service" }
        - { $ref: "#/components/parameters/tag" }
        - { $ref: "#/components/parameters/healthy" }
      responses:
        "200":
          description: The instances. A stream sends the whole array again after each change.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Instances" }
            text/event-stream:
              schema: { $ref: "#/components/schemas/Instances" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/health:
    get:
      operationId: serviceHealth
      tags: [services]
      summary: Count the instances of each service, and list the failing checks.
      responses:
        "200":
          description: The current state, as seen by this node.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ServiceHealth" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/instances:
    post:
      operationId: register
      tags: [services]
      summary: Add or replace an instance on this member.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ServiceDefinition" }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/instances/{id}:
    delete:
      operationId: deregister
      tags: [services]
      summary: Remove an instance of this member.
      parameters:
        - { $ref: "#/components/parameters/id" }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/checks:
    get:
      operationId: checks
      tags: [services]
      summary: List the checks of this member with their latest output.
      responses:
        "200":
          description: The current state, as seen by this node.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Checks" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    post:
      operationId: addCheck
      tags: [services]
      summary: Add or replace a check of an instance or of this member.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CheckDefinition" }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/checks/{id}:
    put:
      operationId: updateCheck
      tags: [services]
      summary: Report the status of a TTL check.
      parameters:
        - { $ref: "#/components/parameters/id" }
        - { $ref: "#/components/parameters/status" }
      requestBody:
        description: The output of the check.
        required: true
        content:
          text/plain:
            schema: { type: string }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: removeCheck
      tags: [services]
      summary: Remove a check.
      parameters:
        - { $ref: "#/components/parameters/id" }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/maintenance:
    put:
      operationId: startMemberMaintenance
      tags: [services]
      summary: Make all instances of this member critical.
      requestBody:
        description: The reason, at most 512 characters.
        required: true
        content:
          text/plain:
            schema: { type: string }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: endMemberMaintenance
      tags: [services]
      summary: End the maintenance of this member.
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/maintenance/{id}:
    put:
      operationId: startMaintenance
      tags: [services]
      summary: Make an instance critical.
      parameters:
        - { $ref: "#/components/parameters/id" }
      requestBody:
        description: The reason, at most 512 characters.
        required: true
        content:
          text/plain:
            schema: { type: string }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: endMaintenance
      tags: [services]
      summary: End the maintenance of an instance.
      parameters:
        - { $ref: "#/components/parameters/id" }
      responses:
        "200": { $ref: "#/components/responses/Stored" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/prometheus/services:
    get:
      operationId: allServiceTargets
      tags: [services]
      summary: List all instances that have a port for Prometheus.
      parameters:
        - { $ref: "#/components/parameters/tag" }
        - { $ref: "#/components/parameters/healthy" }
      responses:
        "200":
          description: The current state, as seen by this node.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Targets" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/prometheus/services/{name}:
    get:
      operationId: serviceTargets
      tags: [services]
      summary: List the instances of a service for Prometheus.
      parameters:
        - { $ref: "#/components/parameters/service" }
        - { $ref: "#/components/parameters/tag" }
        - { $ref: "#/components/parameters/healthy" }
      responses:
        "200":
          description: The current state, as seen by this node.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Targets" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/prometheus/members:
    get:
      operationId: memberTargets
      tags: [services]
      summary: List the HTTP addresses of the members for Prometheus.
      responses:
        "200":
          description: The current state, as seen by this node.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Targets" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/rollouts:
    get:
      operationId: rollouts
      tags: [rollouts]
      summary: List the open rollouts and those that have ended recently.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
      responses:
        "200":
          description: The rollouts without their hosts, the newest first.
          content:
            application/json:
              schema:
                type: array
                items: { $ref: "#/components/schemas/Rollout" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    post:
      operationId: startRollout
      tags: [rollouts]
      summary: Change keys in stages. This node advances the rollout.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - { $ref: "#/components/parameters/author" }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/RolloutPlan" }
      responses:
        "201": { $ref: "#/components/responses/Rollout" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/rollouts/{rollout}:
    get:
      operationId: getRollout
      tags: [rollouts]
      summary: Read the state of a rollout and of its hosts.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - { $ref: "#/components/parameters/rollout" }
        - name: values
          in: query
          description: Also return the new values.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
        - name: wait
          in: query
          description: Answer when the rollout has ended, or after this time, for example `10m`. At most `24h`.
          schema: { type: string }
        - { name: If-None-Match, in: header, description: The `ETag` of a known state., schema: { type: string } }
      responses:
        "200": { $ref: "#/components/responses/Rollout" }
        "304":
          description: The header `If-None-Match` contains the `ETag` of the current state, which ignores `remaining_ms`.
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: With `wait`, the rollout has not ended in time, or has not `succeeded`.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Rollout" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/rollouts/{rollout}/abort:
    post:
      operationId: abortRollout
      tags: [rollouts]
      summary: End a rollout. All members show the stable values.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - { $ref: "#/components/parameters/rollout" }
        - { $ref: "#/components/parameters/author" }
      responses:
        "200": { $ref: "#/components/responses/Rollout" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/rollouts/{rollout}/resume:
    post:
      operationId: resumeRollout
      tags: [rollouts]
      summary: Continue a paused rollout. This node then advances it.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - name: tolerate
          in: query
          description: The new number of members that may stay silent.
          schema: { type: integer, minimum: 0 }
        - { $ref: "#/components/parameters/rollout" }
        - { $ref: "#/components/parameters/author" }
      responses:
        "200": { $ref: "#/components/responses/Rollout" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/rollouts/{rollout}/promote:
    post:
      operationId: promoteRollout
      tags: [rollouts]
      summary: Make the new values stable without the remaining stages.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - { $ref: "#/components/parameters/rollout" }
        - { $ref: "#/components/parameters/author" }
      responses:
        "200": { $ref: "#/components/responses/Rollout" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/rollouts/{rollout}/approve:
    post:
      operationId: approveRollout
      tags: [rollouts]
      summary: Let a deployment continue that waits for an approval.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - { $ref: "#/components/parameters/rollout" }
        - { $ref: "#/components/parameters/author" }
      responses:
        "200": { $ref: "#/components/responses/Rollout" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/rollouts/{rollout}/undo:
    post:
      operationId: undoRollout
      tags: [rollouts]
      summary: Restore the values that a completed rollout has replaced, on all members at once.
      description: >-
        Fails with 412 if one of the keys has changed since, or if a job would refuse the previous values. Fails with 503
        and the code `outcome_unknown` if it has restored the values, but a job refuses them like the newer ones.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - { $ref: "#/components/parameters/rollout" }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
      responses:
        "200": { $ref: "#/components/responses/Rollout" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/deployments:
    post:
      operationId: deploy
      tags: [rollouts]
      summary: Roll out the values that differ, first to the members that use them.
      description: |
        Needs the right `deploy`, or `set` and `get`. Only `set` allows `allow_untested`, `tolerate`, and weaker stages or
        soak times than the defaults. To wait for the result, read the rollout with `wait`.
        A dry run needs only `get`.
      parameters:
        - { $ref: "#/components/parameters/hideValues" }
        - { $ref: "#/components/parameters/dryRun" }
        - { $ref: "#/components/parameters/author" }
      requestBody:
        description: At most 4 MiB, or as much as the plan of a rollout if that is more.
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DeployPlan" }
      responses:
        "200":
          description: Nothing was written, because no value differs or this is a dry run.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Deployment" }
        "201":
          description: The rollout has started. The header `Location` contains its path.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Deployment" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/usage:
    get:
      operationId: prefixUsage
      tags: [keys]
      summary: Ask all members which of their clients use keys with a prefix.
      parameters:
        - { $ref: "#/components/parameters/keyPrefix" }
      responses:
        "200": { $ref: "#/components/responses/Usage" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: forgetPrefixReader
      tags: [keys]
      summary: Make the members forget that a client has read keys with a prefix. Needs the right `set`.
      parameters:
        - { $ref: "#/components/parameters/keyPrefix" }
        - { name: client, in: query, required: true, description: The name of the client., schema: { type: string } }
        - { name: host, in: query, description: Only on this member., schema: { type: string } }
      responses:
        "200": { $ref: "#/components/responses/Forgotten" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/usage/{key}:
    get:
      operationId: usage
      tags: [keys]
      summary: Ask all members which of their clients use a key, which need not exist.
      parameters:
        - { $ref: "#/components/parameters/key" }
      responses:
        "200": { $ref: "#/components/responses/Usage" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: forgetReader
      tags: [keys]
      summary: Make the members forget that a client has read a key. Needs the right `set`.
      parameters:
        - { $ref: "#/components/parameters/key" }
        - { name: client, in: query, required: true, description: The name of the client., schema: { type: string } }
        - { name: host, in: query, description: Only on this member., schema: { type: string } }
      responses:
        "200": { $ref: "#/components/responses/Forgotten" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "412": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/schemas:
    get:
      operationId: schemas
      tags: [schemas]
      summary: List the rules for values.
      responses:
        "200":
          description: The rules that can concern keys which the client may get, sorted by pattern.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SchemaRules" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/schemas/{pattern}:
    put:
      operationId: setSchema
      tags: [schemas]
      summary: Add or replace a rule, and list the existing values that break it.
      description: |
        Needs the right `admin`. A write that breaks a rule fails with status 400, and names the key, the place and the rule.
      parameters:
        - { $ref: "#/components/parameters/pattern" }
        - name: format
          in: query
          description: Only `json-schema` has a body other than white space. The other formats check the syntax.
          schema: { enum: [json, yaml, toml, number, json-schema], default: json-schema }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
        - { $ref: "#/components/parameters/wait" }
        - { $ref: "#/components/parameters/within" }
      requestBody:
        description: A JSON Schema in JSON or YAML, of at most 256 KiB and without remote references.
        required: true
        content:
          text/plain:
            schema: { type: string }
      responses:
        "200":
          description: The rule is stored, even if existing values break it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SchemaReport" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: This node has stored the change, but not all requested members have stored it in time.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SchemaReport" }
        "503": { $ref: "#/components/responses/Problem" }
    delete:
      operationId: deleteSchema
      tags: [schemas]
      summary: Delete the rule with exactly this pattern. Needs the right `admin`.
      parameters:
        - { $ref: "#/components/parameters/pattern" }
        - { $ref: "#/components/parameters/message" }
        - { $ref: "#/components/parameters/author" }
        - { $ref: "#/components/parameters/wait" }
        - { $ref: "#/components/parameters/within" }
      responses:
        "200":
          description: The rule is deleted.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "424":
          description: This node has stored the change, but not all requested members have stored it in time.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/watch:
    get:
      operationId: watch
      tags: [cluster]
      summary: Follow the state of the cluster as server-sent events.
      description: |
        The source of the dashboard at `/`. An event `cluster` is sent about twice per second, even if nothing has
        changed. Events `spread` show when members have stored a record that was broadcast on this node with `wait`.
      responses:
        "200":
          description: An endless response. The schema describes the data of each event.
          content:
            text/event-stream:
              schema:
                oneOf:
                  - { $ref: "#/components/schemas/Cluster" }
                  - { $ref: "#/components/schemas/Spread" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /gossip:
    put:
      operationId: gossip
      tags: [records]
      summary: Broadcast a version number with the topic `version`.
      requestBody:
        description: A number of 1 to 18 digits.
        required: true
        content:
          text/plain:
            schema: { type: string }
      responses:
        "201":
          description: This node has stored the record.
          headers:
            Location: { $ref: "#/components/headers/Location" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Acknowledged" }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "413": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /live:
    get:
      operationId: live
      security: []
      tags: [health]
      summary: Check whether the node responds (liveness probe).
      responses:
        "200":
          description: The node responds.
          content:
            text/plain; charset=utf-8:
              schema: { type: string, pattern: "^live\\n$" }
        "400": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /ready:
    get:
      operationId: ready
      security: []
      tags: [health]
      summary: Check whether the node has caught up with the cluster (readiness probe).
      responses:
        "200":
          description: |
            The node has the keys of its cluster, and has caught up since it was started. A node that has once been
            synchronised is also ready while no member is connected.
          content:
            text/plain; charset=utf-8:
              schema: { type: string, pattern: "^ready\\n$" }
        "400": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /metrics:
    get:
      operationId: metrics
      tags: [health]
      summary: Return all metrics in the format of Prometheus.
      responses:
        "200":
          description: The metrics and their descriptions.
          content:
            text/plain; version=0.0.4; charset=utf-8:
              schema: { type: string, pattern: "^# HELP " }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /openapi.yaml:
    get:
      operationId: description
      security: []
      tags: [health]
      summary: Return this description.
      responses:
        "200":
          description: OpenAPI 3.1.
          content:
            application/yaml:
              schema: { type: string, format: binary, pattern: "^openapi: 3.1" }
        "400": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/folders:
    get:
      operationId: listFolder
      tags: [keys]
      summary: List one page of the keys and subfolders of a prefix, without values.
      parameters:
        - name: prefix
          in: query
          description: Keys that have a `/` after this prefix are combined into folders.
          schema: { type: string, default: "" }
        - name: from
          in: query
          description: The field `next` of the previous page.
          schema: { type: string }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
        - name: stable
          in: query
          description: Ignore the staged values of rollouts.
          allowEmptyValue: true
          schema: { type: boolean, default: false }
        - name: preview
          in: query
          description: Add this many characters of each value that is text.
          schema: { type: integer, minimum: 1, maximum: 1000 }
      responses:
        "200":
          description: The entries that the client may get, sorted by name.
          content:
            application/json:
              schema:
                type: object
                required: [entries]
                properties:
                  next: { type: string, description: Absent on the last page. }
                  entries:
                    type: array
                    items:
                      description: A folder has only the field `folder`.
                      type: object
                      if: { type: object }
                      then: { oneOf: [{ required: [folder] }, { required: [key, size, id, node, time] }] }
                      properties:
                        folder: { type: string, pattern: "^.*/$" }
                        key: { type: string }
                        size: { type: integer, description: The bytes of the value. }
                        id: { type: string }
                        node: { type: string }
                        time: { $ref: "#/components/schemas/Time" }
                        expires: { $ref: "#/components/schemas/Time" }
                        while_up: { const: true }
                        flags: { type: string, description: The flags of the Consul API as a decimal number. }
                        staged: { const: true, description: This node shows the value of a rollout. }
                        preview: { type: string }
                      additionalProperties: true
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/access:
    get:
      operationId: access
      tags: [cluster]
      summary: Show the name and the rights of the client.
      responses:
        "200":
          description: Without security, every client has the right `admin`.
          content:
            application/json:
              schema:
                type: object
                required: [name, secured, read_only, max_payload, rights]
                properties:
                  name: { type: string }
                  secured: { type: boolean }
                  read_only: { type: boolean, description: Whether the node uses `--http-read-only`. }
                  max_payload: { type: integer, description: The bytes of the largest value. }
                  rights:
                    type: array
                    items:
                      type: object
                      required: [action, subject, prefix]
                      properties:
                        action: { type: string }
                        subject: { type: string }
                        prefix: { type: boolean, description: Whether the subject is a prefix. }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /v1/tokens:
    get:
      operationId: tokens
      tags: [cluster]
      summary: List the grants, the revocations, and the access file of this node.
      description: Needs security and the right `admin`. `rumor access` changes the list.
      responses:
        "200":
          description: Sorted by name.
          content:
            application/json:
              schema:
                type: array
                items:
                  type: object
                  required: [name, id, source, rights, state]
                  properties:
                    name: { type: string }
                    id: { type: string, description: '`certificate` for a name of the file without an active token.' }
                    source: { type: string, enum: [grant, file] }
                    rights: { type: string, description: Words as in an access file; empty after a revocation. }
                    state: { type: string, description: 'active, expired, revoked, or orphaned: a signer is no longer an admin.' }
                    signer: { type: string }
                    time: { type: string, format: date-time }
                    expires: { type: string, format: date-time }
        "400": { $ref: "#/components/responses/Problem" }
        "401": { $ref: "#/components/responses/Problem" }
        "403": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /ui/{file}:
    get:
      operationId: pageFile
      security: []
      tags: [cluster]
      summary: Load a file of the dashboard. The names can change in any release.
      parameters:
        - { name: file, in: path, required: true, schema: { type: string } }
      responses:
        "200":
          description: A module or a style sheet.
          content:
            text/javascript; charset=utf-8:
              schema: { type: string }
            text/css; charset=utf-8:
              schema: { type: string }
        "400": { $ref: "#/components/responses/Problem" }
        "404": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
  /:
    get:
      operationId: page
      security: []
      tags: [cluster]
      summary: Open the dashboard of the cluster.
      responses:
        "200":
          description: A single page that loads nothing from other sites.
          content:
            text/html; charset=utf-8:
              schema: { type: string, pattern: "^<!doctype html>" }
        "307":
          description: The node uses security, and the request has come from another host without HTTPS.
        "400": { $ref: "#/components/responses/Problem" }
        "421": { $ref: "#/components/responses/Problem" }
        "503": { $ref: "#/components/responses/Problem" }
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: The `bearer` value in a token file, see `rumor access grant`.
    certificate:
      type: mutualTLS
      description: A client certificate, if the node uses `--tls-ca`.
  parameters:
    cache:
      name: name
      in: path
      required: true
      description: The name of the cache.
      schema: { type: string, pattern: "^[A-Za-z0-9._-]{1,64}$" }
    purgeWithin:
      name: within
      in: query
      description: The time limit of the purge, from 1ms to 24h.
      schema: { type: string, default: 10s }
    service:
      name: name
      in: path
      required: true
      description: The name of a service, in any case.
      schema: { type: string }
    id:
      name: id
      in: path
      required: true
      description: The id of an instance or check of this member.
      schema: { type: string }
    tag:
      name: tag
      in: query
      description: Selects the instances with this tag.
      schema: { type: string }
    rollout:
      name: rollout
      in: path
      required: true
      description: The id of a rollout.
      schema: { type: string }
    recordLimit:
      name: limit
      in: query
      description: The largest number of records to return.
      schema: { type: integer, minimum: 1 }
    latestWrites:
      name: history
      in: query
      description: |
        Return the latest write of each node as JSON lines, the newest first, while their records exist. A generated
        client uses `getKeyHistory` instead.
      allowEmptyValue: true
      schema: { type: boolean, default: false }
    acceptJson:
      name: Accept
      in: header
      required: true
      description: Only a generated client needs this header, because it expects the JSON object instead of the bytes.
      schema: { type: string, enum: [application/json] }
    keyPrefix:
      name: prefix
      in: query
      description: Only return keys that begin with this text.
      schema: { type: string, default: "" }
    suffixes:
      name: suffixes
      in: query
      description: |
        Most events have `cursor_suffix` instead of a `cursor` of more than 4 KiB. In a stream of records, the event
        `cursor` has one of these fields as its data.
      allowEmptyValue: true
      schema: { type: boolean, default: false }
    stable:
      name: stable
      in: query
      description: Return stable values, even if a rollout has staged others on this node.
      allowEmptyValue: true
      schema: { type: boolean, default: false }
    inspect:
      name: Rumor-Inspect
      in: header
      description: |
        A read makes the client a user of the keys, under the name of its token or certificate, or else its `User-Agent`.
        Rollouts test new values on the hosts of users. With `true`, the read does not count. Reads with `stable`, of the
        history and of folders never count. The read of a browser counts only if it comes from a page of the same origin.
      schema: { type: boolean, default: false }
    pattern:
      name: pattern
      in: path
      required: true
      description: A key, or a prefix that ends with `/`. A `*` matches any characters, including `/`.
      schema: { type: string }
    healthy:
      name: healthy
      in: query
      description: Omits critical instances.
      schema: { type: boolean, default: false }
    status:
      name: status
      in: query
      required: true
      schema: { $ref: "#/components/schemas/CheckStatus" }
    wait:
      name: wait
      in: query
      description: |
        Which members must have stored the record before the response is sent: `local` (only this node), a number of
        active members including this node, `majority`, or `all`.
      schema: { type: string, pattern: "^(local|majority|all|[0-9]{1,5})$", default: local }
    within:
      name: within
      in: query
      # No `default`, because a generated Go client would send it without `wait`.
      description: How long to wait for other members, 1ms to 24h, by default 5s. Only valid with `wait`.
      schema: { type: string, examples: [500ms, 1m] }
    key:
      name: key
      in: path
      required: true
      description: |
        1 to 512 bytes of UTF-8 without control characters. The key can contain slashes, which need no encoding.
      schema: { type: string }
    message:
      name: message
      in: query
      description: The reason for the change, at most 1,024 bytes. The history shows it.
      schema: { type: string }
    author:
      name: author
      in: query
      description: The name of the user, which counts as unverified. The name of a token or certificate replaces it.
      schema: { type: string }
    historyLimit:
      name: limit
      in: query
      description: The largest number of entries. A page with large values has fewer.
      schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
    historySince:
      name: since
      in: query
      description: Only writes at or after this time, such as `10m` or `2026-01-31T14:30:00Z`.
      schema: { type: string }
    historyAuthor:
      name: author
      in: query
      description: Only writes of the author with exactly this name, verified or not.
      schema: { type: string, minLength: 1 }
    historyPage:
      name: page
      in: query
      description: The field `next` of the previous page from the same node.
      schema: { type: string }
    hideValues:
      name: hide_values
      in: query
      description: |
        Patterns, as for rules, separated by commas. The response has neither the values of these keys, nor the details of
        their refusal, nor the output of any gate.
      schema: { type: string, minLength: 1 }
    dryRun:
      name: dry_run
      in: query
      description: Return the changes, and write nothing.
      allowEmptyValue: true
      schema: { type: boolean, default: false }
    plan:
      name: plan
      in: query
      description: |
        The field `plan` of a dry run. The status is 412 if the changes differ by now. Without this parameter, a revert
        that is not atomic fails with status 413.
      schema: { type: string }
    ifMatch:
      name: If-Match
      in: header
      description: |
        The `ETag` of the current value, a list that contains it, or `*` for any value. A weak tag never matches. If the
        key has another value, or does not exist, it is not changed. Each condition of a write needs a majority of the
        members, or the status is 503. Another node can still write the key at the same time.
      schema: { type: string }
    topic:
      name: topic
      in: query
      description: |
        The topic, at most 255 bytes of UTF-8. Without this parameter, a broadcast has an empty topic, and a read returns
        the records of all topics.
      schema: { type: string }
    topics:
      name: topics
      in: query
      description: |
        Topics, or prefixes that end with `*`, as in `topics=cache.*&topics=news`. Without this parameter, all topics
        match. It cannot be combined with `topic`, in which `*` is an ordinary character.
      explode: true
      schema: { type: array, minItems: 1, maxItems: 32, items: { type: string } }
    contact:
      name: contact
      in: query
      description: |
        Adds events named `contact`, which show whether the node is connected to its cluster. The first one has the
        present state, and another one follows each change.
      allowEmptyValue: true
      schema: { type: boolean, default: false }
    consumer:
      name: name
      in: path
      required: true
      description: The name of a consumer.
      schema: { type: string, pattern: "^(?!\\.+$)[A-Za-z0-9._-]{1,64}$" }
    watch:
      name: name
      in: path
      required: true
      description: The name of a watch. All processes of a program use the same one.
      schema: { type: string, pattern: "^(?!\\.+$)[A-Za-z0-9._-]{1,64}$" }
    time:
      name: time
      in: query
      description: |
        Asks for a lease, and is the present time of the process in milliseconds. The clock must count the time in which
        the host is suspended, and must never go back. The answer is a line in the stream that is open now. An
        acknowledgement can have this parameter only if the request for its stream had it. Send one every two seconds.
      schema: { type: integer, format: int64, minimum: -9000000000000000, maximum: 9000000000000000 }
    pid:
      name: pid
      in: query
      description: The id of the process in its operating system. Results and lists name it if the process is silent.
      schema: { type: integer, format: int64, minimum: 0, maximum: 4294967295 }
    origin:
      name: origin
      in: path
      required: true
      description: The first part of the id of the record.
      schema: { $ref: "#/components/schemas/Origin" }
    number:
      name: number
      in: path
      required: true
      description: The second part of the id of the record.
      schema: { $ref: "#/components/schemas/Number" }
  headers:
    Location:
      description: The URL of the record.
      schema: { type: string }
    ETag:
      description: The id of the write that has set the value, in double quotes.
      schema: { type: string }
  responses:
    Rollout:
      description: The rollout as this node sees it.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Rollout" }
    Usage:
      description: The answers of the members. A silent member delays the response by a few seconds.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Usage" }
    Forgotten:
      description: No chosen member has such reads any more.
      content:
        application/json:
          schema:
            type: object
            required: [forgotten_on]
            properties:
              forgotten_on: { type: array, items: { type: string }, description: The members that had such reads. }
            additionalProperties: true
    Stored:
      description: This node has stored the change.
      content:
        application/json:
          schema: { type: object, additionalProperties: true }
    Problem:
      description: The request failed.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    ConditionFailed:
      description: |
        The condition in `If-Match` or `If-None-Match` is not met, so nothing was changed. If the key has a value, the
        response contains its `ETag`.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
  requestBodies:
    Cursor:
      description: A cursor of at most 4 MiB, with any suffixes. For records also `start` or `now`.
      required: true
      content:
        text/plain:
          schema: { type: string }

  # The Go and Python clients of openapi-generator cannot decode an object with both `properties` and `oneOf`, so such a
  # `oneOf` is inside `then`. Python also fails on `const: true` with a `type`.
  schemas:
    Name: { type: string, pattern: "^(?!\\.\\.?$)[A-Za-z0-9._-]{1,64}$" }
    Origin:
      description: A data directory in which records were first stored, as the name of its node and a tag.
      type: string
      pattern: "^[A-Za-z0-9._-]{1,64}~[0-9a-z]{6}$"
    Number:
      description: The number of a record in base 36. Later records of an origin have higher numbers.
      type: string
      pattern: "^[0-9a-z]{12}$"
    Id:
      description: The id of a record, as its origin and its number.
      type: string
      pattern: "^[A-Za-z0-9._-]{1,64}~[0-9a-z]{6}/[0-9a-z]{12}$"
    Count: { type: integer, format: int64, minimum: 0 }
    Time: { type: string, pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]{12}Z$" }
    Cursor:
      description: The position of a reader. It is valid at every node of this cluster.
      type: string
      pattern: "^[A-Za-z0-9._~/-]+$"
    CursorSuffix:
      description: Append this text to the last cursor and its suffixes. The result is a cursor.
      type: string
      pattern: "^(,[A-Za-z0-9._~/-]+)+$"
    Problem:
      description: A problem as defined by RFC 9457.
      type: object
      required: [type, title, status, code, detail]
      properties:
        type: { const: "about:blank" }
        title: { type: string }
        status: { type: integer, minimum: 400, maximum: 599 }
        code:
          description: |
            The cause, for programs. After `quota`, `not_ready`, `overloaded` and `stopped`, the request had no effect,
            and can succeed later or at another node. After `outcome_unknown`, it may have had its effect. After
            `invalid`, `too_large`, `denied`, `not_known`, `condition_failed` and `needs_upgrade`, it had no effect.
            Later releases can add codes.
          type: string
          pattern: "^[a-z_]+$"
        detail:
          description: An explanation for people.
          type: string
      additionalProperties: true
    Acknowledged:
      type: object
      required: [id]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        reached:
          description: Whether all requested members have stored the record. Only present with `wait`.
          type: boolean
        missing:
          description: The active members that are not known to have stored the record.
          type: array
          items: { $ref: "#/components/schemas/Name" }
        code: { type: string, description: "Only with status 424: `not_reached`." }
        detail: { type: string, description: "Only with status 424: why the wait has failed." }
      dependentRequired:
        reached: [missing]
      additionalProperties: true
    Purged:
      type: object
      required: [id, remains_in]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        remains_in:
          description: The members that have not confirmed the purge, as `member NAME`. Empty with `wait=all`.
          type: array
          items: { type: string }
        reached:
          description: Always true.
          type: boolean
        missing:
          description: Always empty.
          type: array
          items: { $ref: "#/components/schemas/Name" }
        code: { $ref: "#/components/schemas/Acknowledged/properties/code" }
        detail: { $ref: "#/components/schemas/Acknowledged/properties/detail" }
      dependentRequired:
        reached: [missing]
      additionalProperties: true
    KeyValue:
      type: object
      required: [key, id, node, time]
      properties:
        key: { type: string }
        value: { type: string }
        value_hidden: { const: true, readOnly: true, description: Replaces a value that `hide_values` selects. }
        value_base64:
          description: The value, if it is not valid UTF-8. It replaces `value`.
          type: string
          contentEncoding: base64
        deleted:
          description: The key was deleted. It replaces `value`.
          const: true
        id:
          description: The id of the write, which is also the `ETag` of the key.
          $ref: "#/components/schemas/Id"
        node:
          description: The node on which the value was written.
          $ref: "#/components/schemas/Name"
        time: { $ref: "#/components/schemas/Time" }
        expires:
          description: When the key is deleted.
          $ref: "#/components/schemas/Time"
        while_up:
          description: Whether the value is hidden while the node that has written it is out of contact.
          const: true
        staged:
          description: A rollout shows this value instead of the stable one. Lists in JSON lines omit this field.
          const: true
        rollout: { type: string, description: The id of that rollout. }
      if: { type: object }
      then:
        oneOf:
          - required: [value]
          - required: [value_base64]
          - required: [value_hidden]
          - required: [deleted]
      additionalProperties: true
    History:
      type: object
      required: [complete, entries]
      properties:
        complete: { description: Whether all pages together contain every write of the keys., type: boolean }
        begins:
          description: The node has every write after this time, and may lack earlier ones. Absent if `complete` is true.
          $ref: "#/components/schemas/Time"
        next: { description: Present if older entries follow. Pass it as `page`., type: string }
        entries:
          description: The newest first.
          type: array
          items: { $ref: "#/components/schemas/HistoryEntry" }
      additionalProperties: true
    HistoryEntry:
      type: object
      required: [key, id, node, time]
      properties:
        key: { $ref: "#/components/schemas/KeyValue/properties/key" }
        value: { $ref: "#/components/schemas/KeyValue/properties/value" }
        value_base64: { $ref: "#/components/schemas/KeyValue/properties/value_base64" }
        deleted: { $ref: "#/components/schemas/KeyValue/properties/deleted" }
        id: { $ref: "#/components/schemas/KeyValue/properties/id" }
        node: { $ref: "#/components/schemas/KeyValue/properties/node" }
        time: { $ref: "#/components/schemas/KeyValue/properties/time" }
        expires: { $ref: "#/components/schemas/KeyValue/properties/expires" }
        while_up: { $ref: "#/components/schemas/KeyValue/properties/while_up" }
        consul_flags: { type: string, pattern: "^[0-9]+$" }
        author: { type: string }
        author_verified: { description: Whether `author` is the name of a token or certificate., type: boolean }
        message: { type: string }
        lost: { description: A node that had not received this write has replaced its value., const: true }
        late: { description: The write may have restored a key whose deletion the node had forgotten., const: true }
        revert: { description: A revert or the undo of a rollout has made this write., const: true }
        follows_gap: { description: The node may lack writes of this key directly before this one., const: true }
      additionalProperties: true
    Reverted:
      type: object
      required: [plan, atomic, count, changes]
      properties:
        id:
          description: The last record of the revert. Absent if nothing was written.
          $ref: "#/components/schemas/Id"
        reached: { $ref: "#/components/schemas/Acknowledged/properties/reached" }
        missing: { $ref: "#/components/schemas/Acknowledged/properties/missing" }
        plan: { description: Identifies these changes., type: string }
        atomic: { description: Whether all changes become visible at the same time., type: boolean }
        count: { description: The number of all changes., $ref: "#/components/schemas/Count" }
        skipped:
          description: The keys that `skip_unknown` leaves as they are. Absent if the revert is complete.
          type: object
          required: [count, keys, unnamed]
          properties:
            count: { $ref: "#/components/schemas/Count" }
            keys: { description: "The first 1,000 keys.", type: array, items: { type: string } }
            unnamed: { description: Whether the node may also have lost the names of deleted keys., type: boolean }
          additionalProperties: true
        changes:
          description: The first 1,000 changes, sorted by key.
          type: array
          items:
            type: object
            required: [key, action]
            properties:
              key: { type: string }
              action: { enum: [add, change, delete] }
              current: { description: The value that is replaced., $ref: "#/components/schemas/Id" }
              restored: { description: The write whose value returns., $ref: "#/components/schemas/Id" }
            additionalProperties: true
        code: { $ref: "#/components/schemas/Acknowledged/properties/code" }
        detail: { $ref: "#/components/schemas/Acknowledged/properties/detail" }
      additionalProperties: true
    KeyEvent:
      oneOf:
        - { $ref: "#/components/schemas/KeyValue" }
        - description: The data of `conflict`.
          type: object
          required: [conflict, lost]
          properties:
            conflict:
              description: The value that has replaced the lost one.
              $ref: "#/components/schemas/KeyValue"
            lost: { $ref: "#/components/schemas/KeyValue" }
          additionalProperties: true
        - description: The data of `live`.
          type: object
          required: [cursor]
          properties:
            cursor: { $ref: "#/components/schemas/Cursor" }
          additionalProperties: true
        - { $ref: "#/components/schemas/Suffix" }
        - description: The data of `reset`.
          type: object
          required: [reset]
          properties:
            reset: { const: true }
          additionalProperties: true
    Event:
      oneOf:
        - { $ref: "#/components/schemas/Record" }
        - { $ref: "#/components/schemas/Gap" }
        - { $ref: "#/components/schemas/Contact" }
        - { $ref: "#/components/schemas/Suffix" }
        - description: The data of `cursor`.
          type: object
          required: [cursor]
          properties:
            cursor: { $ref: "#/components/schemas/Cursor" }
          additionalProperties: true
    Suffix:
      description: The data of `live` or `cursor` with a suffix.
      type: object
      required: [cursor_suffix]
      properties:
        cursor_suffix: { $ref: "#/components/schemas/CursorSuffix" }
      additionalProperties: true
    Record:
      type: object
      required: [id, node, topic, time]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        node:
          description: The node on which the record was broadcast.
          $ref: "#/components/schemas/Name"
        topic: { type: string }
        time: { $ref: "#/components/schemas/Time" }
        payload: { type: string }
        payload_base64:
          description: The payload, if it is not valid UTF-8. It replaces `payload`.
          type: string
          contentEncoding: base64
        cursor: { $ref: "#/components/schemas/Cursor" }
        cursor_suffix: { $ref: "#/components/schemas/CursorSuffix" }
        ack: { $ref: "#/components/schemas/Ack" }
        origin: { description: "The same as `node`.", $ref: "#/components/schemas/Name" }
      if: { type: object }
      then: { oneOf: [{ required: [payload] }, { required: [payload_base64] }] }
      additionalProperties: true
    RecordPage:
      type: object
      required: [records, has_gaps]
      properties:
        records: { type: array, items: { $ref: "#/components/schemas/Record" } }
        next: { description: "The value of `before` for older records. Absent on the last page.", type: string }
        has_gaps: { description: Whether this node has lost records of this time., type: boolean }
      additionalProperties: true
    Gap:
      description: Records that were deleted or lost before they were read.
      type: object
      required: [gap]
      properties:
        gap:
          type: object
          required: [from, to]
          properties:
            from: { $ref: "#/components/schemas/Id" }
            to: { $ref: "#/components/schemas/Id" }
            origin: { description: "The node on which the records were broadcast.", $ref: "#/components/schemas/Name" }
          additionalProperties: true
        cursor: { $ref: "#/components/schemas/Cursor" }
        cursor_suffix: { $ref: "#/components/schemas/CursorSuffix" }
        ack: { $ref: "#/components/schemas/Ack" }
      if: { type: object }
      then: { oneOf: [{ required: [cursor] }, { required: [cursor_suffix] }] }
      additionalProperties: true
    Contact:
      description: The data of `contact`.
      type: object
      required: [contact]
      properties:
        contact: { type: boolean, description: "False while no other member is connected, so records can be late." }
        out_of_contact_ms: { $ref: "#/components/schemas/Count" }
      additionalProperties: true
    Ack:
      description: Only for a consumer. The id to acknowledge, which is the id of a record, or the last id of a gap.
      $ref: "#/components/schemas/Id"
    Process:
      type: string
      pattern: "^[0-9a-f]{16}$"
    Lease:
      description: Answers the parameter `time`, and needs no acknowledgement.
      type: object
      required: [current_until]
      properties:
        current_until:
          description: The process is current until this time on its own clock, or until the stream ends.
          type: integer
          format: int64
      additionalProperties: true
    NoLease:
      description: Answers the parameter `time`, and needs no acknowledgement. An earlier lease remains valid.
      type: object
      required: [no_lease]
      properties:
        no_lease: { type: string, description: The reason for people. }
      additionalProperties: true
    ConsumerLine:
      oneOf:
        - { $ref: "#/components/schemas/Record", required: [ack] }
        - { $ref: "#/components/schemas/Gap", required: [ack] }
        - { $ref: "#/components/schemas/Lease" }
        - { $ref: "#/components/schemas/NoLease" }
        - description: Only with the parameter `current`. It needs no acknowledgement.
          type: object
          required: [current]
          properties:
            current: { type: boolean }
          additionalProperties: true
        - description: The last line.
          type: object
          required: [error, code]
          properties:
            error: { type: string, description: An explanation for people. }
            code: { $ref: "#/components/schemas/Problem/properties/code" }
          additionalProperties: true
    WatchLine:
      oneOf:
        - { $ref: "#/components/schemas/KeyValue" }
        - { $ref: "#/components/schemas/Lease" }
        - { $ref: "#/components/schemas/NoLease" }
        - description: The values are complete. Use them, and then acknowledge this text.
          type: object
          required: [ack]
          properties:
            ack: { type: string }
          additionalProperties: true
        - description: All current values follow, so discard the others at the next `ack`.
          type: object
          required: [reset]
          properties:
            reset: { type: boolean }
          additionalProperties: true
    Consumer:
      type: object
      required: [host, name, client, topics, state, description, needs_attention, temporary]
      properties:
        host: { $ref: "#/components/schemas/Name" }
        name: { type: string }
        client:
          type: string
          description: The name of the client to which it belongs. Empty if its processes have several clients.
        topics: { type: array, items: { type: string } }
        state:
          type: string
          description: >-
            running, stuck if a record has waited for a minute or a process is silent, failing, stopped, or unknown if
            its host is silent or has left. A temporary consumer has the state of its worst process. Later releases can
            add states.
        description: { type: string, description: The state for people., examples: [stopped for 2 h] }
        processes: { type: integer, description: "The processes of a temporary consumer, if they are known." }
        processes_in_state: { type: integer, description: Those of them that have its state. }
        needs_attention: { type: boolean, description: "It is stuck, failing, or stopped while records wait for it." }
        temporary: { type: boolean, description: It ends with its last process. }
        lag:
          description: The records and gaps that it has not acknowledged. Absent if its host is silent.
          $ref: "#/components/schemas/Count"
        expiry_ms: { $ref: "#/components/schemas/Count" }
        last_failure:
          type: object
          required: [id, reason, time]
          properties:
            id: { $ref: "#/components/schemas/Id" }
            reason: { type: string }
            time: { $ref: "#/components/schemas/Time" }
          additionalProperties: true
      additionalProperties: true
    Job:
      type: object
      required: [host, name, directory, state, description, needs_attention]
      properties:
        host: { $ref: "#/components/schemas/Name" }
        name: { type: string }
        directory: { type: string }
        state: { type: string, description: As for a consumer. }
        description: { type: string, description: The state for people., examples: [applying a change] }
        needs_attention: { type: boolean, description: "It is stuck, failing or stopped." }
        installed:
          description: The newest write or deletion among the keys from which the files were made.
          type: object
          required: [id, time, message, staged]
          properties:
            id: { $ref: "#/components/schemas/Id" }
            time: { $ref: "#/components/schemas/Time" }
            message: { type: string }
            staged: { type: boolean, description: A rollout was still testing it. }
          additionalProperties: true
      additionalProperties: true
    Handling:
      type: object
      required: [id, handled, hosts, handled_hosts, processes, consumers]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        handled: { type: boolean, description: "There is a consumer, and each one has handled the record." }
        hosts: { type: integer, description: The hosts that have a consumer of the record. }
        handled_hosts: { type: integer, description: The hosts on which each consumer has handled it. }
        processes:
          description: The sum of `processes` of all results.
          type: integer
        consumers:
          type: array
          items:
            type: object
            required: [host, name, state, description, processes]
            properties:
              host:
                description: >-
                  Empty, like `name`, in a result with the state unknown which says that too few members have confirmed
                  this node's list of consumers, that a topic of a batch has no consumer, or that the node has stopped.
                type: string
                pattern: "^[A-Za-z0-9._-]{0,64}$"
              name: { type: string }
              state:
                type: string
                description: >-
                  handled, waiting, failing, stopped, failed, skipped, lost, removed or unknown. Later releases can add
                  states.
              description: { type: string, description: The state for people., examples: ["failing: exit code 1"] }
              processes: { type: integer, description: The processes that have handled it; 0 in each other state. }
              ended: { type: boolean, description: Present if it is removed because all processes have ended. }
              cut_short: { type: boolean, description: Present if the node has stopped during the wait. Wait again. }
              reply: { type: string, description: Only for a client that may read the topic. }
            additionalProperties: true
        code: { $ref: "#/components/schemas/Acknowledged/properties/code" }
        detail: { $ref: "#/components/schemas/Acknowledged/properties/detail" }
      additionalProperties: true
    BatchRecord:
      description: A record of a batch. It has either `payload` or `payload_base64`. A field with null counts as absent.
      type: object
      properties:
        topic: { type: string, description: At most 255 bytes of UTF-8. The default is the empty topic. }
        payload: { type: string, description: "Text, which the node stores as UTF-8." }
        payload_base64: { type: string, description: "Any bytes in Base64 (RFC 4648, section 4), without line breaks." }
      additionalProperties: false
    BatchResult:
      description: |
        `reached` and `missing` are present after a wait for members. `handled`, `hosts`, `handled_hosts`,
        `processes` and `consumers` are present with `wait=handled`.
      type: object
      required: [id, count]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        count:
          description: The number of records. `id` is the first one, and the others have the following numbers.
          type: integer
        reached: { type: boolean, description: Whether all requested members have stored the batch. }
        missing:
          description: The active members that are not known to have stored the batch.
          type: array
          items: { $ref: "#/components/schemas/Name" }
        handled: { type: boolean, description: "Each topic has a consumer, and each one has handled all its records." }
        hosts: { type: integer, description: The hosts that have a consumer of a record. }
        handled_hosts: { type: integer, description: The hosts on which each consumer has handled all its records. }
        processes: { $ref: "#/components/schemas/Handling/properties/processes" }
        consumers:
          description: The worst result of each consumer. It has a reply only if the batch has one record.
          type: array
          items: { $ref: "#/components/schemas/Handling/properties/consumers/items" }
        code: { $ref: "#/components/schemas/Acknowledged/properties/code" }
        detail: { $ref: "#/components/schemas/Acknowledged/properties/detail" }
      additionalProperties: true
    BroadcastResult:
      description: With `wait=handled`, it has the fields of `Handling`, and otherwise those of `Acknowledged`.
      type: object
      required: [id]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        reached: { $ref: "#/components/schemas/Acknowledged/properties/reached" }
        missing: { $ref: "#/components/schemas/Acknowledged/properties/missing" }
        handled: { $ref: "#/components/schemas/Handling/properties/handled" }
        hosts: { $ref: "#/components/schemas/Handling/properties/hosts" }
        handled_hosts: { $ref: "#/components/schemas/Handling/properties/handled_hosts" }
        processes: { $ref: "#/components/schemas/Handling/properties/processes" }
        consumers: { type: array, items: { $ref: "#/components/schemas/Handling/properties/consumers/items" } }
        code: { $ref: "#/components/schemas/Acknowledged/properties/code" }
        detail: { $ref: "#/components/schemas/Acknowledged/properties/detail" }
      dependentRequired:
        reached: [missing]
        handled: [hosts, handled_hosts, processes, consumers]
      additionalProperties: true
    Member:
      type: object
      required: [name, state, reachability, ephemeral, joined, addresses, version]
      properties:
        name: { $ref: "#/components/schemas/Name" }
        state: { $ref: "#/components/schemas/MemberState" }
        reachability: { $ref: "#/components/schemas/Reachability" }
        ephemeral:
          description: Whether the member loses its records when it stops.
          type: boolean
        joined: { $ref: "#/components/schemas/Time" }
        addresses:
          type: array
          items: { type: string }
        version: { type: string }
        cluster_version: { $ref: "#/components/schemas/ClusterVersion" }
        tags: { $ref: "#/components/schemas/Pairs" }
        fault: { $ref: "#/components/schemas/MemberFault" }
        holds_back:
          description: Whether this member keeps the cluster version from rising.
          type: boolean
      additionalProperties: true
    DoctorReport:
      type: object
      required: [status, members, answered, findings]
      properties:
        status: { type: string, enum: [ok, warning, unknown, critical], description: The highest severity. }
        members: { type: integer }
        answered: { type: integer, description: "The members that have answered, including this node." }
        findings:
          type: array
          description: The most severe ones first.
          items:
            type: object
            required: [severity, kind, member, message, remedy]
            properties:
              severity: { type: string, enum: [warning, unknown, critical] }
              kind:
                type: string
                description: >-
                  absent, flapping, lagging, broken_link, disk, clock, capacity, version, duplicate, restore,
                  certificate, secret_file, file, watcher, late_write, deletions, access, consumer or unknown. Later
                  releases can add kinds.
              member: { $ref: "#/components/schemas/Name" }
              message: { type: string }
              remedy: { type: string }
    MemberDiagnosis:
      type: object
      required: [name, state, reachability, ephemeral, joined, addresses, version, suspected, flapping, recent_absences,
        held_absent_ms, observers, changes, broken_links, flapping_members]
      properties:
        name: { $ref: "#/components/schemas/Name" }
        state: { $ref: "#/components/schemas/MemberState" }
        reachability: { $ref: "#/components/schemas/Reachability" }
        ephemeral: { type: boolean }
        joined: { $ref: "#/components/schemas/Time" }
        addresses:
          type: array
          items: { type: string }
        version: { type: string }
        key:
          description: >-
            The public key of the member, for the origins of a handler. Absent without security. An ephemeral member has
            a new one after each start.
          type: string
        suspected:
          description: Whether the member is unreachable, but not absent yet.
          type: boolean
        flapping:
          description: Whether the member was absent several times recently.
          type: boolean
        recent_absences: { type: integer, minimum: 0 }
        held_absent_ms:
          description: How long a flapping member that is reachable again remains absent, or 0.
          type: integer
          format: int64
        observers:
          description: Ordered by name. 
          type: array
          items:
            type: object
            required: [name, state]
            properties:
              name: { $ref: "#/components/schemas/Name" }
              state:
                description: "`broken` means that the observer cannot connect to the member, but other members can."
                enum: [heard, lost, broken]
              last_heard: { description: Missing if never., $ref: "#/components/schemas/Time" }
              round_trip_us: { description: In microseconds. Missing if it is unknown., type: integer, format: int64 }
            additionalProperties: true
        changes:
          description: The last changes that this node has seen since its start, the oldest one first.
          type: array
          items:
            type: object
            required: [time, kind]
            properties:
              time: { $ref: "#/components/schemas/Time" }
              kind: { enum: [unreachable, stopped, reachable, absent, present] }
            additionalProperties: true
        broken_links:
          description: All pairs of reachable members that cannot connect to each other, as far as this node knows.
          type: array
          items:
            type: array
            minItems: 2
            maxItems: 2
            items: { $ref: "#/components/schemas/Name" }
        flapping_members:
          description: All members that were absent several times recently.
          type: array
          items: { $ref: "#/components/schemas/Name" }
      additionalProperties: true
    Pairs: { type: object, additionalProperties: { type: string } }
    CheckStatus: { enum: [passing, warning, critical] }
    Duration:
      description: A text such as `1m30s`, or nanoseconds.
      anyOf: [{ type: string }, { type: integer, format: int64 }]
    ServiceDefinition:
      description: The format of Consul. The names of the fields ignore case and underscores.
      type: object
      required: [name]
      properties:
        name: { type: string }
        id: { description: "The default is the name.", type: string }
        address: { description: "The default is the address of the member.", type: string }
        port: { type: integer, minimum: 0, maximum: 65535 }
        tags: { type: array, items: { type: string } }
        tagged_addresses: { $ref: "#/components/schemas/TaggedAddresses" }
        meta: { $ref: "#/components/schemas/Pairs" }
        weights:
          type: object
          properties:
            passing: { $ref: "#/components/schemas/Count" }
            warning: { $ref: "#/components/schemas/Count" }
        check: { $ref: "#/components/schemas/CheckDefinition" }
        checks: { type: array, items: { $ref: "#/components/schemas/CheckDefinition" } }
    TaggedAddresses:
      description: Further addresses by name. An instance without any lacks this field.
      type: object
      additionalProperties:
        type: object
        properties:
          address: { description: "A host or a URL.", type: string }
          port: { type: integer, minimum: 0, maximum: 65535 }
        additionalProperties: true
    CheckDefinition:
      description: Only a service file can define a script check.
      type: object
      if: { type: object }
      then:
        oneOf:
          - required: [http, interval]
          - required: [tcp, interval]
          - required: [grpc, interval]
          - required: [ttl]
      properties:
        id: { type: string }
        name: { type: string }
        service_id: { description: "The instance of a separate check. The default is the member.", type: string }
        notes: { type: string }
        status: { $ref: "#/components/schemas/CheckStatus" }
        http: { description: "A URL.", type: string }
        tcp: { description: "`HOST:PORT`", type: string }
        grpc: { description: "`HOST:PORT` or `HOST:PORT/SERVICE`", type: string }
        ttl: { $ref: "#/components/schemas/Duration" }
        interval: { $ref: "#/components/schemas/Duration" }
        timeout: { $ref: "#/components/schemas/Duration" }
        deregister_critical_service_after: { $ref: "#/components/schemas/Duration" }
        method: { type: string }
        header: { type: object, additionalProperties: { type: array, items: { type: string } } }
        body: { type: string }
        follow_redirects: { type: boolean, default: false }
        grpc_use_tls: { type: boolean }
        tcp_use_tls: { type: boolean }
        tls_server_name: { description: "The name in the certificate. The default is the checked host.", type: string }
        tls_skip_verify: { type: boolean }
        success_before_passing: { type: integer, minimum: 0, maximum: 65535, default: 1 }
        failures_before_warning: { description: "At most `failures_before_critical`, which is the default.", type: integer, minimum: 0 }
        failures_before_critical: { type: integer, minimum: 0, maximum: 65535, default: 1 }
    Instances:
      type: array
      items:
        type: object
        required: [name, id, member, address, port, status, tags, meta, weight, member_tags, member_absent, external, checks]
        properties:
          name: { type: string }
          id: { type: string }
          member: { description: "A member, or an external node.", type: string, pattern: "^[A-Za-z0-9._:-]{1,253}$" }
          address: { type: string }
          port: { $ref: "#/components/schemas/Count" }
          status: { $ref: "#/components/schemas/CheckStatus" }
          tags: { type: array, items: { type: string } }
          meta: { $ref: "#/components/schemas/Pairs" }
          weight: { $ref: "#/components/schemas/Count" }
          member_tags: { $ref: "#/components/schemas/Pairs" }
          member_absent: { type: boolean }
          external: { description: "Whether `member` names an external node.", type: boolean }
          tagged_addresses: { $ref: "#/components/schemas/TaggedAddresses" }
          checks: { $ref: "#/components/schemas/Checks" }
        additionalProperties: true
    Checks:
      type: array
      items:
        type: object
        required: [id, name, kind, status, notes, output, service_id]
        properties:
          id: { type: string }
          name: { type: string }
          kind: { enum: [http, tcp, ttl, grpc, script, stated, maintenance] }
          status: { $ref: "#/components/schemas/CheckStatus" }
          notes: { type: string }
          output: { type: string }
          service_id: { description: "Empty for a check of the member.", type: string }
          member: { description: "Only in `/v1/health`.", type: string }
        additionalProperties: true
    ServiceHealth:
      type: object
      required: [isolated, services, failing, truncated]
      properties:
        isolated: { description: "Whether at least half of the members are absent.", type: boolean }
        services:
          type: array
          items:
            type: object
            required: [name, passing, warning, critical, unchecked]
            properties:
              name: { type: string }
              passing: { $ref: "#/components/schemas/Count" }
              warning: { $ref: "#/components/schemas/Count" }
              critical: { $ref: "#/components/schemas/Count" }
              unchecked:
                description: The passing instances for which no check runs.
                $ref: "#/components/schemas/Count"
            additionalProperties: true
        failing: { $ref: "#/components/schemas/Checks" }
        truncated: { description: "Whether a list was cut after 500 elements.", type: boolean }
      additionalProperties: true
    Targets:
      description: The format of `http_sd_configs`.
      type: array
      items:
        type: object
        required: [targets, labels]
        properties:
          targets: { type: array, items: { type: string } }
          labels: { $ref: "#/components/schemas/Pairs" }
        additionalProperties: true
    RolloutChange:
      type: object
      required: [key]
      properties:
        key: { type: string }
        value: { type: string }
        value_base64: { type: string, contentEncoding: base64 }
        value_hidden: { $ref: "#/components/schemas/KeyValue/properties/value_hidden" }
        deleted: { const: true }
        if_match: { type: string, description: Start only if the stable value has this id. }
        if_absent: { type: boolean, description: Start only if the key does not exist. }
        flags: { type: integer, format: int64, minimum: 0, description: Consul's flags. Only the plan of a deployment can have them. }
      if: { type: object }
      then:
        oneOf:
          - required: [value]
          - required: [value_base64]
          - required: [value_hidden]
          - required: [deleted]
      additionalProperties: true
    RolloutPlan:
      type: object
      required: [changes]
      properties:
        changes:
          type: array
          minItems: 1
          items: { $ref: "#/components/schemas/RolloutChange" }
        stages:
          description: Numbers of members, percentages, `tag:NAME`, `tag:NAME=VALUE` or `all`, separated by commas.
          type: string
          default: 1,10%,all
        soak: { type: string, default: 1m, description: For how long the gates of each member must hold. }
        tolerate: { type: integer, default: 0, description: How many members may stay silent without a pause. }
        message: { type: string }
        services:
          description: The members with these services are the users of the keys, and their checks are the gates.
          type: array
          items: { type: string }
      additionalProperties: false
    DeployPlan:
      type: object
      required: [changes]
      properties:
        changes:
          description: The wanted values, including unchanged ones.
          type: array
          items: { $ref: "#/components/schemas/RolloutChange" }
        stages: { $ref: "#/components/schemas/RolloutPlan/properties/stages" }
        soak: { $ref: "#/components/schemas/RolloutPlan/properties/soak" }
        tolerate: { $ref: "#/components/schemas/RolloutPlan/properties/tolerate" }
        services: { $ref: "#/components/schemas/RolloutPlan/properties/services" }
        message: { type: string }
        prune:
          description: Delete the keys with a prefix that `changes` lacks, except those with a lifetime.
          type: object
          required: [prefix]
          properties:
            prefix: { type: string, minLength: 1 }
            force: { type: boolean, default: false, description: Allow deleting or emptying more than half of the keys. }
            keep: { type: array, items: { type: string }, description: Further keys that remain. }
          additionalProperties: false
        deadline:
          description: The node aborts the deployment after this time. The default is 30 minutes plus the soak times and the turns of jobs.
          type: string
        allow_untested: { type: boolean, default: false, description: Let keys with users change without a test. }
        skip_syntax_check:
          description: Patterns, as for rules, of keys that need not have the format of their extension. Rules still apply.
          type: array
          maxItems: 256
          items: { type: string, minLength: 1, maxLength: 512 }
        approve_after:
          description: The stages after which the deployment waits for an approval.
          type: array
          items: { type: integer, minimum: 1 }
      additionalProperties: false
    Deployment:
      type: object
      required: [dry_run, changed, unchanged, previous]
      properties:
        dry_run: { type: boolean }
        changed: { $ref: "#/components/schemas/Count" }
        unchanged: { $ref: "#/components/schemas/Count" }
        previous:
          description: The stable values that the deployment replaces or deletes.
          type: array
          items: { $ref: "#/components/schemas/KeyValue" }
        warnings: { type: array, items: { type: string }, description: Readers that the deployment does not wait for. }
        rollout:
          description: Missing if no value differs. After a dry run, it shows the chosen hosts, and no node knows its id.
          $ref: "#/components/schemas/Rollout"
      additionalProperties: true
    Rollout:
      type: object
      required: [id, state, reason, author, author_verified, message, advancing_member, started, keys, hidden_keys,
        soak_ms, tolerate, has_gates, stage, stages, succeeded, coverage, untested_keys, services, waiting_for,
        awaits_approval, remaining_ms, actions, deployment]
      properties:
        id: { type: string }
        state:
          description: Only `completed` means that the new values have become stable.
          enum: [running, paused, completed, failed, aborted, superseded]
        undone: { type: boolean, description: Whether a client has restored the previous values. The state remains `completed`. }
        corrected:
          type: boolean
          description: Present only in the list, for a failed rollout whose keys were deployed or written afterwards.
        reason: { type: string, description: Why the rollout is paused or has ended. }
        author: { type: string }
        author_verified: { type: boolean }
        message: { type: string }
        advancing_member: { type: string }
        started: { $ref: "#/components/schemas/Time" }
        ended: { $ref: "#/components/schemas/Time" }
        keys: { type: array, items: { type: string } }
        hidden_keys: { type: integer, description: The number of further keys that the client may not read or that were purged. }
        soak_ms: { type: integer, format: int64 }
        tolerate: { type: integer }
        has_gates: { type: boolean, description: Whether a selected member is known to have a gate. }
        stage: { type: integer, minimum: 1, description: The current or last stage. }
        stages:
          type: array
          items:
            description: Counts the members that the stage adds to the earlier ones.
            type: object
            required: [selector, members, waiting, soaking, healthy, failed, silent]
            properties:
              selector: { type: string }
              members: { type: integer }
              waiting: { type: integer }
              soaking: { type: integer }
              healthy: { type: integer }
              failed: { type: integer }
              silent: { type: integer }
            additionalProperties: true
        succeeded:
          description: Whether the rollout has completed. A deployment also needs `allow_untested`, or no untested key.
          type: boolean
        coverage:
          type: array
          items:
            type: object
            required: [key, state]
            properties:
              key: { type: string }
              state:
                description: |
                  `tested`: a program has received the value, and a gate has passed afterwards. `untested`: the key has
                  users, but no test. `unknown`: no user is known, but some members could not say whether they use it.
                enum: [tested, untested, unused, unknown, unchanged]
            additionalProperties: true
        untested_keys: { type: integer, description: Includes hidden keys. }
        services: { type: array, items: { type: string } }
        waiting_for: { type: string, description: Completes the words "waiting for". Empty after the end. }
        awaits_approval: { type: boolean, description: Whether the rollout is paused until a client approves the stage. }
        remaining_ms: { type: integer, format: int64, description: The soak time that the current and the later stages still need. }
        actions:
          description: The requests with which clients have changed the rollout after its start, the oldest first.
          type: array
          items:
            type: object
            required: [action, verified, time]
            properties:
              action: { enum: [approve, promote, abort, resume, undo] }
              author: { type: string, description: Absent if it is not known. }
              verified: { type: boolean, description: Whether the author is the name of a token or certificate. }
              time: { $ref: "#/components/schemas/Time" }
            additionalProperties: true
        deployment: { type: boolean, description: "Only a deployment has `deadline`, `allow_untested` and `approve_after`." }
        deadline: { $ref: "#/components/schemas/Time" }
        allow_untested: { type: boolean }
        approve_after: { type: array, items: { type: integer, minimum: 1 } }
        hosts:
          type: array
          items:
            type: object
            required: [name, stage, state, reason, role]
            properties:
              name: { type: string }
              stage: { type: integer, minimum: 1 }
              state: { enum: [waiting, soaking, healthy, failed, silent] }
              role:
                description: |
                  `member`: a stage names the host by tag, or no user is known. `unknown`: it could not say whether it uses
                  the keys, and goes last. The rollout needs only the reports of `user` and `member`.
                enum: [user, member, unknown, absent, maintenance, left]
              has_stopped_job:
                type: boolean
                description: Whether the role is `absent` only because a job of the host for these keys does not run.
              reason: { type: string }
            additionalProperties: true
        changes:
          description: Only with the parameter `values`, and in the response to a deployment.
          type: array
          items: { $ref: "#/components/schemas/RolloutChange" }
        code: { $ref: "#/components/schemas/Acknowledged/properties/code" }
        detail: { $ref: "#/components/schemas/Acknowledged/properties/detail" }
      additionalProperties: true
    Usage:
      type: object
      required: [key, prefix, complete, hosts]
      properties:
        key: { type: string }
        prefix: { type: boolean, description: Whether `key` is a prefix. }
        complete: { type: boolean, description: Whether there can be no other clients than the listed ones. }
        hosts:
          type: array
          items:
            type: object
            required: [name, state, reason, truncated, clients]
            properties:
              name: { type: string }
              state: { enum: [complete, incomplete, silent, absent] }
              reason: { type: string, description: Why clients can be missing. }
              truncated: { type: boolean, description: Whether the member has more clients than fit into its answer. }
              clients: { type: array, items: { $ref: "#/components/schemas/UsageClient" } }
            additionalProperties: true
      additionalProperties: true
    UsageClient:
      description: One use of a key or a prefix. The texts come from other programs, and can contain any character.
      type: object
      required: [name, key, prefix, kind, last_read, write, received]
      properties:
        name: { type: string }
        key: { type: string, description: The key or prefix that the client reads. }
        prefix: { type: boolean }
        kind: { enum: [read, poll, watch, command] }
        last_read: { $ref: "#/components/schemas/Time" }
        write: { type: string, description: The id of the newest received write. Empty if there is none or it is unknown. }
        received:
          description: Compares the values of the client with those that its member shows now.
          enum: [current, staged, outdated, unknown]
        command:
          type: object
          required: [program, state, reason, output, output_hidden]
          properties:
            program: { type: string }
            state: { enum: [applied, pending, failed] }
            reason: { type: string, description: "A failure with staged values remains for an hour in any state, for their keys." }
            output: { type: string, description: The last lines of a failed command. }
            output_hidden: { type: boolean, description: Whether there is output that the asking client may not see. }
          additionalProperties: true
      additionalProperties: true
    SchemaRules:
      type: array
      items:
        type: object
        required: [pattern, format]
        properties:
          pattern: { type: string }
          format: { type: string }
          json_schema: { type: string, description: The text of the schema. }
        additionalProperties: true
    SchemaReport:
      type: object
      required: [id, checked, unchecked, invalid, violations]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        reached: { $ref: "#/components/schemas/Acknowledged/properties/reached" }
        missing: { $ref: "#/components/schemas/Acknowledged/properties/missing" }
        checked: { $ref: "#/components/schemas/Count" }
        unchecked: { type: integer, description: The matching values that were not checked within the time limit. }
        invalid: { type: integer, description: The checked values that break the rule. }
        violations:
          description: The first invalid values, sorted by key.
          type: array
          items:
            type: object
            required: [key, problem]
            properties:
              key: { type: string }
              problem: { type: string }
            additionalProperties: true
        code: { $ref: "#/components/schemas/Acknowledged/properties/code" }
        detail: { $ref: "#/components/schemas/Acknowledged/properties/detail" }
      additionalProperties: true
    MemberState:
      description: A new member is `joining` until it has received the existing records.
      enum: [joining, active]
    Reachability:
      description: |
        `connected` to this node, `indirect` if the member is connected to other members, or `absent` if no member can
        reach it.
      enum: [self, connected, indirect, absent]
    Receipts:
      type: object
      required: [id, stored, active, missing]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        stored:
          description: The number of active members that have stored the record.
          type: integer
          minimum: 0
        active:
          description: The number of all active members.
          type: integer
          minimum: 0
        missing:
          description: The active members that have not stored the record, at most 1,000.
          type: array
          items: { $ref: "#/components/schemas/Name" }
      additionalProperties: true
    Status:
      type: object
      required: [name, cluster, origin, records, bytes, logs, members, connected, limits, version, ephemeral]
      properties:
        name: { $ref: "#/components/schemas/Name" }
        cluster: { $ref: "#/components/schemas/Name" }
        origin:
          description: The origin of the records that are broadcast on this node. Empty while the node starts.
          type: string
        records: { $ref: "#/components/schemas/Count" }
        bytes: { $ref: "#/components/schemas/Count" }
        logs:
          description: The stored records of each origin.
          type: array
          items:
            type: object
            required: [origin, begin, stored, committed]
            properties:
              origin: { $ref: "#/components/schemas/Origin" }
              begin:
                description: The records up to this number were deleted, or never received.
                $ref: "#/components/schemas/Number"
              stored:
                description: This node has stored all records from `begin` up to this number.
                $ref: "#/components/schemas/Number"
              committed:
                description: All active members have stored the records up to this number.
                $ref: "#/components/schemas/Number"
            additionalProperties: true
        members: { $ref: "#/components/schemas/Count" }
        connected:
          description: The number of members that this node is connected to.
          type: integer
          minimum: 0
        limits:
          type: object
          required: [max_payload, retain_bytes, retain_hard]
          properties:
            max_payload: { $ref: "#/components/schemas/Count" }
            retain_bytes: { $ref: "#/components/schemas/Count" }
            retain_hard: { $ref: "#/components/schemas/Count" }
          additionalProperties: true
        version: { type: string }
        ephemeral: { type: boolean }
        cluster_version: { $ref: "#/components/schemas/ClusterVersion" }
        held_back_by:
          description: The members that keep the cluster version from rising.
          type: array
          items: { $ref: "#/components/schemas/Name" }
        synchronised:
          description: Whether this node has ever had the keys of its cluster.
          type: boolean
        awaited_seeds:
          description: The seeds that have not answered, while this node is not synchronised. Absent if there are none.
          type: array
          items: { type: string }
        isolated:
          description: Whether at least half of the members are absent.
          type: boolean
        out_of_contact_ms:
          description: For how long no member is connected. Absent if one is, or if the node is a cluster of its own.
          $ref: "#/components/schemas/Count"
        clock_offsets_ms:
          description: How far the clock of each connected member is ahead of the clock of this node, by name.
          type: object
          additionalProperties: { type: integer, format: int64 }
        absent_for_ms:
          description: For how long this node has known that a member is absent, by name.
          type: object
          additionalProperties: { $ref: "#/components/schemas/Count" }
        faults:
          description: The present members that have a fault, including this node. Absent if there are none.
          type: array
          items: { $ref: "#/components/schemas/MemberFault" }
        keys: { $ref: "#/components/schemas/KeyUsage" }
      additionalProperties: true
    MemberFault:
      description: A member that has a disk fault, is too small for the keys, or catches up after either.
      type: object
      required: [member, disk, too_small]
      properties:
        member: { type: string }
        disk:
          description: Empty if the disk works.
          type: string
          enum: ["", full, hanging, read-only, failing]
        too_small: { type: boolean }
        behind_ms:
          description: For how long the member has been unable to store or apply some record. 
          $ref: "#/components/schemas/Count"
      additionalProperties: true
    KeyUsage:
      description: The keys of this node, and their limits.
      type: object
      required: [count, max_count, bytes, max_bytes, memory, capacity, limited_by, problem]
      properties:
        count: { description: "The number of keys, without deleted ones.", $ref: "#/components/schemas/Count" }
        max_count: { description: "`--max-keys`", $ref: "#/components/schemas/Count" }
        bytes:
          description: The size of all keys and values, including deleted keys that this node still remembers.
          $ref: "#/components/schemas/Count"
        max_bytes: { description: "`--max-keys-bytes`", $ref: "#/components/schemas/Count" }
        memory: { description: "The heap that the keys occupy, in bytes.", $ref: "#/components/schemas/Count" }
        capacity:
          description: This node refuses writes that raise `memory` above this value.
          $ref: "#/components/schemas/Count"
        limited_by: { description: "The member that has this capacity.", $ref: "#/components/schemas/Name" }
        problem:
          description: Empty unless this node cannot hold the keys of its cluster; then a sentence with the solution.
          type: string
      additionalProperties: true
    ClusterVersion:
      description: The release whose features the cluster can use, for example `0.8`. It never falls.
      type: string
    Cluster:
      description: The state of the cluster, as seen by this node.
      type: object
      required: [name, cluster, version, writes, records, bytes, stored, receipts, members]
      properties:
        name: { $ref: "#/components/schemas/Name" }
        cluster: { $ref: "#/components/schemas/Name" }
        version: { type: string }
        writes:
          description: Whether this node accepts broadcasts and changes of keys over HTTP.
          type: boolean
        records: { $ref: "#/components/schemas/Count" }
        bytes: { $ref: "#/components/schemas/Count" }
        stored:
          description: The number of records of all members that this node has stored since it was started.
          type: integer
          format: int64
          minimum: 0
        receipts:
          description: |
            Whether all members are connected to this node and send it their receipts. In a large cluster, events `spread`
            contain only this node.
          type: boolean
        members:
          type: array
          items:
            type: object
            required: [name, state, reachability, lagging]
            properties:
              name: { $ref: "#/components/schemas/Name" }
              state: { $ref: "#/components/schemas/MemberState" }
              reachability: { $ref: "#/components/schemas/Reachability" }
              lagging:
                description: Whether the member has lacked records of this node for at least two seconds.
                type: boolean
            additionalProperties: true
      additionalProperties: true
    Spread:
      description: The members that have stored a record. It is sent again after each change.
      type: object
      required: [id, stored_after_ms]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        stored_after_ms:
          description: |
            For each member that has stored the record, the time in ms from the broadcast to the arrival of the member's
            receipt.
          type: object
          additionalProperties: { type: number, minimum: 0 }
      additionalProperties: true
