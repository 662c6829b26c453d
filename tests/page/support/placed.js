// Finds the boxes of a picture's texts, nodes and figures, so that a test can find overlaps. It
// estimates the widths of texts as the page does for its layouts.

import assert from 'node:assert/strict';
import { estimateTextWidth } from '../../../www/draw/pen.js';
import { pointBetween } from '../../../www/draw/points.js';
import { resolveStyle } from '../../../www/draw/styles.js';
import { boxAround, boxCenter, overlaps } from '../../../www/draw/text-layout.js';

/** @import { Picture } from '../../../www/ui/picture.js' */
/** @import { Box, Pen, Point } from '../../../www/draw/pen.js' */

/**
 * @typedef {'name' | 'label' | 'text' | 'letter' | 'peer' | 'messenger' | 'camp' | 'flag' | 'tag'
 *   | 'horse' | 'arrow' | 'head' | 'face' | 'banner' | 'entry'} Kind
 */
/** @typedef {Box & { kind: Kind, what: string, style?: string, owner?: string }} Part */

/** Estimated widths are a little too wide, and lines may stand close. */
const [WIDE, HIGH] = [0.95, 0.8];
/** Texts of these styles are parts of a figure. */
const INSIDE = ['flag-text', 'disc-letter', 'bar-text', 'disc-count', 'inbox-text'];
/**
 * Every other text is a `text`.
 * @type {Record<string, Kind>}
 */
const KINDS = {
  name: 'name',
  'name-traitor': 'name',
  'disc-name': 'name',
  'disc-name-large': 'name',
  label: 'label',
  'label-lie': 'label',
  'disc-letter': 'letter',
  'disc-count': 'letter',
};
/** @type {Kind[]} */
const TEXTS = ['name', 'label', 'text', 'letter'];
/** @typedef {Partial<Record<Kind, Kind[]>>} Clashes what each kind may not cover */
/**
 * In the middle of a run, messengers and their labels pass by counts and captions.
 * @type {Clashes}
 */
const IN_PASSING = {
  name: ['name', 'label', 'text', 'peer', 'messenger', 'face'],
  label: ['label', 'camp', 'peer'],
  text: ['text'],
  flag: ['flag', 'letter'],
};
/**
 * The stricter rules for the start and the end of a run, where the picture stays for long.
 * @type {Clashes}
 */
export const AT_REST = {
  name: [...TEXTS, 'peer', 'camp', 'head', 'face'],
  label: ['label', 'text', 'letter', 'camp', 'peer'],
  text: ['text', 'letter', 'camp', 'head'],
  letter: ['letter'],
  flag: ['flag', 'letter'],
  tag: [...TEXTS, 'tag', 'camp', 'head'],
  horse: [...TEXTS, 'tag', 'camp', 'head'],
  banner: [...TEXTS, 'tag', 'banner', 'entry'],
  entry: [...TEXTS, 'entry', 'camp'],
};
/** The style of the parts that are a block, a miner or the stall, and the boxes of the last two. */
const LOTTERY_THING = 'lottery';
const MINER = { x: -23, y: -104, width: 46, height: 104, style: LOTTERY_THING };
const STALL = { x: -47, y: -91, width: 94, height: 91, style: LOTTERY_THING };
/** The flag of a message between peers. */
const FLAG = { x: 0, y: 0, width: 28, height: 18 };
/** The tents of a camp: the tall one in the middle, and the row of all three. */
const TENTS = [
  { x: -25, y: -44, width: 50, height: 50 },
  { x: -50, y: -28, width: 100, height: 34 },
];
/** The flag or the mask above them. */
const BANNER = { x: -30, y: -82, width: 62, height: 38 };
/** A general in front of them, with the crown. */
const GENERAL = { x: -22, y: -108, width: 44, height: 108 };
/** The head of a voter, with its hair. */
const FACE = { x: -11, y: -101, width: 22, height: 24 };

