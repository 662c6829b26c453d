// The words around the block tree: what its lanes are, how far the merchant's payment is confirmed,
// who leads the race, and whose blocks count.

import { shop } from './figures.js';
import { textWidth } from '../../../draw/pen.js';
import { wrapText } from '../../../draw/text-layout.js';
import { formatShortPercent, t } from '../../../i18n/index.js';
import { minersOf } from '../miners.js';
import { nodeName } from '../../../ui/names.js';
import { paymentName } from '../names.js';
import { readersOf } from '../readers.js';
import { sum } from '../../../views/stage/scene.js';
import { tiesOf } from './tree.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Placed } from './layout.js' */
/** @import { Purchase } from './tree.js' */

/** The width of the buttons in the upper corner. */
const TOOLBAR = 176;

/**
 * @param {Pen} pen
 * @param {Placed} tree
 */
export function drawNotes(pen, tree) {
  const { purchase, grid } = tree;
  if (purchase) drawConfirmations(pen, tree, purchase);
  drawHeadings(pen, tree);
  const followers = followersText(tree);
  if (followers)
    pen.text(followers, grid.margin, (grid.y(0) + grid.y(-1)) / 2 + 4, 'remark-honest');
  else drawRace(pen, tree);
  if (purchase) drawMerchant(pen, tree, purchase);
  if (purchase && grid.hasLabels) drawDoubleSpend(pen, tree, purchase);
  if (grid.hasTally && tree.mined.length > 0) drawTally(pen, tree);
}

/**
 * The text in the upper corner of a small stage.
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {string} text
 * @param {string} style
 */
function drawCorner(pen, { scene, grid }, text, style, indent = 0) {
  const lines = wrapText(text, scene.layout.size.width - TOOLBAR - grid.margin - indent, 12);
  const top = Math.max(13, 25 - 7 * (lines.length - 1));
  lines.forEach((line, i) =>
    pen.text(line, grid.margin + indent, top + 13 * i, style, { size: 12 }),
  );
}

/**
 * A partition explains a fork, also when it is over.
 * @param {Placed} tree
 * @returns {string} empty if there was none
 */
function splitText({ scene: { index, names, now } }) {
  const last = index.faults.all.findLast(({ kind, tick }) => kind === 'partition' && tick <= now);
  const isSplit = index.faults.partitioned(now);
  const groups = index.faults.groups(isSplit || !last ? now : last.tick);
  if (groups.length === 1) return isSplit ? t('stage-cut') : '';
  if (groups.length > 2) return isSplit ? t('stage-partition') : '';
  const [part] = groups.toSorted((a, b) => a.length - b.length);
  const named = part.slice(0, 4).map((node) => nodeName(names, node));
  const nodes = [...named, ...(part.length > 4 ? ['…'] : [])].join(', ');
  const id = isSplit ? 'blocks-split' : 'blocks-split.over';
  return t(id, { nodes, count: part.length });
}

/**
 * @param {Pen} pen
 * @param {Placed} tree
 */
function drawHeadings(pen, tree) {
  const { grid, lanes, purchase, scene, teams } = tree;
  const split = splitText(tree);
  if (grid.isRoomy) {
    const y = grid.top - (readersOf(scene).ledger ? 88 : 34);
    const note = split || (lanes.secret > 0 && t('blocks-public.note'));
    if (lanes.secret > 0) pen.text(t('blocks-public'), grid.margin, y, 'lane-honest');
    if (note) pen.text(note, grid.margin, y + 20, split ? 'remark-attacker' : 'remark');
  } else if (!purchase && split) drawCorner(pen, tree, split, 'remark-attacker');
  else if (grid.hasLabels)
    pen.text(t('blocks-public'), grid.margin, grid.top - 2, 'remark-honest', { size: 12 });
  if (lanes.secret === 0) return;
  const isSecret = teams.some(({ tip, hides }) => hides && tip >= 0 && tree.isSecret(tip));
  const id = isSecret ? 'secret' : 'attacker';
  const y = grid.y(-lanes.secret) + grid.block.height / 2;
  if (grid.isRoomy) {
    pen.text(t(`blocks-${id}`), grid.margin, y + 30, 'lane-attacker');
    const waits = isSecret && purchase && scene.trace.header.settings.strategy === 'private';
    pen.text(t(waits ? 'blocks-secret.waits' : `blocks-${id}.note`), grid.margin, y + 50, 'remark');
  } else pen.text(t(`blocks-${id}`), grid.margin, y + 15, 'remark-attacker', { size: 12 });
}

