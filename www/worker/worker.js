// The worker's first message is the compiled core, which answers all other messages itself.

import { compute_slice, on_message, initSync, serve } from '../pkg/bivouac_wasm.js';

self.onmessage = ({ data: module }) => {
  initSync({ module });
  serve(on_message, compute_slice);
};
