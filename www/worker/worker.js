// The worker's first message is the compiled core, which answers all other messages itself.

import { compute_slice, hear, initSync, serve } from '../pkg/bivouac_wasm.js';

self.onmessage = ({ data: module }) => {
  initSync({ module });
  serve(hear, compute_slice);
};
