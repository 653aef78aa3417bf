/// `trial fleet`: real members in network namespaces suffer faults, and the trial records which instances each member
/// lists as healthy. To add a row to the table, write its measurement and add a constant to `Row`.
///
/// **Method.** The trial asks the DNS of each daemon every 100 ms, and watches the catalogue of each embedded node. A
/// host that loses power first loses its packets, so no FIN or RST announces the end of its process. A latency is the
/// median of 15 writes, none of which may take a second; a write ends when watchers on other daemons have it. A cluster
/// is stable when `--wait all` has succeeded and all members list each other, if no answer changes in the next 20
/// seconds. A target is `not compared` if the run omits its reference. All JVMs use the start-up cache of a daemon, and
/// a rack has eight event loops.
///
/// * `idle` stops the queries, and counts whole IP packets.
/// * `detour` cuts a link, and writes when both hosts list each other as `indirect`.
/// * `zones` writes values of 500 kB and of 1 byte, and compares the IP packets between a zone of two daemons and one
///   of three, in both directions, with the metric.
/// * In `oldest-power-loss` and `mass-power-loss`, the oldest 9 members, or 30 including these, lose power. Writes
///   begin 5 s after all others have noticed it.
/// * In `mass-join`, 25 members join 25 others at once; in `mass-growth`, 87 join 13. In `mass-start`, all 100 are
///   killed and started. These rows run on one core. Their traffic and CPU time include the 20 stable seconds.
/// * `replace` replaces 5 % of the members at a time, the oldest first, with `leave` and a new name. `resize` shrinks
///   to 62 members and grows to 75, five at a time. Meanwhile, each daemon writes a key every five seconds.
/// * `revocation` watches with a granted token on each member. The time runs from the connection of the admin until the
///   last watch ends. Each member must then refuse the token.
/// * `missed-revocation` revokes a token and writes a key while a restarted host is cut off. The time runs from the
///   arrival of the key until the host ends a watch with the token. The row also counts the values of this watch.
/// * In `new-member`, a daemon starts without a network, and must answer "not ready". With the network, it must accept
///   a granted token, and at no time a revoked one.
///
/// **One sick host.** `h3` gets a full, hanging or read-only disk, more keys than its heap of 64 MiB holds, a long
/// pause, a clock that jumps by an hour, a reboot, or a clone. One of its two instances stops answering meanwhile. Each
/// row checks that:
///
/// * The other hosts accept all new keys and instances, and lose no healthy instance of each other.
/// * The passing instance of `h3` stays in their DNS, unless `h3` is absent. DNS never gives the address of a clone.
/// * The failed instance leaves their DNS within 7 s, and does not return until it is repaired, even with a TTL of a
///   day. This is the interval (1 s) and the timeout (2 s) of its check, plus `--failure-timeout`.
/// * `rumor doctor` on another host reports the finding for `h3`, and for no other host.
/// * With a faulty disk or a small heap, a secured `h3` refuses a token that is revoked meanwhile. The result of
///   `revoke` names `h3`, unless its disk has the revocation.
/// * After the fault, the finding ends, `h3` has all keys, and all members confirm a write of `h3`. A disk recovers
///   without a restart.
package dev.rumor.trial.fleet;
