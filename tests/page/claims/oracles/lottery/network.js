// The stage of a lottery with many miners: their tiles, their links, and the arrows of first copies.

import { areCounts, colourOf, fact, labels, take } from '../oracle.js';
import { claim, heldVersion, lotteryOf, newestWinners, placeOf } from './lottery.js';
import { PANELS_MAX } from './miners.js';
import { drawnBlocks, kindOf, kindsOf } from './tree.js';

/** @import { Point } from '../../../../../www/draw/pen.js' */
/** @import { Mark, Moment } from '../../observe.js' */
/** @import { Message, RunRecord } from '../../record.js' */
/** @import { Block } from './lottery.js' */

/** More miners are plain squares. */
const TILES_MAX = 300;
/** Of more links, only those of a highlighted miner are drawn. */
const LINKS_MAX = 1500;
const BODY = /^(plate\.|block-|behind\.|dot\.|cell\.|mark$|disc-faulty)/;

/** @type {typeof fact} */
const inNetwork = (name, check) =>
  fact(name, (moment, run, expect) => run.nodes.length > PANELS_MAX && check(moment, run, expect));

/** @param {RunRecord} run */
const hasSquares = (run) => run.nodes.length > TILES_MAX;

/**
 * The only payment of a run, once it has been made in two versions.
 * @type {(run: RunRecord, tick: number) => string | undefined}
 */
const contestedAt = (run, tick) =>
  run.settings.client === 'conflicting' && run.all('produce').length === 1
    ? run.upTo(tick, 'produce')[0]?.subject
    : undefined;

/** @type {(run: RunRecord, tick: number, block: Block) => string | undefined} */
const versionIn = (run, tick, block) => placeOf(block, contestedAt(run, tick) ?? '')?.version;

/** @type {(moment: Moment, point: Point) => number} -1 if no node is there */
const nodeAt = ({ nodes }, { x, y }) =>
  nodes.findIndex((at) => Math.hypot(at.x - x, at.y - y) < 0.1);

/**
 * The marks of each node. Squares of one style share a path, in which each has two corners.
 * @param {Moment} moment
 * @param {RunRecord} run
 * @returns {Mark[][]}
 */
function marksByNode(moment, run) {
  const { stage } = moment.pictures;
  if (!hasSquares(run))
    return moment.nodes.map((_, node) => take(stage, /./, ({ data }) => data.node === node));
  const marks = moment.nodes.map(() => []);
  const isPlain = (/** @type {Mark} */ { data }) => Object.keys(data).length === 0;
  for (const mark of take(stage, BODY, isPlain))
    for (let i = 0; i < mark.points.length; i += 2) {
      const [one, other] = mark.points.slice(i);
      marks[nodeAt(moment, { x: (one.x + other.x) / 2, y: (one.y + other.y) / 2 })]?.push(mark);
    }
  for (const mark of take(stage, /^disc-letter$/))
    marks[nodeAt(moment, { ...mark, y: mark.y - 4.2 })]?.push(mark);
  return marks;
}

/**
 * Whether a mark has the colour of a block: red for an attacker's, that of its contested version, or
 * else the one that the block has in the tree.
 * @type {(mark: Mark, block: Block, moment: Moment, run: RunRecord, drawn: ReturnType<typeof drawnBlocks>) => boolean}
 */
function hasColourOf(mark, block, { tick }, run, drawn) {
  if (block.height === 0) return colourOf(mark) === 'u';
  if (lotteryOf(run).isOfAttacker(block)) return colourOf(mark) === 'red';
  if (contestedAt(run, tick)) return colourOf(mark) === (versionIn(run, tick, block) ?? 'u');
  const inTree = drawn.find((one) => one.block === block)?.marks[0];
  return colourOf(mark) === ((inTree && colourOf(inTree)) ?? colourOf(mark));
}

