// How a run ended and why, in a few sentences. The verdicts are those of the core.

import { libraryTitle, violationText } from '../../i18n/core.js';
import { formatPercent, t } from '../../i18n/index.js';
import { confirmedAt, countItems, headsAt, heldAt, settling } from '../../trace/network-counts.js';
import { isCustom } from '../../trace/run.js';
import { valueName } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';
import { nodeNamesOf } from '../../ui/names.js';
import { countsText, markedOrders, markedValue } from '../../ui/values.js';
import { failureText } from '../../ui/notices.js';
import { isReplicatedLog } from '../stage/cards/logs.js';
import { logText } from './states.js';

/** @import { Verdict } from '../../pkg/types.js' */
/** @import { Network } from '../../trace/network.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { VoteHistory } from '../../trace/votes.js' */

/** @param {Run} run @param {boolean} [compareRules] whether generals mention the other rule */
export function endingOf(run, compareRules = true) {
  const { verdict, violation } = run.report;
  const { network, votes } = run.index;
  if (!verdict) return failureText(run);
  if (network) return networkEnding(run, network);
  if (isReplicatedLog(run.trace))
    return violation ? violationText(violation) : logText(run, run.trace.header.ticks);
  if (isCustom(run.trace)) return violation ? violationText(violation) : t('narration-over');
  if (votes) return voteEnding(run, votes, verdict);
  if (run.trace.header.capabilities.relays) return generalsEnding(run, verdict, compareRules);
  return twoGeneralsEnding(run, verdict);
}

/** @param {Run} run @param {Verdict} verdict */
function twoGeneralsEnding({ trace: { header }, report }, { agreement, validity }) {
  if (agreement === 'undecided') return t('ending-generals.capped');
  if (agreement === 'violated') return t('ending-generals.split');
  const value = markedValue(
    header,
    report.decisions.find((_, id) => !header.bad.includes(id)) ?? null,
  );
  return t(validity === 'violated' ? 'ending-generals.no-receipt' : 'ending-generals.both', {
    value,
  });
}

