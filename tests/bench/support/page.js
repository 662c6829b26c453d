// Writes docs/speed.md, and the picture at its top, from the rows that the benches left:
// node tests/bench/support/page.js ROWS FOLDER [HEADING…]
// With headings, it rewrites only these sections, so ROWS needs only the rows of their tables.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { find } from '../../../crate/xtask/scripts/browsers.js';
import { BIVOUAC, PYTHON } from './command.js';

/** @import { Cost, Row } from './rows.js' */

const [, , from, folder, ...headings] = process.argv;
/** @type {Row[]} */
const all = readFileSync(from, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));
const peers = all.filter((row) => row.table === 'peers');
const growth = all.filter((row) => row.table === 'growth');
const tenfold = all.filter((row) => row.table === 'tenfold');
const cliffs = all.filter((row) => row.table === 'cliffs');
const waits = all.filter((row) => row.table === 'page');
const checks = all.filter((row) => row.table === 'checks');
const ratios = all.filter((row) => row.table === 'ratios');

/**
 * @param {number} number
 * @param {number} [digits]
 */
const short = (number, digits = 3) =>
  number.toLocaleString('en', { maximumSignificantDigits: digits });
/** @param {number} ms */
const time = (ms) =>
  ms >= 1000 ? `${short(ms / 1000)} s` : ms >= 1 ? `${short(ms)} ms` : `${short(ms * 1000)} µs`;
/** @param {Cost} cost */
const cost = ({ ms, megabytes }) => [time(ms), `${short(megabytes, 2)} MB`];
/** @param {{ ours: number, theirs: number }} row */
function factor({ ours, theirs }) {
  const times = short(Math.max(ours / theirs, theirs / ours), 2);
  return times === '1' ? 'as fast' : `${times} × ${ours > theirs ? 'slower' : 'faster'}`;
}
/** @param {string} settings */
const code = (settings) => (settings ? `\`${settings.replaceAll('&', ' ')}\`` : '');
/**
 * The cell for a goal, which says whether the `figure` misses it.
 * @param {number} figure
 * @param {number | undefined} goal
 * @param {(goal: number) => string} format
 */
const goalCell = (figure, goal, format) =>
  goal ? `${format(goal)}${figure > goal ? ', **missed**' : ''}` : '';
/** @param {string} heading */
const isRewritten = (heading) => headings.length === 0 || headings.includes(heading);
/** @param {string[][]} rows */
const lines = (rows) => rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
/**
 * @param {string} program
 * @returns {string} its name and version
 */
const version = (program) =>
  execFileSync(program, ['--version'], { encoding: 'utf8' }).split(' ', 2).join(' ').trim();