const miners = [
  inNetwork(
    'a tile shows the block that its miner extends, and a disc its version',
    (moment, run, expect) => {
      const lottery = lotteryOf(run);
      const { tick } = moment;
      const payment = contestedAt(run, tick);
      const [marks, drawn] = [marksByNode(moment, run), drawnBlocks(moment, run)];
      const [mining, [longest]] = [lottery.mining(tick), lottery.longest(tick)];
      for (const node of run.nodes) {
        const body = marks[node].find(({ style }) => BODY.test(style));
        const texts = marks[node].flatMap(({ text }) => text ?? []);
        const isAttacker = run.followsStrategy(tick, node);
        const isMasked = marks[node].some(({ style }) => ['mask', 'disc-faulty'].includes(style));
        expect(isMasked, isAttacker, `the mask of ${node}`);
        if (hasSquares(run) && isAttacker) continue;
        if (!hasSquares(run)) expect(body.opacity < 1, run.isDown(tick, node), `the faded ${node}`);

        const tip = lottery.tip(tick, node);
        const version = versionIn(run, tick, tip);
        const isTile = mining.includes(node) && (!payment || version !== undefined);
        expect(/^(plate|block|behind)/.test(body.style), isTile, `whether ${node} is a tile`);
        if (!isTile) {
          const isBlank = !payment || isAttacker || run.isCrashed(tick, node);
          const held = isBlank ? undefined : heldVersion(run, tick, node, payment);
          expect(colourOf(body), held, `the version of ${node}`);
          for (const text of texts) expect(text, held?.toUpperCase(), `the letter of ${node}`);
          continue;
        }
        const isBehind =
          lottery.head(tick, node).height < longest.height && !lottery.isSecret(tick, tip);
        expect(body.style.startsWith('behind'), isBehind, `whether ${node} is pale`);
        if (!isBehind)
          expect(
            run
              .once(`kinds of ${tip.id} at ${tick}`, () => kindsOf(lottery, tick, tip))
              .includes(kindOf(body)),
            true,
            `${body.style} at ${node}`,
          );
        if (colourOf(body))
          expect(hasColourOf(body, tip, moment, run, drawn), true, `${body.style} at ${node}`);
        // A name such as 1a never stands without its version.
        const wanted = version ? [tip.name, version.toUpperCase()] : [tip.name];
        expect(texts, wanted.slice(wanted.length - texts.length), `the texts of ${node}`);
      }
    },
  ),

  inNetwork(
    'a block has the colour of its contested version, or of its lane',
    (moment, run, expect) => {
      const drawn = drawnBlocks(moment, run);
      const coloured = drawn.filter(({ block, marks }) => block.height > 0 && colourOf(marks[0]));
      for (const {
        block,
        marks: [front],
        y,
      } of coloured) {
        expect(hasColourOf(front, block, moment, run, drawn), true, block.name);
        if (contestedAt(run, moment.tick)) continue;
        // There are eight colours, which then repeat.
        const hasFewLanes = lotteryOf(run).blocks.every(
          (one, _, all) => all.filter(({ height }) => height === one.height).length <= 8,
        );
        for (const other of hasFewLanes ? coloured : [])
          expect(
            other.marks[0].style === front.style,
            other.y === y,
            `${block.name} and ${other.block.name}`,
          );
      }
    },
  ),

  inNetwork('a number stands at its miner', ({ pictures, nodes, selection }, _, expect) => {
    for (const { text, x, y } of take(pictures.stage, /^disc-name/)) {
      // The number of the selected miner is drawn even if there is no room for it.
      if (selection?.id === Number(text)) continue;
      const distances = nodes.map((point) => Math.hypot(point.x - x, point.y - y + 4));
      expect(distances[Number(text)] <= 1.5 * Math.min(...distances), true, `the number ${text}`);
    }
  }),

  inNetwork(
    'only the tile of the newest winner has a star',
    ({ pictures, tick, nodes }, run, expect) => {
      const newest = newestWinners(run, tick);
      const stars = take(pictures.stage, /./, ({ data }) => 'winner' in data).filter(
        ({ style }) => style === 'die-won.u',
      );
      expect(stars.length, Math.min(1, newest.length));
      for (const { x, y } of stars) {
        const distances = nodes.map((point) => Math.hypot(point.x - x, point.y - y));
        const isNear = (/** @type {number} */ node) =>
          distances[node] <= 1.5 * Math.min(...distances);
        expect(newest.some(isNear), true, `the star of ${newest}`);
      }
    },
  ),

  inNetwork(
    'the bar counts the versions that the correct miners hold',
    ({ pictures, tick }, run, expect) => {
      const segments = take(pictures.stage, /^(cell\.|bar-text|tally-)/, ({ data }) => data.tally);
      if (segments.length === 0) return;
      const versions = run.correct.map(
        (node) =>
          (!run.isCrashed(tick, node) && heldVersion(run, tick, node, contestedAt(run, tick))) ||
          'none',
      );
      const bars = segments.filter(({ text }) => !text);
      const counts = Object.fromEntries(
        bars.map((bar) => [colourOf(bar) ?? 'none', bar.data.count]),
      );
      expect(areCounts(counts, versions), true, JSON.stringify(counts));
      for (const { text, data } of segments.filter((one) => one.text && one.style === 'bar-text'))
        expect(text, `${data.tally.toUpperCase()} ×${data.count}`);
    },
  ),
  claim(
    'versions of the payment at {number} honest node[s|]',
    ({ run }, count) => count === run.correct.length,
  ),
];

