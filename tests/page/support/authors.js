// Lessons with all that an author can write, and texts that try to run a script, to load something
// or to block the browser.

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
 * @param {'png' | 'jpeg' | 'gif' | 'webp'} [format]
 */
export async function pictureAddress(width, height, format = 'png') {
  const picture = sharp({ create: { width, height, channels: 3, background: 'grey' } });
  const bytes = await picture
    .toFormat(format, { effort: format === 'webp' ? 0 : undefined })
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
  ['[a](javascript:alert(1))', '“javascript:alert(1)”. Allowed: an address that begins with'],
  ['[a](JaVa&#x53;cript&colon;alert(1))', 'JaVaScript:alert(1)'],
  ['[a](<java\tscript:alert(1)//https://a>)', 'A link cannot lead'],
  ['<javascript:alert(1)>', 'A link cannot lead'],
  ['[a]: javascript:alert(1)\n\n[a]', 'A link cannot lead'],
  ['[a](data:text/html,x)', 'A link cannot lead'],
  [`[a](${svgAddress(CIRCLES)})`, 'A link cannot lead'],
  ['[a](//example.org)', 'A link cannot lead'],
  ['![a](https://example.org/a.png)', '“https://example.org/a.png”. Allowed: PNG'],
  ['![a](icon.svg)', 'A picture cannot come'],
  ['[a]: https://example.org/a.png\n\n![a]', 'A picture cannot come'],
  ['[![a](https://example.org/a.png)](https://example.org)', 'A picture cannot come'],
  ['| ![a](https://example.org/a.png) |\n| - |', 'A picture cannot come'],
  ['![a](data:text/html;base64,AAAA)', 'A picture cannot come'],
  ['$\\href{javascript:alert(1)}{a}$', 'cannot have \\href'],
  ['$\\includegraphics{https://example.org/a.png}$', 'cannot have \\includegraphics'],
  ['$$a \\label{lesson}$$', 'cannot have \\label'],
  ['$\\style{position:fixed}{a}$', 'cannot have \\style'],
  ['$\\color{url(https://example.org)}a$', 'Invalid color'],
  ['$\\def\\a{xx}\\edef\\a{\\a\\a}$', 'cannot have \\def'],
  ['$\\cancelto{a}{\\cancelto{a}{b}}$', 'cannot have \\cancelto'],
  ['$$\\begin{alignat}{999999999}a\\end{alignat}$$', 'cannot have \\begin{alignat}'],
  [`$${'{'.repeat(9)}a${'}'.repeat(9)}$`, 'nested 9 deep. Allowed: at most 8'],
  [`$${'a'.repeat(1001)}$`, '1,001 characters. It may have at most 1,000'],
];
