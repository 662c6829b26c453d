// Chooses the few blocks that the "Blocks" view and its figure show, and fetches their hashes.

import { max, range, sort } from 'd3-array';
import { t } from '../../../i18n/index.js';
import { CORE_LIMITS } from '../../../scenario/text.js';
import { nodePhrase, timeText } from '../../../ui/names.js';
import { chainOf } from '../chain.js';
import { minersOf } from '../miners.js';

/** @import { Run } from '../../../trace/run.js' */
/** @import { Block } from '../chain.js' */

/** The core computes no hashes above this height. */
export const HASHED_HEIGHT_MAX = CORE_LIMITS.hashed_height;
/** How many consecutive heights are shown, and how many blocks of each. */
const SHOWN_HEIGHTS = 3;
const BLOCKS_PER_HEIGHT_MAX = 2;

/**
 * Chooses the blocks to show around the selected block. If there are too many at one height, the
 * selected block's own chain has priority, followed by the blocks that branch off from it.
 * @param {Run} run
 * @param {number} now
 * @param {string} [around] the name of the selected block, such as 3a. If no such block exists at
 *   the tick `now`, the newest one is selected
 * @returns {{ mined: Block[], levels: Block[][], note: string }} `mined` lists all blocks so far,
 *   and `levels` lists the ones to show at each height. If blocks are missing, `note` says why
 */
export function selectExcerpt(run, now, around) {
  const { blocks, countMinedUntil, nameOf, isAncestorOrSelf } = chainOf(run);
  const mined = blocks.slice(0, countMinedUntil(now));
  const selected = mined.find(({ position }) => nameOf(position) === around) ?? mined.at(-1);
  if (!selected) return { mined, levels: [], note: t('hashes-none') };
  /** @param {number} position */
  const isOffChain = (position) =>
    !isAncestorOrSelf(position, selected.position) &&
    !isAncestorOrSelf(selected.position, position);
  /** @param {number} height */
  function levelAt(height) {
    const nearestFirst = sort(
      mined.filter((block) => block.height === height),
      ({ position }) => isOffChain(position),
      ({ parent }) => isOffChain(parent),
    );
    return sort(nearestFirst.slice(0, BLOCKS_PER_HEIGHT_MAX), ({ position }) => nameOf(position));
  }
  const top = Number(max(mined, ({ height }) => height));
  const last = Math.min(top, Math.max(selected.height + 1, SHOWN_HEIGHTS));
  const heights = range(
    Math.max(1, last - SHOWN_HEIGHTS + 1),
    Math.min(last, HASHED_HEIGHT_MAX) + 1,
  );
  const note = last > HASHED_HEIGHT_MAX ? t('hashes-limit', { max: HASHED_HEIGHT_MAX }) : '';
  return { mined, levels: heights.map(levelAt), note };
}

/**
 * Returns the labels for a block's card. They can be shown before the block's hash is known.
 * @param {Run} run
 * @param {number} now
 * @param {Block} block
 */
export function blockLabels(run, now, { position, parent, height, miner, tick }) {
  const { nameOf } = chainOf(run);
  const isSecret = minersOf(run).isSecret(now, position);
  return {
    isSecret,
    title: t('hashes-block', { name: nameOf(position), isSecret }),
    origin: t('hashes-origin', {
      height,
      miner: nodePhrase(run.trace.header, miner),
      time: timeText(tick),
    }),
    parent: t('hashes-parent', { name: nameOf(parent), height }),
  };
}

/**
 * Requests the hashes of some blocks. The core must first mine their ancestors, and mines only a
 * few blocks per request. Repeat the call until the answer's state is `done`.
 * @param {import('../../../store/commands/index.js').Commands} commands
 * @param {Block[]} blocks
 */
export const requestHashes = (commands, blocks) =>
  commands.queryOnce({ block_hashes: { ids: blocks.map(({ id }) => id) } });

/**
 * Shortens a hash to its first ten digits, which are enough to distinguish it from the others.
 * @param {string} hash
 */
export const shortHash = (hash) => `${hash.slice(0, 10)}…`;