/** @type {(message: Message) => string[]} the block or the payments that a message carries */
const subjectsOf = ({ kind, events: [{ subject, fields }] }) =>
  kind === 'response'
    ? fields.payments
    : ['block', 'item'].includes(kind)
      ? [`${kind === 'block' ? 'block ' : ''}${subject}`]
      : [];

/**
 * Whether a message brings something that its receiver has neither sent nor received earlier. It is
 * undefined if another copy is just as early.
 * @type {(run: RunRecord, message: Message) => boolean | undefined}
 */
export function isFirstCopy(run, message) {
  const ofReceiver = run.once(`messages of ${message.to}`, () =>
    run.messages.filter(
      ({ from, to, outcome }) =>
        from === message.to || (to === message.to && ['arrive', 'handle', 'cut'].includes(outcome)),
    ),
  );
  const earliest = subjectsOf(message).map((subject) => {
    const others = ofReceiver.filter((one) => one !== message && subjectsOf(one).includes(subject));
    return Math.min(
      ...others.map(({ from, departed, ended }) => (from === message.to ? departed : ended)),
    );
  });
  if (earliest.some((tick) => message.ended < tick)) return true;
  // The record does not say when a message would have arrived that is lost, or cut off by the end.
  const isUnknown = earliest.length > 0 && !['arrive', 'handle'].includes(message.outcome);
  return isUnknown || earliest.includes(message.ended) ? undefined : false;
}

const spoken = inNetwork(
  'a screen reader hears the version of a disc or tile',
  ({ passages, tick }, run, expect) => {
    const payment = contestedAt(run, tick);
    for (const { text, node } of passages.filter(({ view }) => payment && view === 'description'))
      if (
        run.nodes.includes(node) &&
        !run.followsStrategy(tick, node) &&
        !run.isCrashed(tick, node)
      )
        expect(text.includes(', holds '), Boolean(heldVersion(run, tick, node, payment)), text);
  },
);

