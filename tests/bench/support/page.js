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
const tenfold = all.filter((row) => row.table === 'tenfold');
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

This page shows how long runs, sweeps and checks take, so that you can estimate what is feasible. \`cargo xtask bench\` measures all
these figures and writes the page. Times are medians, unless they are marked p95 for the 95th percentile. They are only a rough guide,
because on our shared virtual machine they can vary by a factor of two.

## Against other tools

![How many times faster or slower Bivouac is than each tool of the table below](pictures/speed.svg)

Each tool runs on a single thread, and the scale of the chart is logarithmic. Builds of CPython can differ in speed by a factor of 1.5,
so treat smaller differences as a tie.

| work | against | Bivouac | the other | Bivouac is |
|---|---|--:|--:|--:|
${lines(peers.map((row) => [row.work, row.peer, time(row.ours), time(row.theirs), factor(row)]))}

The other tools usually do less work than Bivouac, so keep these differences in mind:

* **OM(4)** is run with 12 generals and 4 traitors. The other tools and Bivouac's [sweeps](sweeps.md) only compute the decisions, whereas
  a run with a trace also simulates and records every message.
* **Blocks and lotteries** in the other tools only pass messages on. Bivouac also maintains each node's chain and checks the properties,
  so the plain loop is a lower bound.
* **Handlers** are the same Python programs in both tools. Bivouac also counts their steps and memory, and simulates the network.
* **Votes** in the other tools are written for one rule, while Bivouac supports all its rules and graphs.

You can find the code for the other tools in \`tests/bench/peers\` and \`tests/bench/loops\`.

## How time and memory grow

These tables show the processor time and peak memory of one run. \`bivouac run\` records a trace of up to a million messages, while
\`bivouac sweep\` records none, so it is much faster. Votes among more than 256 neighbours are an exception, because their trace contains
only the changes of values.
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

This table shows by what factor a run grows if one size is multiplied by ten. Its work is the number of messages, or of turns in 3-majority.

| size | from | work | time of \`run\` | time in \`sweep\` | memory |
|---|--:|--:|--:|--:|--:|
${lines(tenfold.map(({ what, size, work, run, sweep, memory }) => [what, short(size), ...[work, run, sweep, memory].map((it) => short(it, 2))]))}

## The checker

This table shows how many random runs [the checker](check.md) tries per second on one thread.

| program | runs a second |
|---|--:|
${lines(checks.map(({ program, rate }) => [`\`${program}\``, short(rate, 2)]))}

## In the browser

These times were measured in Chromium without a graphics card, with the site served from the same machine. We aim to draw 60 frames per
second, to respond to a click within 100 ms, and to finish longer tasks within a second.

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

The processor was an ${cpus()[0].model} with ${availableParallelism()} cores, and its load average was ${short(loadavg()[1], 2)} during the last
five minutes of the benchmarks. We used ${version(BIVOUAC)}, ${version('rustc')}, Node ${process.versions.node}, \
${version(PYTHON)} and ${version(String(find('chromium')))}.
`;

writeFileSync(join(folder, 'pictures/speed.svg'), picture());
writeFileSync(join(folder, 'speed.md'), page);
console.log(`\nThe results are in ${join(folder, 'speed.md')}.`);
