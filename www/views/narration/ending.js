// How a run ended and why, in a few sentences. Verdicts and their reasons are those of the core.

import { titleOfProperty, violationText } from '../../i18n/core.js';
import { formatPercent, t } from '../../i18n/index.js';
import { countItems, headsAt, heldAt } from '../../families/payments/counts.js';
import { valueName } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';
import { nodeNamesOf } from '../../ui/names.js';
import { markedOrders, markedValue } from '../../ui/values.js';
import { failureText } from '../../ui/notices.js';
import { isReplicatedLog } from '../../families/programs/cards/logs.js';
import { reasonText } from '../verdicts.js';
import { logText } from '../../families/programs/narrate.js';

/** @import { Network } from '../../families/payments/network.js' */
/** @import { Run } from '../../trace/run.js' */

/** @param {Run} run @param {boolean} [compareRules] whether generals mention the other rule */
export function endingOf(run, compareRules = true) {
  const { trace, index, report } = run;
  const error = failureText(run) || (report.property_error && violationText(report.property_error));
  if (error) return sentences(violationsText(run), error);
  const open = Object.keys(report.verdict).filter((name) => report.verdict[name] === 'open');
  const text = sentences(
    !index.network &&
      (isReplicatedLog(trace) ? logText(run, trace.header.ticks) : agreementText(run)),
    violationsText(run),
    index.network && networkText(run, index.network),
    open.length > 0 && t('ending-open', { properties: open.map(titleOfProperty).join(', ') }),
    trace.header.order !== null && generalsText(run, compareRules),
  );
  return text || t('narration-over');
}

/** All violated properties, and the reason of the first. The badges have all reasons.
 * @param {Run} run */
function violationsText({ trace: { header }, report: { violations } }) {
  const [first] = violations;
  if (!first) return '';
  const properties = violations.map(({ property }) => titleOfProperty(property)).join(', ');
  // That the algorithm has stopped goes without saying here.
  const end = first.end?.code === 'stop' ? null : first.end;
  return sentences(t('ending-violated', { properties }), reasonText(header, { ...first, end }));
}

/** The common value, if the verdicts say that there is one. @param {Run} run */
function agreementText({ trace: { header }, index: { votes }, report }) {
  const { termination, convergence = termination, agreement = convergence } = report.verdict;
  const decision = report.decisions.find(
    (one, node) => one !== null && !header.faulty.includes(node) && node !== header.commander,
  );
  if (convergence !== 'held' || agreement !== 'held' || !decision) return '';
  const value = markedValue(header, valueName(header, header.values.indexOf(decision)));
  // Only in OM(m) does validity mean obedience.
  const validity = header.order !== null ? report.verdict.validity : 'other';
  if (!votes) return validity === 'violated' ? '' : t('ending-generals', { value, validity });
  const { rounds, measures } = report;
  return sentences(
    t('ending-votes', { value, rounds, hasRounds: votes.hasRounds }),
    measures.lost_rounds > 0 && t('ending-votes.lost', { rounds: measures.lost_rounds }),
  );
}

/** Why the generals of OM(m) decide as they do. @param {Run} run @param {boolean} compareRules */
function generalsText(run, compareRules) {
  const { header } = run.trace;
  const loyal = [...run.report.decisions.keys()].filter(
    (node) => !header.faulty.includes(node) && node !== header.commander,
  );
  if (loyal.length === 0) return t('ending-generals.nobody');
  if (run.report.verdict.termination !== 'held') return '';
  return receivedText(run, loyal) || (compareRules && otherRuleText(run, loyal[0]));
}

/**
 * What the first loyal general received, and the first one who decided otherwise. It is empty where
 * the votes are not the messages themselves: from OM(2) on, and if some are missing.
 * @param {Run} run @param {number[]} loyal
 */
function receivedText({ trace: { header }, report }, loyal) {
  const { m = 0, decisions, nodes } = report;
  const dissenters = loyal.filter((node) => decisions[node] !== decisions[loyal[0]]);
  const counts = [loyal[0], ...dissenters.slice(0, 1)].map((node) => {
    const { a = 0, r = 0 } = nodes[node].heard;
    return { node: nodeNamesOf(header).name(node), a, r };
  });
  const expected = m === 0 ? 1 : header.n - 1;
  if (m > 1 || counts.some(({ a, r }) => a + r !== expected)) return '';
  const isTie = header.settings.tie !== 'first' && counts.some(({ a, r }) => a === r);
  return sentences(
    ...counts.map(({ node, a, r }) =>
      a > 0 && r > 0
        ? t('ending-heard', { node, a, r, ...markedOrders() })
        : t('ending-heard.only', { node, value: markedValue(header, a > 0 ? 'a' : 'r') }),
    ),
    isTie && t('ending-heard.tie', markedOrders()),
  );
}

/** The result under the other rule, if it differs. @param {Run} run @param {number} loyal a node */
function otherRuleText({ trace: { header }, report }, loyal) {
  const flat = header.settings.rule === 'flat';
  const other = flat ? report.recursive : report.flat;
  const plan = other?.agreement === 'held' ? other.decisions[loyal] : null;
  if (plan === (report.plan ?? null)) return '';
  const value = markedValue(header, plan);
  return t('ending-other-rule', { flat, m: report.m, agreed: plan !== null, value });
}

/** How many peers have the most common chain. @param {Run} run @param {number} tick */
export function chainsText(run, tick) {
  const heads = headsAt(run, tick);
  return t('narration-chains', { ...heads, all: heads.same === heads.peers });
}

/** @param {Run} run @param {Network} network */
function networkText(run, { list: { length: count } }) {
  const { ticks } = run.trace.header;
  if (run.index.chain) {
    const final = countItems(run, ticks, 'confirmation');
    return sentences(
      chainsText(run, ticks),
      count > 0 && t('ending-network.final', { final, count }),
    );
  }
  const { cells, all } = heldAt(run, ticks);
  const share = formatPercent(cells / Math.max(all, 1));
  return t('ending-network.gossip', {
    count,
    share,
    agreed: countItems(run, ticks, 'convergence'),
  });
}
