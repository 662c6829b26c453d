// Why the engine did not answer.

/** @import { EngineFailure } from '../pkg/bivouac_wasm.js' */

/** `code` is for programs, `message` for error reports; `errors` says what is wrong with a
 * scenario's text. */
export class EngineError extends Error {
  /** @param {Pick<EngineFailure, 'code' | 'message'> & Partial<EngineFailure>} failure */
  constructor({ code, message, errors = [] }) {
    super(message);
    this.code = code;
    this.errors = errors;
  }
}

/** The reader ended the work. */
export const stopped = () => new EngineError({ code: 'STOPPED', message: 'Stopped.' });
