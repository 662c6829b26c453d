// The editor's list of what a program can use is that of the core, and that of the types in the
// package for Python. Completion offers it, after the program's own names.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { CompletionContext } from '@codemirror/autocomplete';
import { python } from '@codemirror/lang-python';
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { API, membersOf } from '../../../www/programs/editor/api.js';
import { completionSource } from '../../../www/programs/editor/completion.js';
import { parse, run } from '../support/core.js';

const withProgram = (/** @type {string} */ py) =>
  `v=2&alg=program&n=2&py=${encodeURIComponent(py)}`;
const sorted = (/** @type {object} */ members) => Object.keys(members).sort();

test('the list has exactly the members that the core gives to me and to a message', () => {
  const program = `from bivouac import Message, Node
def start(me: Node): me.broadcast(me.disk)
def receive(me: Node, message: Message):
    print(*vars(me))
    print(*vars(message))
    me.nothing()`;
  const { printed, error: fault } = /** @type {any} */ (run(withProgram(program)).report.output);
  const methods = fault.error.allowed.problem.known.split(', ');
  assert.deepEqual([...printed[0].text.split(' '), ...methods].sort(), sorted(API.me));
  assert.deepEqual(printed[1].text.split(' ').sort(), sorted(API.message));
});

test('the core asks for the parameters that the list gives to a handler', () => {
  for (const { name, code } of membersOf('handlers')) {
    const [error] = /** @type {any[]} */ (parse(withProgram(`def ${name}(): pass`)).errors);
    assert.equal(`def ${error.allowed.problem.wanted}`, code);
  }
});

test('the types for Python have the same members and parameters', () => {
  const file = new URL('../../../crate/python/bivouac/_node.py', import.meta.url);
  const [, message, node] = readFileSync(file, 'utf8').split(/^class /m);
  const members = (/** @type {string} */ source) =>
    Object.fromEntries(
      [...source.matchAll(/^ {4}(?:def )?([a-z]\w*)(?:: |(\(.*\)))/gm)].map(([, name, list]) => [
        name,
        list?.replace(/self(, )?|: \w+/g, '').replaceAll(' = ', '=') ?? '',
      ]),
    );
  assert.deepEqual(members(node), API.me);
  assert.deepEqual(members(message), API.message);
});

/**
 * What is offered at the end of a text, apart from the members of the list.
 * @param {string} doc
 * @param {object} members
 */
function offered(doc, members) {
  const parsed = EditorState.create({ doc, extensions: [python()] });
  ensureSyntaxTree(parsed, doc.length, 60_000);
  const result = completionSource(new CompletionContext(parsed.update().state, doc.length, false));
  const labels = result?.options.map(({ label }) => label);
  if (labels) assert.deepEqual(labels.slice(-Object.keys(members).length), Object.keys(members));
  return labels?.slice(0, -Object.keys(members).length) ?? null;
}

test('completion knows the variables, fields and parameter names of the program', () => {
  const program = `def start(me):
    me.votes = []  # not me.ballots
    me.send(to=1, kind='ask', term=max([1], default=0))
def receive(node, m):
    node.leader = m.sender
    `;
  assert.deepEqual(offered(`${program}me.vo`, API.me), ['votes']);
  assert.deepEqual(offered(`${program}node.`, API.me), ['leader']);
  assert.deepEqual(offered(`${program}print(f'{m.`, API.message), ['kind', 'term']);
  for (const end of ['name.', '# me.', "'me.", 'me.votes.']) {
    assert.equal(offered(program + end, {}), null, end);
  }
  const missing = Object.entries(API.handlers).filter(([name]) => !program.includes(name + '('));
  assert.deepEqual(offered(`${program}\ndef `, Object.fromEntries(missing)), []);
});