/**
 * Between the lanes: how the secret chain compares with the public one.
 * @param {Pen} pen
 * @param {Placed} tree
 */
function drawRace(pen, { teams, chain, best, grid, scene }) {
  const [attacker, honest] = [true, false].map((hides) => teams.find((one) => one.hides === hides));
  if (!attacker?.next || !honest?.next || attacker.tip === best) return;
  const lead = chain.heightOf(attacker.tip) - chain.heightOf(best);
  const id = lead === 0 ? 'equal' : lead > 0 ? 'ahead' : 'behind';
  const text = t(`blocks-race.${id}`, { count: Math.abs(lead) });
  const size = grid.isRoomy ? 14 : 11;
  const x = Math.max(attacker.next.x, honest.next.x) - grid.block.width / 2;
  const left = Math.min(x, scene.layout.size.width - 4 - textWidth(text, size, 700));
  pen.text(text, left, (grid.y(0) + grid.y(-1)) / 2 + 4, 'remark-honest', { size });
}

/**
 * Says why honest miners extend the attacker's block although their own chain is as long.
 * @param {Placed} tree
 * @returns {string} empty if they do not, or if there is no space
 */
function followersText({ purchase, lanes, teams, chain, mined, grid, scene, isAttacker }) {
  if (purchase || lanes.secret === 0 || !grid.isRoomy) return '';
  const team = teams.find(
    ({ tip, nodes }) => tip >= 0 && isAttacker(chain.blocks[tip].miner) && !nodes.every(isAttacker),
  );
  if (!team) return '';
  const followers = team.nodes.filter((node) => !isAttacker(node));
  const rivals = mined.filter(({ height }) => height === chain.heightOf(team.tip));
  if (rivals.every(({ miner }) => isAttacker(miner))) return '';
  return t('blocks-followers', {
    count: followers.length,
    name: nodeName(scene.names, followers[0]),
  });
}

/**
 * The blocks that confirm a payment.
 * @param {Placed} tree
 * @param {Purchase} purchase
 */
function confirmationsOf({ blocks, chain, grid }, { block, end }) {
  if (block === null) return [];
  return [...blocks]
    .filter(([position]) => chain.within(block, position) && chain.within(position, end))
    .map(([position, { x, y }]) => ({
      count: chain.heightOf(position) - chain.heightOf(block) + 1,
      x,
      y: y - grid.block.height / 2 - grid.over / 2,
    }));
}

/**
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {Purchase} purchase
 */
function drawConfirmations(pen, tree, purchase) {
  const r = tree.grid.over * 0.4;
  if (r < 5) return;
  for (const { count, x, y } of confirmationsOf(tree, purchase)) {
    const ships = count === readersOf(tree.scene).ledger?.ship;
    const size = Math.min(13, r * (count > 99 ? 0.95 : 1.3));
    pen.group({ x, y, data: { confirmations: count } }, () => {
      pen.ellipse(0, 0, r).paint(ships ? 'pays-merchant' : 'confirmation');
      pen.text(String(count), 0, 0.36 * size, ships ? 'cell-text' : 'title-merchant', { size });
    });
  }
}

/**
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {Purchase} purchase
 */