/** @param {Point[]} points */
function boundsOf(points) {
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const x = Math.min(...xs);
  const y = Math.min(...ys);
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/**
 * The methods of a pen that find the tags, tallies, vectors and arrows of the generals.
 * @param {(kind: Kind, what: string, box: Box) => void} add
 * @param {() => boolean} isArrow whether the pen is drawing an arrow between two generals
 * @param {() => boolean} isEntry whether it is drawing an entry of a vector
 */
function figureFinder(add, isArrow, isEntry) {
  /** @type {Point[]} */
  let path = [];
  /** @type {(x: number, y: number) => void} */
  const visit = (x, y) => void path.push({ x, y });
  return {
    move: visit,
    line: visit,
    /** @type {(bendX: number, bendY: number, x: number, y: number) => void} */
    bend(bendX, bendY, x, y) {
      const from = path[path.length - 1];
      const bend = { x: bendX, y: bendY };
      for (let u = 0; u <= 1; u += 1 / 64)
        path.push(pointBetween(pointBetween(from, bend, u), pointBetween(bend, { x, y }, u), u));
    },
    /** @param {string} style */
    paint(style) {
      if (style.startsWith('tag.')) add('tag', 'a tag', boundsOf(path));
      else if (isEntry()) add('entry', 'an entry of a vector', boundsOf(path));
      else if (isArrow() && path.length <= 4) add('head', 'the tip of an arrow', boundsOf(path));
      else if (isArrow()) for (const at of path) add('arrow', 'an arrow', boxAround(at, 0.5));
      path = [];
    },
  };
}

/**
 * @param {Picture} picture
 * @returns {Part[]} in px of the picture
 */
function partsOf(picture) {
  /** @type {Part[]} */
  const parts = [];
  let now = { x: 0, y: 0, scale: 1 };
  let radius = 0;
  /** The block, miner or message of a lottery to which what follows belongs. */
  let owner = '';
  /** Whether what follows is a message between peers. */
  let flies = false;
  let isArrow = false;
  let isCarried = false;
  let isEntry = false;
  let isCamp = false;
  /** Whether what follows is the word for a general's decision. */
  /**
   * The rectangle of a message that shows its kind.
   * @type {Box | null}
   */
  let label = null;
  /**
   * @param {Kind} kind
   * @param {string} what
   * @param {Box & { style?: string }} box
   */
  const add = (kind, what, box) =>
    parts.push({
      style: box.style,
      kind,
      what,
      owner,
      x: now.x + box.x * now.scale,
      y: now.y + box.y * now.scale,
      width: box.width * now.scale,
      height: box.height * now.scale,
    });
  const figures = figureFinder(
    add,
    () => isArrow,
    () => isEntry,
  );
  /** @type {{ [Key in keyof Pen]?: (...args: Parameters<Pen[Key]>) => void }} */
  const own = {
    ...figures,
    text(text, x, y, name, ink) {
      if (name === 'flag-text' && flies) add('flag', `the flag ${text}`, label ?? FLAG);
      // What a rider carries is part of him, like the letter on a flag.
      if (name.startsWith('letter-') && isCarried) return;
      // The name of a value makes the flag of a camp longer than `BANNER`.
      const isBanner = isCamp && name === 'flag-text' && text.length > 1;
      if (INSIDE.includes(name.split('.')[0]) && KINDS[name] !== 'letter' && !isBanner) return;
      const style = resolveStyle(name);
      const size = ink?.size ?? style.size ?? 12;
      const width = WIDE * estimateTextWidth(text, size, style.weight);
      const left = { start: 0, middle: width / 2, end: width }[style.anchor ?? 'start'];
      add(isBanner ? 'banner' : (KINDS[name] ?? 'text'), text, {
        style: name,
        x: x - left,
        y: y - HIGH * size,
        width,
        height: HIGH * size,
      });
    },
    rect(x, y, width, height) {
      // The first rectangle of a block is its front.
      if (owner.startsWith('block') && !label)
        add('peer', owner, { x, y, width, height, style: LOTTERY_THING });
      label = { x, y, width, height };
      figures.move(x, y);
      figures.line(x + width, y + height);
    },
    ellipse(_x, _y, rx) {
      radius ||= rx;
    },
    group({ x = 0, y = 0, scale = 1, opacity = 1, data }, body) {
      const [before, flew, outer] = [now, flies, radius];
      const outerOwner = owner;
      if (data?.block !== undefined) owner = `block ${data.block}`;
      if (data?.miner !== undefined) owner = `miner ${data.miner}`;
      if (data?.message !== undefined) owner = 'a message';
      flies ||= data?.message !== undefined;
      now = { x: now.x + x * now.scale, y: now.y + y * now.scale, scale: now.scale * scale };
      [radius, label] = [0, null];
      isEntry = data?.entry !== undefined;
      if (data) isCarried = 'rider' in data || 'message' in data;
      if (['general', 'commander'].includes(String(data?.person)))
        add('camp', 'a general', GENERAL);
      // Such a word may stand on a faded arrow.
      if (data?.arrow) isArrow = opacity === 1;
      body(pen);
      if (data?.arrow) isArrow = false;
      isEntry = false;
      if (data) isCarried = false;
      if (data?.node !== undefined && scale === 1) {
        add('peer', `peer ${data.node}`, {
          x: -radius,
          y: -radius,
          width: 2 * radius,
          height: 2 * radius,
        });
      }
      if (data?.person === 'miner') add('peer', owner, MINER);
      if (data?.stall !== undefined) add('peer', 'the stall', STALL);
      [now, flies, owner] = [before, flew, outerOwner];
      // A mark around a disc does not make the disc larger.
      if (data?.node === undefined) radius = outer;
    },
    cached(key, box, body) {
      if (key.startsWith('rider')) add('messenger', 'a messenger', box);
      // An envelope that is drawn before the nodes covers no name. Its box has room for an arrowhead.
      if (key.startsWith('envelope') && parts.some(({ kind }) => kind === 'peer'))
        add('messenger', 'a messenger', boxAround(boxCenter(box), box.width / 4.5));
      if (key.includes(',voter,')) add('face', 'a face', FACE);
      if (key.includes('rider-home')) add('horse', 'a returning horse', box);
      if (key.startsWith('camp'))
        for (const part of [...TENTS, BANNER]) add('camp', 'a camp', part);
      const flew = flies;
      [flies, isCamp] = [false, key.startsWith('camp')];
      body(pen);
      [flies, isCamp] = [flew, false];
    },
  };
  /** @type {Pen} */
  const pen = new Proxy(/** @type {any} */ (own), {
    get:
      (target, key) =>
      (/** @type {unknown[]} */ ...args) => {
        target[key]?.(...args);
        return pen;
      },
  });
  picture.draw(pen);
  assert.ok(parts.length > 0, 'the picture has no texts and no figures');
  return parts;
}

/**
 * The names that stand nearer to another peer than to their own, after which they are drawn.
 * @param {Part[]} parts
 */
function straysOf(parts) {
  const peers = parts.filter(({ kind }) => kind === 'peer');
  return parts.filter((name, position) => {
    const own = parts[position - 1];
    if (!name.style?.startsWith('disc-name') || own?.kind !== 'peer') return false;
    const far = (/** @type {Part} */ { x, y, width, height }) => {
      const aside = Math.abs(x + width / 2 - name.x - name.width / 2) - name.width / 2;
      return Math.hypot(Math.max(0, aside), y + height / 2 - name.y - name.height / 2);
    };
    return peers.some((peer) => peer !== own && far(peer) <= far(own));
  });
}

/**
 * What covers a block, a miner or the stall of a lottery, or sticks out of its own block. The number
 * of a confirmation sits on the corner of a block.
 * @param {Part[]} parts
 * @param {import('../../../www/draw/pen.js').Size} size
 */
function coveredInLottery(parts, { width, height }) {
  const things = parts.filter(({ style }) => style === LOTTERY_THING);
  const texts = parts.filter(({ kind, style }) => kind === 'text' && style !== 'title-merchant');
  /** @type {(inner: Box, outer: Box) => boolean} */
  const isInside = (inner, outer) =>
    inner.x >= outer.x - 1 &&
    inner.y >= outer.y - 1 &&
    inner.x + inner.width <= outer.x + outer.width + 1 &&
    inner.y + inner.height <= outer.y + outer.height + 1;
  return things.flatMap((thing) => [
    ...(isInside(thing, { x: 0, y: 0, width, height }) ? [] : [`“${thing.what}” is clipped`]),
    ...[...things, ...texts]
      .filter((other) => other !== thing && other.owner !== 'a message' && overlaps(thing, other))
      .filter((other) => other.owner !== thing.what || !isInside(other, thing))
      .map(({ what }) => `“${what}” and “${thing.what}”`),
  ]);
}

/**
 * @param {Picture} picture
 * @param {Clashes} [clashes]
 * @returns {string[]} the texts that lie on each other or beyond the picture, the names that
 *   something covers, and those that seem to belong to another peer
 */
export function troublesOf(picture, clashes = IN_PASSING) {
  const { width, height } = picture.size;
  const parts = partsOf(picture);
  const clipped = parts
    .filter(
      ({ kind, x, y, ...box }) =>
        [...TEXTS, 'tag', 'banner', 'entry'].includes(kind) &&
        (x < -1 || y < -1 || x + box.width > width + 1 || y + box.height > height + 1),
    )
    .map(({ what }) => `“${what}” is clipped`);
  const covered = parts.flatMap((one, position) =>
    parts
      .filter(
        (other, at) =>
          clashes[one.kind]?.includes(other.kind) &&
          !(one.kind === 'tag' && at === position + 1) && // Its own text.
          !(one.style?.startsWith('disc-name') && at === position - 1) && // It sits on its own node.
          overlaps(one, other) &&
          (other.kind !== one.kind || at > position),
      )
      .map(({ what }) => `“${one.what}” and “${what}”`),
  );
  const strays = straysOf(parts).map(({ what }) => `“${what}” is at another peer`);
  return [
    ...new Set([...clipped, ...covered, ...strays, ...coveredInLottery(parts, picture.size)]),
  ];
}

/**
 * Measures a picture. The background does not count.
 * @param {Picture} picture
 * @returns {{ span: number, smallTexts: string[] }} the larger share of the width and of the height
 *   that it spans, and its texts below 12 px
 */
export function measure({ size, draw }) {
  const xs = [Infinity, -Infinity];
  const ys = [Infinity, -Infinity];
  const smallTexts = new Set();
  let now = { x: 0, y: 0, scale: 1 };
  /** @type {[number, number][]} */
  let path = [];
  /** @param {[number, number][]} points */
  const add = (...points) => (path.push(...points), pen);
  /** @param {string} style */
  function paint(style) {
    for (const point of style === 'paper' ? [] : path) {
      const x = now.x + now.scale * point[0];
      const y = now.y + now.scale * point[1];
      xs.splice(0, 2, Math.min(xs[0], x), Math.max(xs[1], x));
      ys.splice(0, 2, Math.min(ys[0], y), Math.max(ys[1], y));
    }
    path = [];
  }
  /** @type {Pen} */
  const pen = {
    move: (x, y) => add([x, y]),
    line: (x, y) => add([x, y]),
    rect: (x, y, width, height) => add([x, y], [x + width, y + height]),
    ellipse: (x, y, rx, ry = rx) => add([x - rx, y - ry], [x + rx, y + ry]),
    curve: () => pen,
    bend: () => pen,
    close: () => pen,
    shape: () => pen,
    paint,
    text(text, x, y, name, ink) {
      const { size: usual = 12, anchor = 'start' } = resolveStyle(name);
      const height = ink?.size ?? usual;
      const width = WIDE * estimateTextWidth(text, height);
      const left = x - { start: 0, middle: width / 2, end: width }[anchor];
      if (text && now.scale * height < 11.99) smallTexts.add(`${name}: ${text}`);
      add([left, y - HIGH * height], [left + width, y]).paint(name);
    },
    group({ x = 0, y = 0, scale = 1 }, body) {
      const before = now;
      now = { x: now.x + x * now.scale, y: now.y + y * now.scale, scale: now.scale * scale };
      body(pen);
      now = before;
    },
    cached: (_key, _box, body) => body(pen),
  };
  draw(pen);
  const span = Math.max((xs[1] - xs[0]) / size.width, (ys[1] - ys[0]) / size.height);
  return { span, smallTexts: [...smallTexts] };
}
