// The time until which no wait can succeed without this process.

'use strict';

const { performance } = process.getBuiltinModule('node:perf_hooks');
const { RumorError } = require('./results.js');

// Smaller differences between the two clocks are rounding, or a slow correction.
const MIN_JUMP_MS = 50;

let offset = Date.now() - performance.now();
let skipped = 0;

/**
 * Milliseconds. The monotonic clock stands still while the host is suspended, so each jump of the wall clock counts as
 * time that has passed. A jump back counts too, because it can hide a suspension.
 */
function now() {
  const monotonic = performance.now();
  const jump = Date.now() - monotonic - offset;
  if (Math.abs(jump) > MIN_JUMP_MS) {
    offset += jump;
    skipped += Math.abs(jump);
  }
  return Math.floor(monotonic + skipped);
}

/** Belongs to one connection of a stream, and ends with it. */
class Lease {
  until = 0;
  isAnswered = false;
  reason = 'no lease: the daemon has not answered yet';

  /** A refusal leaves the earlier lease valid. @param {import('./results.js').Json} line */
  note(line) {
    if ('current_until' in line) {
      this.until = line.current_until;
      this.reason = 'no lease: it has expired, because this process or its daemon is too slow';
    } else {
      this.reason = `no lease: ${line.no_lease}`;
    }
    this.isAnswered = true;
  }

  problem() {
    return now() < this.until ? undefined : new RumorError(this.reason, 'unreachable');
  }
}

module.exports = { Lease, now };