const messages = [
  inNetwork(
    'an arrow is a first copy, and a selected miner has all its messages',
    (moment, run, expect) => {
      const { pictures, tick, selection, travelling, nodes } = moment;
      const arrows = take(pictures.stage, /^(filled )?ripple\./).filter(({ style }) =>
        style.startsWith('ripple'),
      );
      const dots = take(
        pictures.stage,
        /^(dot|speck)/,
        ({ data }) => !('node' in data || 'block' in data),
      );
      if (hasSquares(run)) return expect([arrows, dots], [[], []]);
      const drawn = drawnBlocks(moment, run);
      const flying = run.inFlight(tick);
      expect(
        travelling.filter((id) => !flying.includes(run.messages[id])),
        [],
        'not in flight',
      );
      for (const message of flying) {
        const { id, from, to, kind, value, events } = message;
        const isSelected = (selection?.kind === 'node' ? [from, to] : [id]).includes(selection?.id);
        const arrow = arrows.find(({ data }) => data.message === id);
        const isFirst = (run.edges !== null || isSelected) && isFirstCopy(run, message);
        expect(Boolean(arrow), isFirst ?? Boolean(arrow), `the arrow of message ${id}`);
        expect(travelling.includes(id), isSelected || Boolean(arrow), `message ${id}`);
        if (!arrow) continue;
        const block = lotteryOf(run).block(events[0].subject);
        if (kind === 'block')
          expect(hasColourOf(arrow, block, moment, run, drawn), true, `the colour of ${id}`);
        if (kind === 'item') expect(colourOf(arrow), value, `the colour of ${id}`);
        const [fromSender, fromReceiver] = [from, to].map((node) =>
          Math.hypot(nodes[node].x - arrow.points[0].x, nodes[node].y - arrow.points[0].y),
        );
        if (run.settings.graph !== 'torus')
          expect(fromSender < fromReceiver, true, `the start of ${id}`);
        const [start, end] = [arrow.points[0], arrow.points[arrow.points.length - 1]];
        expect(start.x !== end.x || start.y !== end.y, true, `the direction of ${id}`);
      }
      // A block and a request have no version.
      const colours = travelling.map((id) => run.messages[id].value ?? 'u');
      for (const dot of dots) expect(colours.includes(colourOf(dot)), true, dot.style);
      expect(
        dots.length > 0,
        travelling.length > arrows.length ||
          (selection?.kind === 'message' && travelling.includes(selection.id)),
        'the dots',
      );
    },
  ),

  inNetwork('the links that are not cut are drawn, or else counted', (moment, run, expect) => {
    const links = run.edges ?? [];
    const isCounted = moment.passages.some(
      ({ view, text }) => view === 'legend' && /\d connections/.test(text),
    );
    expect(isCounted, links.length > (hasSquares(run) ? 0 : LINKS_MAX), 'the caption');
    if (isCounted) return;
    const ends = moment.pictures.stage
      .filter(({ style }) => /^link(-faint|-closed|-one-way|-related)?$/.test(style))
      .flatMap(({ points }) => points.map((point) => nodeAt(moment, point)))
      // A link of a torus is interrupted at the borders.
      .filter((node) => node >= 0);
    const uncut = links.filter((link) => !run.areSeparated(moment.tick, ...link));
    expect(
      ends.flatMap((end, i) => (i % 2 ? `${ends[i - 1]},${end}` : [])).sort(),
      uncut.map(String).sort(),
    );
  }),
];

const legend = [
  ...labels('mines on this block', 'lacks the newest block', 'first copy to arrive'),
  claim('client', ({ run }) => run.clients > 0),
  claim('attacker', ({ run, tick }) => run.nodes.some((node) => run.isByzantine(tick, node))),
  claim('opposite borders are joined', ({ run }) => run.settings.graph === 'torus'),
  claim(
    '{number} nodes, one square each',
    ({ run }, count) => hasSquares(run) && count === run.nodes.length,
  ),
  claim(
    '[{number} connections: select a node to see its links|not drawn: {number} connections[, {number} message[s|]|]]',
    ({ run, tick }, many, hidden, messages) =>
      (many ?? hidden) === run.edges?.length &&
      (!messages || messages === run.inFlight(tick).length),
  ),
  // The oracle of the arrows checks which messages are drawn.
  claim(
    '[select a node to see its messages|only the selected node’s messages are drawn]',
    ({ run }) => run.edges === null,
  ),
];

export const oracles = [...miners, spoken, ...messages, ...legend];
