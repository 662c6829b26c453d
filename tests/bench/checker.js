// How many random runs the checker tries in a second of processor time, with one thread.

import { BIVOUAC, timed } from './support/command.js';
import { add, race } from './support/rows.js';

/** Programs of the library that are right, so that each check makes all of these runs. */
const RUNS = { floodset: 10_000, paxos: 2000, abd: 1000, pbft: 500, raft: 300 };

for (const [program, runs] of Object.entries(RUNS)) {
  const [ms] = await race(
    () => timed(BIVOUAC, 'check', program, `--runs=${runs}`, '--threads=1').ms,
  );
  add({ table: 'checks', program, rate: (1000 * runs) / ms });
}
