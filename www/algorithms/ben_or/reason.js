// Explains why a node in Ben-Or's algorithm holds its value, by describing the proposals that it
// counted and what it did as a result.

import { bisectLeft, range } from 'd3-array';
import { t } from '../../i18n/index.js';
import { readCell } from '../../trace/decode.js';
import { NO_PROPOSAL } from '../../trace/votes.js';
import { joinSentences } from '../../ui/events.js';
import { valueText } from '../../ui/values.js';
import { groupByValue, lastEvent, liesText } from '../../views/details/reason.js';

/** @import { Run } from '../../trace/run.js' */

/**
 * Explains why a node holds its value at a tick. If the node has decided, the text describes the
 * round of that decision. Otherwise it describes the last round in which the node adopted a value
 * or tossed a coin.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function explainValue(run, tick, node) {
  const { header, events, proposals } = run.trace;
  const decision = lastEvent(run, tick, node, ['decide']);
  const last = decision ?? lastEvent(run, tick, node, ['hold', 'toss']);
  const undecidedText = decision === undefined && t('reason-undecided');
  if (last === undefined || events.round[last] === 0)
    return joinSentences(
      t('reason-input', { value: valueText(header, header.inputs[node]) }),
      undecidedText,
    );
  const round = events.round[last];
  // The table `proposals` lists what each node has counted, and is sorted by node.
  const rows = range(bisectLeft(proposals.node, node), bisectLeft(proposals.node, node + 1)).filter(
    (row) => proposals.round[row] === round,
  );
  const ids = rows.flatMap((row) => readCell(proposals.message, row) ?? []);
  const votes = rows.map((row) => ({ value: proposals.value[row] }));
  const parts = groupByValue(votes).map(([value, { length: count }]) =>
    value === NO_PROPOSAL
      ? t('reason-proposals.empty', { count })
      : t('reason-proposals.value', { count, value: valueText(header, value) }),
  );
  const hasTossed = run.index.votes.coinToss(round, node) !== null;
  const result = decision !== undefined ? 'decides' : hasTossed ? 'tosses' : 'adopts';
  return joinSentences(
    t('reason-proposals', { round, proposals: parts.join('; ') }),
    t(`reason-proposals.${result}`, { value: valueText(header, events.value[last]) }),
    liesText(run, ids),
    undecidedText,
  );
}
