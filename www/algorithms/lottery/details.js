// The lottery's details and event descriptions. They are based on gossip's, and add the merchant
// and the names of blocks.

import { t } from '../../i18n/index.js';
import { messageKind } from '../../trace/fields.js';
import { fact } from '../../views/details/parts.js';
import { messageDetails, nodeDetails } from '../gossip/details.js';
import * as gossip from '../gossip/events.js';
import { chainOf } from './chain.js';
import { ledgerOf } from './ledger.js';
import { explainChain } from './reason.js';

/** @import { AlgorithmUi } from '../../store/algorithm-ui.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * The event kinds and message types that are about a block rather than a payment.
 */
const ABOUT_BLOCK = ['win', 'mine', 'head', 'reorganise', 'block', 'block_request'];

/**
 * Returns the display name for a block id, such as 5a, or an empty string if there is no such
 * block.
 * @param {Run} run
 * @param {number} id
 */
export function blockName(run, id) {
  const { positionOf, nameOf } = chainOf(run);
  const position = positionOf(id);
  return position === null ? '' : nameOf(position);
}

/**
 * @param {Run} run
 * @param {number | null} [id]
 */
function blockText(run, id) {
  const name = blockName(run, id ?? -1);
  return t(name ? 'event-block' : 'event-block.unknown', { name });
}

/**
 * The label "merchant" if the node is the run's merchant; otherwise false.
 * @param {Run} run
 * @param {number} node
 */
export const merchantLabel = (run, node) => ledgerOf(run)?.merchant === node && t('stage-merchant');

/** @type {AlgorithmUi['details']} */
export const details = {
  node: (context, node) =>
    nodeDetails(context, node, explainChain, merchantLabel(context.run, node)),
  message(context, id) {
    const { run } = context;
    const type = messageKind(run.trace, id);
    const block = ABOUT_BLOCK.includes(type)
      ? fact(t(`details-content.${type}`), blockText(run, run.trace.messages.about[id]))
      : undefined;
    // Hide the message's raw fields, because they identify a block by its internal id, such as 3_1,
    // whereas the stage names it by its height, such as 5a.
    return { ...messageDetails(context, id, block), hidesFields: true };
  },
};

/** @type {NonNullable<AlgorithmUi['eventWording']>} */
export function event(run, event) {
  const { id, kind, message } = event;
  const about =
    kind === 'win' ? chainOf(run).blocks.find(({ winEvent }) => winEvent === id)?.id : event.about;
  const wording = gossip.event(run, event);
  const isBlock = ABOUT_BLOCK.includes(message === null ? kind : messageKind(run.trace, message));
  return isBlock
    ? { ...wording, args: { ...wording.args, block: blockText(run, about) } }
    : wording;
}
