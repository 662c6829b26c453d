// Computes the contents of a lieutenant's table of reports, which has a row for each sender. The
// values and their majorities are recorded by the core; see
// crate/algorithms/src/generals/trace_tables.rs.
//
// In OM(1), each row has a single cell, which counts as one vote. For m ≥ 2, each column is a
// branch of the tree of reports: the cell in row k and column j means "k says that j says that the
// commander gave this order".

import { range } from 'd3-array';
import { t } from '../../../i18n/index.js';
import { memoize, memoizeWeak } from '../../../trace/memoize.js';
import { isByzantine } from '../../../views/stage/scene.js';
import { COMMANDER, falsehoodText, usesFlatMajority } from '../orders.js';
import { orderName } from '../signatures.js';
import { isChoosable } from '../stage/targets.js';
import { tallyArguments } from '../votes.js';

/** @import { Run } from '../../../trace/run.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/**
 * @typedef {object} Cell
 * @property {number} from the sender, who names its row
 * @property {number} branch the general who names its column
 * @property {number} tick when its value is known; Infinity if it never is
 * @property {string} value `a`, `r`, or `lost` for a message that did not arrive in time
 * @property {boolean} isMajority true if it stands for a whole sub-branch, as happens from OM(3) on
 * @property {number | null} message the message that it shows, if there is one
 * @property {boolean} isFalse true if that message is marked as false
 * @property {boolean} isChoosable true if a traitor has sent that message, so the user can flip it
 */

/** @type {(run: Run) => (node: number) => { senders: number[], rows: Cell[][] }} */
const tables = memoizeWeak((run) =>
  memoize((node) => {
    const { header, reports } = run.trace;
    const m = Number(header.settings.m);
    const senders = range(header.n).filter((id) => id !== node);
    const recorded = range(reports.length).filter((row) => reports.node[row] === node);
    /** @type {(from: number, branch: number) => Cell} */
    function cell(from, branch) {
      const row =
        recorded.find((one) => reports.from[one] === from && reports.branch[one] === branch) ?? -1;
      const isMajority = m > 2 && from !== branch;
      const isMissing = reports.missing[row] === 1;
      const message = isMajority || isMissing || row < 0 ? null : reports.message[row];
      return {
        from,
        branch,
        tick: reports.tick[row] ?? Infinity,
        value: isMissing ? 'lost' : header.values[reports.value[row]],
        isMajority,
        message,
        isFalse: message !== null && run.index.carriesFalseValue(message),
        isChoosable: message !== null && isChoosable(run, message),
      };
    }
    const branchesOf = (/** @type {number} */ from) =>
      from === COMMANDER || m === 1 ? [from] : senders.slice(1);
    return { senders, rows: senders.map((from) => branchesOf(from).map((j) => cell(from, j))) };
  }),
);

/**
 * Returns the table of all reports that the followed lieutenant receives during the run. For m ≥ 3,
 * each cell is the majority of a sub-branch. `rule=flat` does not compute these majorities, so the
 * table then has no rows.
 * @param {Scene} scene
 */
export function tableOf(scene) {
  const node = Number(scene.followedNode);
  const m = Number(scene.trace.header.settings.m);
  const isFlat = usesFlatMajority(scene);
  const { senders, rows } = tables(scene.run)(node);
  return {
    node,
    m,
    isFlat,
    hasVotes: m > 1 && !isFlat,
    senders,
    rows: isFlat && m > 2 ? [] : rows,
  };
}

/**
 * Says what is wrong with a message, such as "Should have been attack". Returns false if the
 * message is correct.
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number} id
 */
export function correctionText(run, id) {
  const { header, messages } = run.trace;
  if (!run.index.isLie(id)) return falsehoodText(run, id);
  return t('follow-lie', { held: orderName(header.values[messages.held[id]]) });
}

/**
 * Returns the two lines of text below the table. `counts` gives the numbers of votes, and
 * `conclusions` says what follows from them. Each is a list of alternative wordings, from longest
 * to shortest. `value` is the decision, if there is one.
 * @param {Scene} scene
 * @param {number} node
 */
export function resultOf(scene, node) {
  const { trace, index, now } = scene;
  const { a, r, isTie } = tallyArguments(scene, now, node);
  const decision = trace.header.values[index.decision(now, node) ?? -1];
  const isCounted = decision !== undefined || (usesFlatMajority(scene) && a + r > 0);
  const counts = isCounted ? [t('follow-count', { a, r }), t('follow-count.short', { a, r })] : [];
  if (isByzantine(scene, node))
    return { counts, conclusions: [t('worlds-no-rule'), t('generals-details-role.faulty')] };
  if (!decision) return { counts, conclusions: [t('follow-waiting')] };
  const conclusion = `${t('inbox-so')} ${t(`inbox-so.${decision}`)}`;
  const tie = isTie ? [`${t('inbox-so.tie')} ${conclusion}`] : [];
  return { counts, conclusions: [...tie, conclusion], value: decision };
}