/** A bar for each peer on a logarithmic scale: to the right where Bivouac is faster. */
function picture() {
  const WIDTH = 880;
  const ROW = 32;
  // The widths of the texts to the left and to the right of the bars.
  const LABEL = 490;
  const NUMBER = 105;
  const decades = peers.map(({ ours, theirs }) => Math.log10(theirs / ours));
  const [least, most] = [Math.min(0, ...decades), Math.max(0, ...decades)];
  /** @param {number} decade */
  const x = (decade) =>
    Math.round(LABEL + ((WIDTH - LABEL - NUMBER) * (decade - least)) / (most - least));
  const bars = peers.map((row, index) => {
    const [left, right] = [x(Math.min(decades[index], 0)), x(Math.max(decades[index], 0))];
    return `<g transform="translate(0 ${ROW * index + 8})">
<text x="${LABEL - 12}" y="16" text-anchor="end">${row.work}, against ${row.peer}</text>
<rect x="${left}" width="${right - left}" height="22"${decades[index] < 0 ? ' class="slower"' : ''}/>
<text x="${right + 8}" y="16" font-weight="600">${factor(row)}</text></g>`;
  });
  const height = ROW * peers.length + 6;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" \
font-family="system-ui, sans-serif" font-size="13">
<style>text, path { fill: #211c30 } rect { fill: #5b2a86 } .slower { fill: #b45309 }
@media (prefers-color-scheme: dark) {
text, path { fill: #efeaf6 } rect { fill: #c39bf0 } .slower { fill: #f0a95b } }</style>
${bars.join('\n')}
<path d="M${x(0)} 0h1v${height}h-1z"/>
</svg>
`;
}

const SLOW = 'First visit at 1.6 Mbit/s and 150 ms for each request';
/**
 * The figures of the browser that the guide publishes, by the `what` of their rows, each with a label
 * and its method. The other rows serve to compare two versions.
 * @type {Record<string, [label: string, method: string]>}
 */
const PUBLISHED = {
  'First visit with a link, until the stage is drawn': [
    'Open a link to seven generals',
    'first visit',
  ],
  [`${SLOW}: a link to the generals`]: ['The same on a slow connection', 'slow visit'],
  [`${SLOW}: the first picture`]: ['Show the first lesson’s picture there', 'slow visit'],
  [`${SLOW}: embed.html`]: ['Open `embed.html` there', 'slow visit'],
  [`${SLOW}: a link to Raft`]: ['Open a link to Raft there', 'slow visit'],
  'Open 13 generals with OM(4)': [
    'Open 13 generals with OM(4), which send 108,384 messages',
    'link',
  ],
  'From the link of a grid of 100 by 100 to its first picture': [
    'Open a vote on a grid of 10,000 nodes',
    'link',
  ],
  'From the link of a network of 1,000 nodes to its first picture': [
    'Open an edge list of 1,000 nodes and 4,000 edges',
    'link',
  ],
  'Open Many runs of the lottery': [
    'Finish the default chart of a double spend in *Many runs*',
    'link',
  ],
  'From a control to its run, median of the examples of up to 25 nodes': [
    'Change a setting, in the examples with up to 25 nodes',
    'click',
  ],
  'Seek in a run of a million events, from the click to the frame, p95': [
    'Seek in a run of a million events, p95',
    'click',
  ],
  'A frame of a grid of 100 by 100, p95': ['Animate a grid of 10,000 nodes, p95', 'frame'],
  'A frame with 2,000 messengers of generals, p95': [
    'Animate 2,000 messengers at once, p95',
    'frame',
  ],
};

const published = Object.entries(PUBLISHED).map(([what, [label, method]]) => {
  const row = waits.find((it) => it.what === what);
  assert.ok(row || !isRewritten('In the browser'), `no bench has measured "${what}"`);
  return row ? [label, method, time(row.ms), goalCell(row.ms, row.goal, time)] : [];
});

const page = `# Speed

\`cargo xtask bench\` measures these figures and writes this page. Times are medians, unless they are marked p95 for the 95th percentile.
On our shared virtual machine, they can vary by a factor of two.

## Against other tools

![How many times faster or slower Bivouac is than each tool of the table below](pictures/speed.svg)

Each tool runs on a single thread, in turns with Bivouac. The scale of the chart is logarithmic. Builds of CPython can differ in
speed by a factor of 1.5, so treat smaller differences as a tie.

| work | against | Bivouac | the other | Bivouac is |
|---|---|--:|--:|--:|
${lines(peers.map((row) => [row.work, row.peer, time(row.ours), time(row.theirs), factor(row)]))}

The other tools, in \`tests/bench/peers\` and \`tests/bench/loops\`, usually do less work than Bivouac:

* **OM(4)** is run with 12 generals and 4 traitors. The other tools and Bivouac's [sweeps](sweeps.md) only compute the decisions, whereas
  a run with a trace also simulates and records every message.
* **Blocks and lotteries** in the other tools only pass messages on. Bivouac also maintains each node's chain and checks the properties,
  so the plain loop shows only the least time that such a simulation could take.
* **Handlers** are the same Python programs in both tools. Bivouac also counts their steps and memory, and simulates the network.
* **Votes** in the other tools are written for one rule, while Bivouac supports all its rules and graphs.

## How time and memory grow

These tables show the processor time and peak memory of one run. \`bivouac run\` records a trace of up to a million messages, while
\`bivouac sweep\` records none, so it is much faster. Votes among more than 256 neighbours are an exception, because their trace contains
only the changes of values.
${[...new Set(growth.map(({ algorithm }) => algorithm))]
  .map((name) => growth.filter(({ algorithm }) => algorithm === name))
  .map(
    (rows) => `
**${rows[0].algorithm}**: ${code(rows[0].base)}

| size | messages | time of \`run\` | its memory | time in \`sweep\` | its memory |
|---|--:|--:|--:|--:|--:|
${lines(
  rows.map(({ size, messages, run, sweep }) => [
    size.replace('&', ', '),
    messages.toLocaleString('en'),
    ...cost(run),
    ...cost(sweep),
  ]),
)}`,
  )
  .join('\n')}

The next table shows what happens if you multiply one size by ten. Each of the last four columns gives the factor by which that quantity
grows. *Work* is the mean number of messages in the sweep, except that it counts turns in 3-majority, and functions in the last row.

| size | from | work | time of \`run\` | time in \`sweep\` | memory |
|---|--:|--:|--:|--:|--:|
${lines(tenfold.map(({ what, size, work, run, sweep, memory }) => [what, short(size), ...[work, run, sweep, memory].map((it) => short(it, 2))]))}

In some rows, time grows faster than the work. Profiles show these causes:

* **Random graphs** of up to 10,000 nodes draw a random number for every pair of nodes.
* **Large votes, gossip and Ben-Or** wait for memory. Turns and messages come in a random order, and the nodes no longer fit into the
  processor's faster caches. In gossip, a message takes the same number of instructions at both sizes, but causes 36 cache misses instead
  of 14. A scale-free graph is slow to build for the same reason.
* **A program's functions** are looked up in a list while the program is loaded, which shows only in sweeps with few runs.

## Similar scenarios

This table shows how many times as much processor time a run of a sweep
takes after each change. For the generals, it gives the highest ratio among the strategies \`flip\`, \`equivocate\`, \`random\` and \`silent\`.

| scenario | before | after | ratio | goal |
|---|---|---|--:|--:|
${lines(cliffs.map(({ scenario, before, after, ratio, goal }) => [...[scenario, before, after].map(code), short(ratio, 2), goalCell(ratio, goal, short)]))}

Sweeps of OM(m) are much slower with \`loss\`, \`churn\`, \`until\` or a \`schedule\`, because they must then simulate every message.

## The checker

This table shows how many random runs [the checker](check.md) tries per second on one thread.

| program | runs a second |
|---|--:|
${lines(checks.map(({ program, rate }) => [`\`${program}\``, short(rate, 2)]))}