/** @param {Run} run @param {Verdict} verdict @param {boolean} compareRules */
function generalsEnding(run, { agreement, validity, termination }, compareRules) {
  const { header } = run.trace;
  const { decisions, plan = null, order = null } = run.report;
  const loyal = [...decisions.keys()].filter(
    (node) => !header.bad.includes(node) && node !== header.commander,
  );
  if (loyal.length === 0) return t('ending-generals.nobody');
  if (termination === 'capped') return t('ending-generals.capped');
  const obedience =
    validity === 'violated' ? 'disobeyed' : validity === 'vacuous' ? 'traitor' : 'obeyed';
  return sentences(
    t(`ending-generals.${agreement === 'held' ? obedience : 'split'}`, {
      count: loyal.length,
      node: nodeNamesOf(header).name(loyal[0]),
      value: markedValue(header, plan),
      order: markedValue(header, order),
    }),
    receivedText(run, loyal) || (compareRules && otherRuleText(run, loyal[0])),
  );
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

/** @param {Run} run @param {VoteHistory} votes @param {Verdict} verdict */
function voteEnding(run, votes, { agreement, validity }) {
  const { header } = run.trace;
  const { rounds, measures } = run.report;
  const decisions = votes.deciders.map((node) =>
    header.values.indexOf(run.report.decisions[node] ?? ''),
  );
  if (decisions.length === 0) return t('ending-votes.nobody');
  const value = markedValue(header, valueName(header, decisions[0]));
  return sentences(
    agreement === 'held' && t('ending-votes.agreed', { value, rounds, hasRounds: votes.hasRounds }),
    agreement === 'held' && validityText(run, votes, validity),
    agreement === 'violated' && t('ending-votes.split', { counts: countsText(header, decisions) }),
    agreement === 'undecided' && undecidedText(run, votes),
    measures.lost_rounds > 0 && t('ending-votes.lost', { rounds: measures.lost_rounds }),
    measures.wrong_stops > 0 && t('ending-votes.stopped', { n: measures.wrong_stops }),
  );
}

/** @param {Run} run @param {VoteHistory} votes */
function undecidedText({ trace: { header }, report }, { loyal, deciders, held }) {
  const values = loyal.map((node) => held(header.ticks, node));
  const counts = countsText(header, values);
  const { stuck_period: period, stuck_since: since } = report.measures;
  if (period !== undefined) return t('ending-votes.stuck', { period, since, counts });
  if (header.capabilities.observer)
    return t('ending-votes.capped', { rounds: report.rounds, counts });
  const n = deciders.length;
  const count = deciders.filter((node) => report.decisions[node] === null).length;
  return t('ending-votes.undecided', { count: count === n ? 'all' : count, n, counts });
}

/** @param {Run} run of a vote @returns {string} majority, unanimous, sender, commit or any */
export function validityKindOf({ trace: { header } }) {
  if (!header.capabilities.editable)
    return header.capabilities.valid === 'unanimous' ? 'unanimous' : 'majority';
  const kind = header.settings.promise ?? 'unanimous';
  return kind === 'order' ? 'sender' : kind;
}

/** The inputs on which validity depends. @param {Run} run @param {VoteHistory} votes */
export function inputsText(run, { loyal, deciders, heldAfter }) {
  const { header } = run.trace;
  const unknown = deciders
    .map((node) => header.values.indexOf(run.report.decisions[node] ?? ''))
    .find((value) => value >= header.scenario_values);
  if (unknown && run.report.verdict?.validity === 'violated') {
    return t('ending-inputs.unknown', { value: markedValue(header, valueName(header, unknown)) });
  }
  const inputs = loyal.map((node) => heldAfter(0, node));
  return validityKindOf(run) === 'sender'
    ? t('ending-inputs.sender', { value: markedValue(header, valueName(header, heldAfter(0, 0))) })
    : t('ending-inputs', { counts: countsText(header, inputs) });
}

/** @param {Run} run @param {VoteHistory} votes @param {string} validity */
function validityText(run, votes, validity) {
  const kind = validityKindOf(run);
  return kind === 'majority' || (kind === 'unanimous' && validity !== 'violated')
    ? t(`ending-inputs.${kind}`, { validity })
    : inputsText(run, votes);
}

/** How many peers have the most common chain. @param {Run} run @param {number} tick */
export function chainsText(run, tick) {
  const heads = headsAt(run, tick);
  return t('narration-chains', { ...heads, all: heads.same === heads.peers });
}

/** @param {Run} run @param {Network} network */
function networkEnding(run, { info, list, blocksOnly, reversals }) {
  const { ticks } = run.trace.header;
  const gossipEnd = Math.min(ticks, info.phase ?? ticks);
  const { cells, all } = heldAt(run, gossipEnd);
  const count = list.length;
  const gossip =
    !blocksOnly &&
    t('ending-network.gossip', {
      count,
      share: formatPercent(cells / Math.max(all, 1)),
      agreed: countItems(run, gossipEnd, 'convergence', 'held'),
    });
  if (!run.index.chain) {
    const vote = {
      method: libraryTitle(info.then) ?? info.then,
      agreed: countItems(run, ticks, 'agreement', 'held'),
      count,
    };
    return sentences(gossip, settling(run, ticks) && t('ending-network.vote', vote));
  }
  const { ledger } = run.index;
  const ifAny = (/** @type {string} */ id, amount = 0) => amount > 0 && t(id, { count: amount });
  return sentences(
    gossip,
    chainsText(run, ticks),
    count > 0 && t('ending-network.final', { final: confirmedAt(run, ticks), count }),
    ifAny('ending-network.reversed', reversals(ticks)),
    ifAny('ending-network.double-spend', run.report.measures.contradictions),
    ledger?.entries(ticks).some(({ unpaid }) => unpaid) &&
      t('ending-network.merchant', { count: ledger.lost(ticks) }),
  );
}
