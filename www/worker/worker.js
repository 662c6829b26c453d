// This script runs in each worker. The first message that it receives contains the compiled
// WebAssembly core, which then handles all further messages.

import { compute_slice, on_message, initSync, serve } from '../pkg/bivouac_wasm.js';

self.onmessage = ({ data: module }) => {
  initSync({ module });
  serve(on_message, compute_slice);
};
