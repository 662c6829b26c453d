// Finds the boxes of a picture's texts, peers and messengers, so that a test can find overlaps. It
// estimates the widths of texts as the page does for its layouts.

import { textWidth } from '../../../www/draw/pen.js';
import { styleOf } from '../../../www/draw/styles.js';
import { overlap } from '../../../www/draw/text-layout.js';

/** @import { Picture } from '../../../www/ui/picture.js' */
/** @import { Box, Pen } from '../../../www/draw/pen.js' */

/** @typedef {'name' | 'label' | 'text' | 'peer' | 'messenger' | 'camp' | 'flag' | 'letter'} Kind */
/** @typedef {Box & { kind: Kind, what: string, style?: string }} Part */

/** Estimated widths are a little too wide, and lines may stand close. */
const [WIDE, HIGH] = [0.95, 0.8];
/** Texts of these styles are parts of a figure. */
const INSIDE = ['flag-text', 'disc-letter', 'bar-text', 'disc-count', 'pack-more', 'inbox-text'];
/**
 * Every other text is a `text`.
 * @type {Record<string, Kind>}
 */
const KINDS = {
  name: 'name',
  'disc-name': 'name',
  label: 'label',
  'label-lie': 'label',
  'disc-letter': 'letter',
  'disc-count': 'letter',
};
/**
 * What each kind may not cover. Messengers and their labels pass by counts and captions.
 * @type {Record<Kind, Kind[]>}
 */
const CLASHES = {
  name: ['name', 'label', 'text', 'peer', 'messenger'],
  label: ['label', 'camp', 'peer'],
  text: ['text'],
  peer: [],
  messenger: [],
  camp: [],
  flag: ['flag', 'letter'],
  letter: [],
};
/** The flag of a message between peers. */
const FLAG = { x: 0, y: 0, width: 28, height: 18 };
/** The tents of a camp. */
const TENTS = { x: -50, y: -44, width: 100, height: 50 };

/**
 * @param {Picture} picture
 * @returns {Part[]} in px of the picture
 */
function partsOf(picture) {
  /** @type {Part[]} */
  const parts = [];
  let now = { x: 0, y: 0, scale: 1 };
  let radius = 0;
  /** Whether what follows is a message between peers. */
  let flies = false;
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
      x: now.x + box.x * now.scale,
      y: now.y + box.y * now.scale,
      width: box.width * now.scale,
      height: box.height * now.scale,
    });
  /** @type {Partial<Pen>} */
  const own = {
    text(text, x, y, name, ink) {
      if (name === 'flag-text' && flies) add('flag', `the flag ${text}`, label ?? FLAG);
      if (INSIDE.includes(name.split('.')[0]) && KINDS[name] !== 'letter') return;
      const style = styleOf(name);
      const size = ink?.size ?? style.size ?? 12;
      const width = WIDE * textWidth(text, size, style.weight);
      const left = { start: 0, middle: width / 2, end: width }[style.anchor ?? 'start'];
      add(KINDS[name] ?? 'text', text, {
        style: name,
        x: x - left,
        y: y - HIGH * size,
        width,
        height: HIGH * size,
      });
    },
    rect(x, y, width, height) {
      label = { x, y, width, height };
      return pen;
    },
    ellipse(_x, _y, rx) {
      radius ||= rx;
      return pen;
    },
    group({ x = 0, y = 0, scale = 1, data }, body) {
      const [before, flew, outer] = [now, flies, radius];
      flies ||= data?.message !== undefined;
      now = { x: now.x + x * now.scale, y: now.y + y * now.scale, scale: now.scale * scale };
      [radius, label] = [0, null];
      body();
      if (data?.node !== undefined && scale === 1) {
        add('peer', `peer ${data.node}`, {
          x: -radius,
          y: -radius,
          width: 2 * radius,
          height: 2 * radius,
        });
      }
      [now, flies] = [before, flew];
      // A mark around a disc does not make the disc larger.
      if (data?.node === undefined) radius = outer;
    },
    cached(key, box, body) {
      if (key.startsWith('rider')) add('messenger', 'a messenger', box);
      if (key.startsWith('camp')) add('camp', 'a camp', TENTS);
      const flew = flies;
      flies = false;
      body(pen);
      flies = flew;
    },
  };
  /** @type {Pen} */
  const pen = new Proxy(/** @type {any} */ (own), {
    get: (target, key) => target[key] ?? (() => pen),
  });
  picture.draw(pen);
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
    if (name.style !== 'disc-name' || own?.kind !== 'peer') return false;
    const far = (/** @type {Part} */ { x, y, width, height }) => {
      const aside = Math.abs(x + width / 2 - name.x - name.width / 2) - name.width / 2;
      return Math.hypot(Math.max(0, aside), y + height / 2 - name.y - name.height / 2);
    };
    return peers.some((peer) => peer !== own && far(peer) <= far(own));
  });
}

/**
 * @param {Picture} picture
 * @returns {string[]} the texts that lie on each other or beyond the picture, the names that
 *   something covers, and those that seem to belong to another peer
 */
export function troublesOf(picture) {
  const { width, height } = picture.size;
  const parts = partsOf(picture);
  const clipped = parts
    .filter(
      ({ kind, x, y, ...box }) =>
        ['name', 'text'].includes(kind) &&
        (x < -1 || y < -1 || x + box.width > width + 1 || y + box.height > height + 1),
    )
    .map(({ what }) => `“${what}” is clipped`);
  const covered = parts.flatMap((one, position) =>
    parts
      .filter(
        (other, at) =>
          CLASHES[one.kind].includes(other.kind) &&
          overlap(one, other) &&
          (other.kind !== one.kind || at > position),
      )
      .map(({ what }) => `“${one.what}” and “${what}”`),
  );
  const strays = straysOf(parts).map(({ what }) => `“${what}” is at another peer`);
  return [...clipped, ...covered, ...strays];
}

/**
 * Measures a picture. Backgrounds and dividing lines do not count.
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
    for (const point of ['paper', 'ring'].includes(style) ? [] : path) {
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
      const { size: usual = 12, anchor = 'start' } = styleOf(name);
      const height = ink?.size ?? usual;
      const width = WIDE * textWidth(text, height);
      const left = x - { start: 0, middle: width / 2, end: width }[anchor];
      if (text && now.scale * height < 11.99) smallTexts.add(`${name}: ${text}`);
      add([left, y - HIGH * height], [left + width, y]).paint(name);
    },
    group({ x = 0, y = 0, scale = 1 }, body) {
      const before = now;
      now = { x: now.x + x * now.scale, y: now.y + y * now.scale, scale: now.scale * scale };
      body();
      now = before;
    },
    cached: (_key, _box, body) => body(pen),
  };
  draw(pen);
  const span = Math.max((xs[1] - xs[0]) / size.width, (ys[1] - ys[0]) / size.height);
  return { span, smallTexts: [...smallTexts] };
}
