// Random faults for the scenarios of all algorithms.

/** @import { Pick } from '../support/random.js' */

/**
 * Keys for up to three entries of the schedule, and perhaps for loss, churn or a time limit.
 * @param {Pick} pick
 * @param {object} run
 * @param {number} run.n how many nodes it has
 * @param {number} run.ms about how long it takes
 * @param {string[]} run.values that a message may be altered to; none if it has no value
 * @param {(from: number, to: number) => string} [run.injection] an entry without its time
 * @returns {string} such as `&schedule=crash-1-at-5ms&loss=0.1`; perhaps empty
 */
export function randomFaults(pick, { n, ms, values, injection }) {
  const ids = [...Array(Math.min(n, 12)).keys()];
  /** @param {...number} shares of the run */
  const at = (...shares) => `at-${Math.round(ms * pick(...shares))}ms`;
  function entry() {
    const one = pick(0, n - 1, pick(...ids), pick(...ids));
    const other = pick(...ids.filter((id) => id !== one));
    const messages = `${one}-to-${other}${pick('', '-msg-1', '-msg-1', '-msg-2', '-round-2')}`;
    const from = at(0, 0.05, 0.15, 0.25, 0.4);
    const until = at(0.45, 0.6, 0.8, 1.5);
    const later = `by-${Math.ceil(ms * pick(0.05, 0.3, 1))}ms`;
    return pick(
      `crash-${one}-${pick(from, until)}`,
      `crash-${one}-${from},restart-${one}-${until}`,
      `crash-${one}-to-${other}-msg-${pick(1, 2)}`,
      `isolate-${one}-${from}`,
      `isolate-${one}${n > 3 ? `-${other}` : ''}-${from},heal-${until}`,
      `cut-${one}-from-${other}-${from}${pick('', `,heal-${until}`)}`,
      `corrupt-${one}-${pick(from, until)}`,
      `corrupt-${one}-${from},restore-${one}-${until}`,
      `restore-${n - 1}-${from}`,
      `timeout-${one}-${from}`,
      `drop-${messages}`,
      `delay-${messages}-${later}`,
      `duplicate-${messages}-${later}`,
      ...values.slice(0, 2).map(() => `alter-${messages}-says-${pick(...values)}`),
      ...(injection ? [`${injection(one, other)}-${from}`] : []),
    );
  }
  const entries = Array.from({ length: n < 2 ? 0 : pick(0, 1, 1, 2, 2, 3) }, entry);
  const limit = `&until=${Math.ceil(ms * pick(0, 0.3, 0.7) * 1000) || 1}us`;
  return (
    (entries.length > 0 ? `&schedule=${entries.join()}` : '') +
    pick('', '', '', '', '', '', '&loss=0.15', '&churn=0.3', limit)
  );
}