function drawMerchant(pen, tree, purchase) {
  const { grid, scene } = tree;
  const { payment, shipped, unpaid, depth } = purchase.entry;
  const ship = readersOf(scene).ledger?.ship ?? 0;
  const id = unpaid ? 'lost' : shipped ? 'shipped' : 'waits';
  const isOnly = readersOf(scene).payments.list.length === 1;
  const name = isOnly ? '' : ` (${paymentName(payment)})`;
  const title = t(`blocks-merchant-${id}`) + name;
  // A merchant that catches up may get more confirmations at once than it needs.
  const atShipment = shipped && tree.chain.depthIn(payment.id, shipped.head)?.depth;
  const note = t(`blocks-merchant-${id}.note`, { depth, ship: atShipment ?? ship });
  const style = unpaid ? 'remark-attacker' : 'remark-merchant';
  if (!grid.isRoomy) {
    pen.group({ x: grid.margin + 13, y: 32, scale: 0.48 }, () => shop(pen));
    drawCorner(pen, tree, unpaid ? title : `${title} ${note}`, style, 32);
    return;
  }
  const last = confirmationsOf(tree, purchase).findLast(({ count }) => count <= ship);
  const [x, y] = [last?.x ?? grid.margin + grid.pitch * 1.4, grid.top - 6];
  if (last)
    pen
      .move(x, y)
      .line(x, last.y - grid.over * 0.4)
      .paint('confirmation');
  pen.group({ x, y, data: { merchant: id } }, () => shop(pen));
  const width = Math.max(textWidth(title, 15, 700), textWidth(note, 13));
  const left = x + 36 + width < scene.layout.size.width ? x + 36 : Math.max(4, x - 30 - width);
  pen.text(title, left, y - 28, style, { size: 15 });
  pen.text(note, left, y - 9, 'remark');
}

/**
 * Joins the two blocks that spend the same coin.
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {Purchase} payment
 */
function drawDoubleSpend(pen, { blocks, chain, grid, teams }, { entry, block, value }) {
  const rival = chain
    .placements(entry.payment.id)
    .find((one) => one.value !== value && blocks.has(one.block));
  if (!rival) return;
  const [from, to] = [block, rival.block].map((position) => blocks.get(position ?? NaN));
  if (!from || !to || from.y > grid.y(0) || to.y < grid.y(-1) || grid.y(-1) <= grid.y(0)) return;
  const half = grid.block.height / 2 + 3;
  pen
    .move(from.x, from.y + half)
    .line(to.x, to.y - half)
    .paint('route-strong');
  // The label avoids the link from the second block's branch to the upper row. It stands behind
  // a link that begins at that block, and before one that begins later.
  const branch = [...blocks].filter(([other]) => chain.within(rival.block, other));
  const rise = branch.findIndex(([, at]) => at.y < to.y);
  const edge = grid.block.width / 2;
  const start = Math.max(from.x, to.x, rise === 1 ? branch[1][1].x - edge : 0);
  const last = Math.max(...teams.map(({ next }) => next?.x ?? 0)) - edge;
  const [x, y] = [start + 6, (grid.y(0) + grid.y(-1)) / 2];
  const free = (rise > 1 ? branch[rise][1].x - edge : last) - x;
  if (!grid.isRoomy || textWidth(t('blocks-twice'), 14, 700) > free - 24) {
    const lines = wrapText(t('blocks-twice'), free - 24, 11);
    if (lines.length > 2) return;
    lines.forEach((line, i) =>
      pen.text(line, x, y + 4 + 13 * (i - (lines.length - 1) / 2), 'remark-honest', { size: 11 }),
    );
    return;
  }
  pen.text(t('blocks-twice'), x, y - 4, 'remark-honest');
  if (textWidth(t('blocks-twice.note'), 13) <= free)
    pen.text(t('blocks-twice.note'), x, y + 14, 'remark');
}

/**
 * A selfish miner that is ahead will replace the public blocks since the fork.
 * @param {Placed} tree
 * @returns {string} empty if there are no such blocks
 */
