// A program with as many bytes as a program may have characters, whose links are very long.

import { createHash } from 'node:crypto';
import { describe } from './core.js';

/** Its comments have characters of four bytes that do not compress. The code comes last, so that a
 * text that was cut has another run. */
export function longestProgram() {
  const { max } = /** @type {any} */ (describe().params.find(({ key }) => key === 'py')).kind;
  const code =
    '\ndef start(me):\n    me.broadcast(me.input)\n\n' +
    'def receive(me, message):\n    if message.sender != me.id:\n        me.decide("a")\n';
  const noise = createHash('shake256', { outputLength: 2 * max }).digest();
  const comments = Array.from(
    { length: Math.floor((max - code.length) / 4) },
    (_, index) =>
      ({ 0: '#', 79: '\n' })[index % 80] ??
      String.fromCodePoint(0x20000 + (noise.readUInt16LE(2 * index) % 0xa000)),
  );
  const text = comments.join('') + code;
  return '#'.repeat(max - Buffer.byteLength(text)) + text;
}
