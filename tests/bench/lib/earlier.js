// The build of an earlier commit, which `cargo xtask bench` keeps to compare with.

import { resolve } from 'node:path';

const checkout = resolve(process.env.EARLIER ?? 'target/earlier');

export const earlier = {
  folder: `${checkout}/dist`,
  bench: `${checkout}/tests/bench`,
  command: `${checkout}/target/release/bivouac`,
};
