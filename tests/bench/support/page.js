// Writes docs/speed.md, and the picture at its top, from the rows that the benches left:
// node tests/bench/support/page.js ROWS FOLDER

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { find } from '../../../crate/xtask/scripts/browsers.js';
import { BIVOUAC, PYTHON } from './command.js';

/** @import { Cost, Row } from './rows.js' */

const [, , from, folder] = process.argv;
/** @type {Row[]} */
const all = readFileSync(from, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));
const peers = all.filter((row) => row.table === 'peers');
const growth = all.filter((row) => row.table === 'growth');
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

const page = `# Speed

\`cargo xtask bench\` measures all of this and writes this page. Times are medians; p95 marks the 95th percentile.
On a virtual machine that shares its processor, times have differed by a factor of two between two runs of the bench.

## Against other tools

![How many times faster or slower Bivouac is than each tool of the table below](speed.svg)

Builds of CPython differ much in speed. The bench takes the \`python3\` that is first on the path when it first runs, so put
the fastest one there. The scale is logarithmic. Each tool has one thread, and they take turns.

| work | against | Bivouac | the other | Bivouac is |
|---|---|--:|--:|--:|
${lines(peers.map((row) => [row.work, row.peer, time(row.ours), time(row.theirs), factor(row)]))}

The tools do not work in the same way:

* **OM(4)** has 12 generals, 4 of them traitors. JavaScript and CPython compute it by recursion, and must come to the
  same decisions. A [sweep](sweeps.md) does not simulate the network either: it keeps the receivers of a message as the
  bits of a word, and counts the last round by a formula. It leaves no path out. \`bivouac run\` gives each message a
  delay and records it, and its time includes the start of the process.
* **Blocks** are sent over 4,000 random links. The event loop uses \`heapq\`, and simpy has a timeout for each message.
  Both only pass blocks on, while Bivouac also keeps each node's chain. The graphs and delays are drawn from the same
  distributions, and the numbers of messages differ by less than those of one block.
* **Handlers** are Python programs that Bivouac and CPython both run, with equal output. One sends itself 100,000 votes, and counts
  them with classes, sets and lists. The other three call a handler in the style of Raft 300,000 times. Bivouac
  interprets them, counts their steps and memory, and simulates the network. CPython has a list in place of the network.
* **A grid** of 32 by 32 nodes votes until it freezes, one node after the other. The plain loop knows only this graph and
  this rule, and draws other random numbers.
* **Double spends and lotteries** are sweeps with 100 and 20 blocks. The plain loop sends as many messages through a binary heap, on one
  such graph. It keeps no chains, and judges nothing.
* **The voter model** has 1,000 nodes of degree 10, which vote at once. Bivouac's time includes the start of the process and
  the graphs, while numpy's is that of its loops alone. After 300 rounds, the more common value must lead by about as much in both.
* **A synchronous vote** on a grid of 64 by 64 nodes lasts until its values repeat. scipy repeats \`x = sign(A @ x)\` with one sparse
  matrix, and must need as many rounds on average.

The times against Rust are wall time. The others are the processor time of a process, divided by its runs. The other
tools' code is in \`tests/bench/peers\` and \`tests/bench/loops\`.

## How time and memory grow

The processor time of one run, and the peak resident memory of the command. \`bivouac run\` records a trace, which may
have a million messages. \`bivouac sweep\` records none; its figures are for one thread. Neighbour majority with more than
256 nodes is computed round by round, and its trace has only the changes of values.
${[...new Set(growth.map(({ algorithm }) => algorithm))]
  .map((name) => growth.filter(({ algorithm }) => algorithm === name))
  .map(
    (rows) => `
**${rows[0].algorithm}**: \`${rows[0].base.replaceAll('&', ' ')}\`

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

## The checker

The random runs of [a check](check.md) in a second of processor time, with one thread.

| program | runs a second |
|---|--:|
${lines(checks.map(({ program, rate }) => [`\`${program}\``, short(rate, 2)]))}

## The page

In Chromium without a graphics card, served from the same machine. The goals are a frame at 60 a second, 100 ms for the
answer to a click, and one second for a wait.

| what | measured | goal | |
|---|--:|--:|---|
${lines(
  waits.map(({ what, ms, goal }) => [
    what,
    time(ms),
    ...(goal ? [time(goal), ms <= goal ? 'met' : '**missed**'] : ['', '']),
  ]),
)}

## Threads, WebAssembly and programs

| what | ratio |
|---|--:|
${lines(ratios.map(({ what, ratio }) => [what, short(ratio)]))}

## The machine

${cpus()[0].model} with ${availableParallelism()} cores. Its load average was ${short(loadavg()[1], 2)} in the last five minutes of the bench.
${version(BIVOUAC)}, ${version('rustc')}, Node ${process.versions.node}, \
${version(PYTHON)}, ${version(String(find('chromium')))}.
`;

writeFileSync(join(folder, 'speed.svg'), picture());
writeFileSync(join(folder, 'speed.md'), page);
console.log(`\nThe results are in ${join(folder, 'speed.md')}.`);
