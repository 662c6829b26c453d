// Why a run of generals ended as it did, that is, what they heard; and which change to try next.

/** @import { Run } from '../trace/run.js' */
/** @import { Valid, Verdict } from '../pkg/types.js' */

/**
 * @typedef {{ node: number, attack: number, retreat: number }} Reason a general and the messages
 *   that it decided by
 */
/** @typedef {'general' | 'traitor' | 'rule' | 'relay'} NextStep */

/** @param {Run} run @returns {number[]} the loyal generals that decide. The commander is one of
 * them only if it waits for receipts */
export function loyalDeciders({ trace: { header }, report: { decisions } }) {
  const bad = new Set(header.bad);
  return decisions.flatMap((decision, id) =>
    (id === header.commander && decision === null) || bad.has(id) ? [] : [id],
  );
}

/**
 * What the first loyal general heard, and where the loyal generals disagree, also what the first
 * one heard who decided otherwise.
 * @param {Run} run
 * @returns {Reason[]} none where votes are not the messages themselves: with OM(2) and deeper, with
 *   receipts, and where messages are missing
 */
export function reasonsOf(run) {
  const {
    trace,
    report: { m = 0, decisions, nodes },
  } = run;
  const [first, ...others] = loyalDeciders(run);
  if (first === undefined || m > 1 || trace.header.rounds > m + 1) return [];
  const other = others.find((id) => decisions[id] !== decisions[first]);
  const reasons = [first, ...(other === undefined ? [] : [other])].map((node) => {
    const { a = 0, r = 0 } = nodes[node].heard;
    return { node, attack: a, retreat: r };
  });
  const expected = m === 0 ? 1 : trace.header.n - 1;
  return reasons.every(({ attack, retreat }) => attack + retreat === expected) ? reasons : [];
}

/**
 * What to change next: what the generals lack if they failed, else one traitor more.
 * @param {Valid} valid @param {Verdict} verdict
 * @returns {{ step: NextStep, changes: Record<string, string | null> } | null}
 */
export function nextStepOf({ n, m, bad, values }, { agreement, validity }) {
  if (values.adv === 'scripted' || m === null) return null;
  const traitors = bad.length;
  if (agreement !== 'violated' && validity !== 'violated') {
    const t = { t: String(traitors + 1), bad: null, t_pm: null };
    return bad.includes(0) || traitors + 3 > n ? null : { step: 'traitor', changes: t };
  }
  if (n < 3 * traitors + 1) return { step: 'general', changes: { n: String(n + 1) } };
  if (values.rule === 'flat') return { step: 'rule', changes: { rule: 'recursive' } };
  return m < traitors ? { step: 'relay', changes: { m: String(m + 1) } } : null;
}
