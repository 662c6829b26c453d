// The worker's first message has the compiled core and, for programs, the interpreter. The core
// answers all other messages itself.

import { compute_slice, hear, initSync, serve } from '../pkg/bivouac_wasm.js';
import { linkInterpreter } from './link-interpreter.js';

self.onmessage = ({ data: [module, interpreter] }) => {
  const core = initSync({ module });
  if (interpreter) linkInterpreter(interpreter, core);
  serve(hear, compute_slice);
};
