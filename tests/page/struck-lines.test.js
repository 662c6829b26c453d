// The reader can remove a line of a program. Its block is removed with it, the program stays valid,
// and the line can be restored.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIBRARY } from '../../www/programs/index.js';
import { python } from '@codemirror/lang-python';
import { EditorState } from '@codemirror/state';
import { encodeValue } from '../../www/trace/scenario.js';
import { strikeChanges } from '../../www/views/editor/struck-lines.js';
import { call } from './support/core.js';

/** @param {string} text @param {number} line @returns {string} */
function struck(text, line) {
  const state = EditorState.create({ doc: text, extensions: [python()] });
  return state.update({ changes: strikeChanges(state, line) }).state.doc.toString();
}

const PROGRAM = `def start(me):
    # All tell their values.
    for other in me.neighbours:

        if other > 1:
            me.send(other, me.input)
        else:
            me.send(other,
                None)
    me.decide('a')
`;

test('a removed line leaves a pass, and a header is removed with its block', () => {
  assert.equal(struck(PROGRAM, 10).split('\n')[9], "    pass  #~ me.decide('a')");
  assert.equal(
    struck(PROGRAM, 3),
    `def start(me):
    # All tell their values.
    pass  #~ for other in me.neighbours:
#~~ ${''}
        #~~ if other > 1:
            #~~ me.send(other, me.input)
        #~~ else:
            #~~ me.send(other,
                #~~ None)
    me.decide('a')
`,
  );
});

test('a branch is removed alone, and a statement on several lines as a whole', () => {
  const without = struck(PROGRAM, 7).split('\n');
  assert.deepEqual(without.slice(4, 9), [
    '        if other > 1:',
    '            me.send(other, me.input)',
    '        #~ else:',
    '            #~~ me.send(other,',
    '                #~~ None)',
  ]);
  assert.equal(struck(PROGRAM, 9), struck(PROGRAM, 8));
});

test('a line without a statement changes nothing', () => {
  for (const line of [2, 4, 11]) assert.equal(struck(PROGRAM, line), PROGRAM);
});

test('every program is valid without any one of its lines, and each line can be restored', () => {
  for (const { name, program } of LIBRARY) {
    for (const [position, line] of program.split('\n').entries()) {
      const without = struck(program, position + 1);
      if (without === program) assert.match(line, /^\s*(#|$)/);
      const text = `v=1&alg=program&n=4&py=${encodeValue(without)}`;
      const { errors } = call({ parse: { text, file: true } });
      // Without the line that gives a variable its value, nobody knows the variable.
      const other = errors.filter(
        ({ allowed }) => !(allowed.type === 'fault' && /_name$/.test(allowed.problem.type)),
      );
      assert.deepEqual(other, [], `${name}, ${line}`);
      for (const [at, now] of without.split('\n').entries()) {
        if (/#~/.test(now)) assert.equal(struck(without, at + 1), program);
      }
    }
  }
});
