// This script runs in each worker. The first message delivers the compiled WebAssembly core, which
// handles all messages after that.

import { compute_slice, on_message, initSync, serve } from '../pkg/bivouac_wasm.js';

self.onmessage = ({ data: module }) => {
  initSync({ module });
  serve(on_message, compute_slice);
};
