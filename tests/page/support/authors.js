// Lessons with all that an author can write, and texts that try to run a script, to load something
// or to block the browser.

import { crc32, deflateSync } from 'node:zlib';
import { range } from 'd3-array';
import sharp from 'sharp';
import { lessonText, prose } from './lesson-texts.js';

/** @param {string} svg */
export const svgAddress = (svg) => `data:image/svg+xml;base64,${btoa(svg)}`;

/** @param {string} content */
export const svgOf = (content) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="240" height="60">${content}</svg>`;

const CIRCLES = svgOf('<circle cx="100" cy="30" r="26"/><circle cx="135" cy="30" r="26"/>');

/**
 * A grey picture as a data URL.
 * @param {number} width
 * @param {number} height
 * @param {'png' | 'jpeg' | 'gif' | 'webp' | 'avif'} [format]
 */
export async function pictureAddress(width, height, format = 'png') {
  const picture = sharp({ create: { width, height, channels: 3, background: 'grey' } });
  const bytes = await picture
    .toFormat(format, { effort: format === 'webp' ? 0 : undefined })
    .toBuffer();
  return `data:image/${format};base64,${bytes.toString('base64')}`;
}

/** @param {number[]} numbers */
const bigEndian = (...numbers) => Buffer.from(Uint32Array.from(numbers).buffer).swap32();

/**
 * Builds an animated PNG with black frames, because sharp cannot write one.
 * @param {number} side
 * @param {number} frames
 */
function animatedPng(side, frames) {
  /** @type {(name: string, ...parts: Buffer[]) => Buffer} */
  function chunk(name, ...parts) {
    const body = Buffer.concat([Buffer.from(name), ...parts]);
    return Buffer.concat([bigEndian(body.length - 4), body, bigEndian(crc32(body))]);
  }
  const rows = deflateSync(Buffer.alloc(side * (side + 1)));
  const frameHeader = (/** @type {number} */ sequence) =>
    chunk('fcTL', bigEndian(sequence, side, side, 0, 0), Buffer.of(0, 1, 0, 10, 0, 0));
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', bigEndian(side, side), Buffer.of(8, 0, 0, 0, 0)),
    chunk('acTL', bigEndian(frames, 0)),
    frameHeader(0),
    chunk('IDAT', rows),
    ...range(1, frames).flatMap((i) => [
      frameHeader(2 * i - 1),
      chunk('fdAT', bigEndian(2 * i), rows),
    ]),
    chunk('IEND'),
  ]);
}

/**
 * A square animation as a data URL.
 * @param {number} side
 * @param {number} frames
 * @param {'png' | 'gif' | 'webp'} format
 */
export async function animationAddress(side, frames, format) {
  // The frames differ, because the encoder would merge equal ones.
  const pixels = Buffer.concat(range(frames).map((i) => Buffer.alloc(side * side, 40 * i)));
  const size = { width: side, height: side * frames, pageHeight: side };
  const bytes =
    format === 'png'
      ? animatedPng(side, frames)
      : await sharp(pixels, { raw: { ...size, channels: 1 } })
          .toFormat(format, { effort: 1 })
          .toBuffer();
  return `data:image/${format};base64,${bytes.toString('base64')}`;
}

/** Each of its nine groups uses the one before ten times, which makes a billion circles. */
export const SVG_BOMB = svgOf(
  `<circle id="g0" r="9"/>${Array.from(
    { length: 9 },
    (_, i) => `<g id="g${i + 1}">${`<use href="#g${i}"/>`.repeat(10)}</g>`,
  ).join('')}`,
);

/**
 * Its text begins in line 7.
 * @param {string} text
 */
export const stepWith = (text) => lessonText(prose(), text);

export const MARKDOWN = String.raw`See [the paper](https://example.org/paper). It needs $n \ge 3f + 1$.

$$\sum_{k=0}^{n} \binom{n}{k} \pmb{p}^k$$

| n | f |
| --- | --: |
| 4 | 1 |

> A quote

~~~python
## A comment
def start(me):
    me.decide('a')
~~~

![A grey bar](${await pictureAddress(240, 60)})
`;

export const CHOICES = `## Choices

:::question
Which is true?

- [ ] Three are enough

  Not against a traitor.

- [x] Four are **enough**

---

3 × 1 + 1 is 4.
:::
`;

export const NUMBER = `## Number

:::question{answer="0.3" tolerance="0.1"}
What share of the generals lies?

---

One of three.
:::
`;

/**
 * Each text is refused, and its error says this.
 * @type {[string, string][]}
 */
export const REFUSED = [
  ['[a](javascript:alert(1))', '“javascript:alert(1)” is not allowed. A URL must begin with'],
  ['[a](JaVa&#x53;cript&colon;alert(1))', 'JaVaScript:alert(1)'],
  ['[a](<java\tscript:alert(1)//https://a>)', 'is not allowed. A URL must'],
  ['<javascript:alert(1)>', 'is not allowed. A URL must'],
  ['[a]: javascript:alert(1)\n\n[a]', 'is not allowed. A URL must'],
  ['[a](data:text/html,x)', 'is not allowed. A URL must'],
  [`[a](${svgAddress(CIRCLES)})`, 'is not allowed. A URL must'],
  ['[a](//example.org)', 'is not allowed. A URL must'],
  ['![a](https://example.org/a.png)', '“https://example.org/a.png”. It must be a PNG'],
  ['![a](icon.svg)', 'An image cannot be loaded'],
  ['[a]: https://example.org/a.png\n\n![a]', 'An image cannot be loaded'],
  ['[![a](https://example.org/a.png)](https://example.org)', 'An image cannot be loaded'],
  ['| ![a](https://example.org/a.png) |\n| - |', 'An image cannot be loaded'],
  ['![a](data:text/html;base64,AAAA)', 'An image cannot be loaded'],
  ['$\\href{javascript:alert(1)}{a}$', 'cannot contain \\href'],
  ['$\\includegraphics{https://example.org/a.png}$', 'cannot contain \\includegraphics'],
  ['$$a \\label{lesson}$$', 'cannot contain \\label'],
  ['$\\style{position:fixed}{a}$', 'cannot contain \\style'],
  ['$\\color{url(https://example.org)}a$', 'Invalid color'],
  ['$\\def\\a{xx}\\edef\\a{\\a\\a}$', 'cannot contain \\def'],
  ['$\\cancelto{a}{\\cancelto{a}{b}}$', 'cannot contain \\cancelto'],
  ['$$\\begin{alignat}{999999999}a\\end{alignat}$$', 'cannot contain \\begin{alignat}'],
  [`$${'{'.repeat(9)}a${'}'.repeat(9)}$`, 'nested 9 levels deep, but the limit is 8'],
  [`$${'a'.repeat(1001)}$`, '1,001 characters long, but the limit is 1,000'],
];
