// Which choices of traitors fit what the messages of a run show. A loyal general passes on what it
// heard, and a loyal commander sends its order. So whoever sent something else, or nothing, is a
// traitor; a traitor who did what a loyal general does cannot be told from one.

/** @import { Run } from '../trace/run.js' */

/** @typedef {{ fits: boolean, fitting: number, all: number }} Judgement  how many choices of as
 *   many traitors fit, of how many */

/** @param {number} n @param {number} k @returns {number} how many ways to choose k of n */
function choose(n, k) {
  let ways = 1;
  for (let i = 1; i <= k; i += 1) ways = (ways * (n - k + i)) / i;
  return k < 0 || k > n ? 0 : Math.round(ways);
}

/** @param {Pick<Run, 'trace' | 'index'>} run @returns {Set<number>} who did not do as a loyal
 *   general does */
function exposed({ trace: { header, messages }, index }) {
  const silent = header.outcomes.indexOf('withheld');
  const found = new Set(Array.from(index.lies, (id) => messages.from[id]));
  messages.outcome.forEach((outcome, id) => {
    if (outcome === silent) found.add(messages.from[id]);
  });
  return found;
}

/** @param {Pick<Run, 'trace' | 'index'>} run @param {readonly number[]} accused
 * @returns {Judgement} */
export function judgeSuspects(run, accused) {
  const { n, bad } = run.trace.header;
  const liars = exposed(run);
  return {
    fits: accused.length === bad.length && [...liars].every((id) => accused.includes(id)),
    fitting: choose(n - liars.size, bad.length - liars.size),
    all: choose(n, bad.length),
  };
}
