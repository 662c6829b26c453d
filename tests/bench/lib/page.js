// Writes docs/speed.md, and the picture at its top, from the rows that the benches left:
// node tests/bench/lib/page.js ROWS FOLDER

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { join } from 'node:path';

/** @import { PeerRow, Row } from './rows.js' */

const [, , from, folder] = process.argv;
const all = readFileSync(from, 'utf8')
  .split('\n')
  .filter(Boolean)
  .map((line) => JSON.parse(line));
/** @type {Row[]} */
const rows = all.filter(({ what }) => what);
/** @type {PeerRow[]} */
const peers = all.filter(({ peer }) => peer);

/** @param {number} number */
const short = (number) => Number(number.toPrecision(number < 1 ? 2 : 3)).toLocaleString('en');

/** @param {number} value @param {string} unit */
const told = (value, unit) =>
  unit === '×' && value < 1.5
    ? `${Math.round(100 * value)} %`
    : unit === '×'
      ? `${short(value)} times`
      : unit === 'ms' && value >= 1000
        ? `${short(value / 1000)} s`
        : `${short(value)} ${unit}`;

/** @param {Row} row */
const verdict = ({ measured, limit, why = '' }) =>
  measured <= limit ? 'met' : `missed by ${Math.round(100 * (measured / limit - 1))} %. ${why}`;

/** @param {string} program @param {string[]} words */
const answer = (program, ...words) => execFileSync(program, words, { encoding: 'utf8' }).trim();
/** Asked before this writes any file. */
const commit = answer('git', 'describe', '--always', '--dirty');

const [WIDTH, ROW, LABEL] = [720, 34, 290];
const decades = Math.ceil(Math.log10(Math.max(...peers.map(({ ratio }) => ratio))));
/** Where a ratio stands on the logarithmic scale. @param {number} ratio */
const position = (ratio) =>
  Math.round(((WIDTH - LABEL - 70) * Math.max(Math.log10(ratio), 0)) / decades);

/** @param {PeerRow} row @param {number} index */
const bar = ({ peer, ratio }, index) => `<g transform="translate(0 ${ROW * index + 40})">
<text x="${LABEL - 12}" y="17" text-anchor="end">${peer}</text>
<rect x="${LABEL}" y="2" width="${position(ratio)}" height="22" rx="3"/>
<text x="${LABEL + position(ratio) + 8}" y="17" class="ratio">${short(ratio)} ×</text></g>`;

writeFileSync(
  join(folder, 'speed.svg'),
  `<svg xmlns="http://www.w3.org/2000/svg" \
viewBox="0 0 ${WIDTH} ${ROW * peers.length + 50}">
<style>text { fill: #211c30; font: 15px system-ui, sans-serif } rect { fill: #5b2a86 }
text.ratio { font-weight: 600 }
@media (prefers-color-scheme: dark) { text { fill: #efeaf6 } rect { fill: #c39bf0 } }</style>
<text x="${LABEL}" y="20">Bivouac is so many times as fast as</text>
${peers.map(bar).join('\n')}
</svg>
`,
);

const met = rows.filter(({ measured, limit }) => measured <= limit).length;
writeFileSync(
  join(folder, 'speed.md'),
  `# Speed

![Bivouac is ${peers
    .map(({ peer, ratio }) => `${short(ratio)} times as fast as ${peer}`)
    .join(', ')}](speed.svg)

The picture compares other ways to compute the same. Its scale is logarithmic: a bar that is longer
by the same length stands for ten times as much.

${rows
  .flatMap(({ say, measured, unit }) =>
    say ? [`* ${say.replace('{}', told(measured, unit))}`] : [],
  )
  .join('\n')}

## All measurements

\`cargo xtask bench\` measures all of this and writes this page. "The earlier build" is commit
e02f147 of 26 November 2026. What is compared takes turns, so that a busy machine slows both.
Times are medians; p95 marks the 95th percentile. ${met} of ${rows.length} goals are met.

| what | measured | goal | |
|---|---|---|---|
${rows
  .map(
    (row) =>
      `| ${row.what} | ${told(row.measured, row.unit)} | ≤ ${told(
        row.limit,
        row.unit,
      )} | ${verdict(row)} |`,
  )
  .join('\n')}

Measured on ${cpus()[0].model} with ${availableParallelism()} cores, at commit ${commit}, with ${
    answer('rustc', '--version').split(' (')[0]
  }, Node ${process.version} and ${
    answer(process.env.CHROMIUM ?? 'chromium', '--version').split(' built')[0]
  }.
In the last 15 minutes ${Math.round(loadavg()[2])} threads wanted to run at a time. With more than
there are cores, times are too long.
`,
);
console.log(`\n${met} of ${rows.length} goals are met; docs/speed.md has the table.`);
