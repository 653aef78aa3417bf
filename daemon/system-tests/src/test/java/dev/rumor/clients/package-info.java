/// The scenarios that each client must pass, and the example shop. All daemons are real, and have a secret.
///
/// A scenario talks to one small program for each [Language]. The programs for Python and Node.js are in
/// `src/test/clients`, and that for Java is [JavaDriver]. `-Dlanguages=python,node` selects some of them.
///
/// A program takes the timeout of its client in seconds as its last argument, and all else from the environment. It
/// reads one JSON object per line, and answers each with `{"ok":RESULT}` or `{"code":CODE,"message":TEXT}`. A wait that
/// was not reached has the code `wait`, and an exception of another type has no code. The program exits at the end of
/// its input, and does not close its client.
///
/// | `op` | Fields | Result |
/// |---|---|---|
/// | `broadcast` | `topic`, `payload`, `wait`, `within` | `id`; after `handled`, also `hosts` and `processes` |
/// | `batch` | `records` as pairs of topic and payload, `wait`, `within` | the same |
/// | `set`, `delete` | `key`, `value`, `wait`, `within` | the same |
/// | `get`, `list` | `key` or `prefix`, `binary` | the value or null; an object |
/// | `consume` | `name`, `topics`, `durable`, `binary` | the number of a handle |
/// | `watch` | `name`, `prefix`, `binary` | the same |
/// | `state` | `handle` | `connected`, then the `calls` of its callbacks, and the `values` of a watch |
/// | `read` | `handle`, `key` | the value that the watch has, or null |
/// | `close` | `handle` | |
/// | `release` | | |
/// | `begin`, `answer` | a `request` that runs in the background; its `number` | the number; its answer, or null |
/// | `flags` | `name`, `prefix`, `defaults` | the number of a handle, which is like that of a watch |
/// | `flag` | `handle`, `key` | the value of a flag with a text |
/// | `override` | `handle`, `values` | the number of a handle |
/// | `cache` | `cache` as its name, `maxEntries`, `ttl`, `serveStale`, and the `within` of its purges | |
/// | `load` | `cache`, `key`, the `value` that a `load` returns, and the number of `times` | what `get` returns |
/// | `held`, `finish` | the `value` of a `load` that waits | whether it waits; nothing |
/// | `purge`, `clear` | `cache`; `keys`, or a `count` of keys from `0` on | |
/// | `stats` | `cache` | the statistics, and `connected` |
/// | `error` | `cache` or `handle` | the message of its error, which Java does not have |
/// | `end` | | closes the client |
///
/// Times are in milliseconds. Bytes are written as `hex:00ff`, and a gap as `GAP`. A callback throws
/// `cannot use VALUE` if a value begins with `bad`. The payload `hold` blocks its callback until `release`.
/// A `load` throws in the same way, and waits for `finish` if its value begins with `hold`.
@NullMarked
package dev.rumor.clients;

import org.jspecify.annotations.NullMarked;
