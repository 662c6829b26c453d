// The list of what a program can use names everything that the interpreter offers.

import assert from 'node:assert/strict';
import test from 'node:test';
import { API } from '../../www/views/editor/tools.js';
import { run } from './core.js';

test('the reference below the editor has every method of a peer', () => {
  const listed = Object.values(API.actions).join(' ');
  const wrong = encodeURIComponent('def start(me):\n    me.nothing()\n');
  const {
    report: { output },
  } = run(`v=1&alg=program&n=4&py=${wrong}`);
  const { problem } = /** @type {any} */ (output).fault.error.allowed;
  const methods = problem.known.split(', ');
  assert.ok(methods.includes('broadcast'));
  for (const name of methods) assert.ok(listed.includes(`me.${name}(`), name);
});