## In the browser

These times were measured in Chromium without a graphics card, in a window of 1440 by 900 pixels, with the site served from the same
machine.

| task | method | time | goal |
|---|---|--:|--:|
${lines(published)}

| method | what is timed |
|---|---|
| first visit | A new browser with an empty cache opens the link, until it has drawn the run. |
| slow visit | The same, but the server sends only 1.6 Mbit/s, compressed with gzip, and delays each request by 150 ms. |
| link | A running browser opens the link in a new tab with an empty cache, until the run or the whole chart is shown. |
| click | The time from a click until the result has been drawn. |
| frame | The time between two frames during playback. It is always a multiple of 16.7 ms, because the display sets the pace. |

## Threads, WebAssembly and programs

This table shows how many times as long a sweep takes if you run it in another way. The two ways take turns, and we compare their elapsed
times unless the row says otherwise. The browser's time includes loading the page, and Python's time excludes importing the package.

| what | ratio |
|---|--:|
${lines(ratios.map(({ what, ratio }) => [what, short(ratio, 2)]))}

## The machine

The processor was an ${cpus()[0].model} with ${availableParallelism()} cores, and its load average was ${short(loadavg()[1], 2)} during the last
five minutes of the benchmarks. We used ${version(BIVOUAC)}, ${version('rustc')}, Node ${process.versions.node}, \
${version(PYTHON)} and ${version(String(find('chromium')))}.
`;

/**
 * Splits a page into its sections, by their headings.
 * @param {string} text
 */
const sectionsOf = (text) =>
  new Map(text.split(/^(?=## )/m).map((it) => [it.split('\n', 1)[0].replace(/^#+ /, ''), it]));

const file = join(folder, 'speed.md');
const sections = sectionsOf(page);
for (const heading of headings) assert.ok(sections.has(heading), `no section "${heading}"`);
if (headings.length > 0) {
  const kept = sectionsOf(readFileSync(file, 'utf8'));
  const note = `This section was measured separately, at a load of ${short(loadavg()[1], 2)}.\n\n`;
  for (const [heading, text] of sections) {
    sections.set(heading, isRewritten(heading) ? text + note : (kept.get(heading) ?? ''));
  }
}
if (isRewritten('Against other tools'))
  writeFileSync(join(folder, 'pictures/speed.svg'), picture());
writeFileSync(file, [...sections.values()].join(''));
console.log(`\nThe results are in ${file}.`);
