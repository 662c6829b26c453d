// Prints the last badges of runs, one line of JSON for each. The arguments are the runs: the file
// NAME has the trace, and NAME.json the report.

import { readFileSync } from 'node:fs';
import { decode } from '../../../www/trace/decode.js';
import { badges } from '../../../www/views/verdicts.js';
import { indexTrace } from '../../page/support/trace-index.js';

for (const file of process.argv.slice(2)) {
  const trace = decode(new Uint8Array(readFileSync(file)).buffer);
  const report = JSON.parse(readFileSync(`${file}.json`, 'utf8'));
  // Without a UI, every property has its badge.
  const shown = badges({ trace, index: indexTrace(trace), report, ui: {} }, trace.header.ticks);
  const verdicts = Object.fromEntries(shown.map(({ name, verdict }) => [name, verdict]));
  process.stdout.write(`${JSON.stringify(verdicts)}\n`);
}