function secretLeadText({ scene, teams, chain, mined, best, isAttacker }) {
  const tip = teams.find(({ hides }) => hides)?.tip ?? best;
  const all = chain.heightOf(best);
  const isSelfish = scene.trace.header.settings.strategy === 'selfish';
  if (!isSelfish || chain.heightOf(tip) <= all || chain.within(best, tip)) return '';
  const own = mined.filter(
    ({ position, height, miner }) =>
      height <= all && isAttacker(miner) && chain.within(position, tip),
  );
  return t('blocks-lost.secret', { count: own.length, all });
}

/**
 * How many blocks the attacker has found, how many of them count, and how many are stale.
 * @param {Pen} pen
 * @param {Placed} tree
 */
function drawTally(pen, tree) {
  const { scene, grid, chain, mined, best, isStale } = tree;
  const isAttacker = scene.index.faults.everFaulty;
  const main = mined.filter(({ position }) => chain.within(position, best));
  const stale = mined.filter(({ position }) => !chain.within(position, best) && isStale(position));
  const { ids, share } = minersOf(scene.run);
  const power = sum(ids.filter(isAttacker).map((node) => share(scene.now, node)));
  const [size, step] = grid.isRoomy ? [14, 20] : [11, 14];
  const y = scene.layout.size.height - (grid.isRoomy ? 16 : 6);
  const [kept, lost] = [main, stale].map(
    (all) => all.filter(({ miner }) => isAttacker(miner)).length,
  );
  const count = mined.filter(({ miner }) => isAttacker(miner)).length;
  const found = { id: 'found', count, all: mined.length };
  drawShares(
    pen,
    tree,
    [found, { id: 'attacker', count: kept, all: main.length }],
    power,
    y - step,
  );
  const [own, others] = [
    lost / Math.max(1, found.count),
    (stale.length - lost) / Math.max(1, found.all - found.count),
  ];
  const shares = { own: formatShortPercent(own), others: formatShortPercent(others) };
  const effect = own < others ? 'gain' : own > others ? 'loss' : null;
  const ties = tiesOf(chain, tree);
  const result = secretLeadText(tree) || (effect && t(`blocks-lost.${effect}`));
  const text = [
    grid.isRoomy && ties.all > 0 && t('blocks-lost.ties', ties),
    t('blocks-lost.attacker', shares),
    grid.isRoomy && scene.now >= scene.trace.header.ticks && result,
  ]
    .filter(Boolean)
    .join(' ');
  const fitting = (size * (scene.layout.size.width - grid.margin)) / textWidth(text, size, 700);
  pen.text(text, grid.margin, y, 'remark-honest', { size: Math.min(size, fitting) });
}

/**
 * The attacker's share of the blocks that were found differs from its power only by luck. Its share
 * of the chain differs from that because blocks became stale.
 * @param {Pen} pen
 * @param {Placed} tree
 * @param {{id: string, count: number, all: number}[]} rows
 * @param {number} power
 * @param {number} bottom
 */
function drawShares(pen, { grid: { margin, isRoomy }, scene }, rows, power, bottom) {
  const whole = scene.layout.size.width - 2 * margin;
  const [pitch, top] = isRoomy ? [42, bottom - 66] : [14, bottom - 14];
  rows.forEach(({ id, count, all }, i) => {
    const [share, y] = [count / Math.max(1, all), top + i * pitch];
    const text = t(`blocks-tally.${id}`, { count, all, share: formatShortPercent(share) });
    pen.text(text, margin, y, 'remark', { size: isRoomy ? 14 : 11 });
    if (isRoomy)
      pen.rect(margin, y + 7, whole * share, 14).paint(i === 0 ? 'plate.u' : 'pays-attacker');
  });
  if (!isRoomy) return;
  const x = margin + whole * power;
  for (const y of [top, top + pitch]) pen.move(x, y + 4).line(x, y + 24);
  pen.paint('decision');
  const text = t('blocks-power', { share: formatShortPercent(power) });
  pen.text(text, Math.min(x, whole - textWidth(text, 11, 700) / 2), top - 18, 'count-strong');
}
