// Connects the module of the interpreter to the core. The names that begin with two underscores are
// those of the library wasm-split, which divided the two.

/** @type {WebAssembly.Table} */
let functions;

/** Puts the interpreter's data into the memory of the core, and its functions into the table.
 * @param {WebAssembly.Module} interpreter @param {Record<string, any>} core its exports */
export function linkInterpreter(interpreter, core) {
  functions = core.__indirect_function_table;
  new WebAssembly.Instance(interpreter, { __wasm_split: core });
  core.install_interpreter();
}

/** The core calls this. The interpreter is already linked, so this reports success at once.
 * @param {number} callback its index in the table @param {number} data for the callback */
export function __wasm_split_load_interpreter(callback, data) {
  functions.get(callback)(data, true);
}
