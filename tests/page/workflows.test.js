// The workflows of GitHub, read by GitHub's own parser.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { runnerImport } from 'vite';

/** @import * as Parser from '@actions/workflow-parser' */

const FOLDER = new URL('../../.github/workflows/', import.meta.url);

// It imports JSON in a way that only bundlers understand.
const bundled = { resolve: { noExternal: [/@actions/] }, logLevel: /** @type {const} */ ('error') };
const {
  module: { NoOperationTraceWriter, convertWorkflowTemplate, parseWorkflow },
} = /** @type {{ module: typeof Parser }} */ (
  await runnerImport('@actions/workflow-parser', bundled)
);

const read = (/** @type {string} */ path) => readFileSync(new URL(path, FOLDER), 'utf8');
const WORKFLOWS = [
  ...readdirSync(FOLDER).map((name) => [name, read(name)]),
  [
    'classroom.yml',
    read('../../docs/assignments.md')
      .split(/```(?:yaml)?\n/)
      .find((block) => block.startsWith('name:')) ?? '',
  ],
];

for (const [name, content] of WORKFLOWS) {
  test(`${name} is a workflow without mistakes`, async () => {
    const { context, value } = parseWorkflow({ name, content }, new NoOperationTraceWriter());
    assert.ok(value);
    const { jobs } = await convertWorkflowTemplate(context, value);
    assert.deepEqual(context.errors.getErrors().map(String), []);
    assert.ok(jobs.length > 0);
  });
}

test('the weekly run, and no other, takes new seeds and prints them', () => {
  const steps = WORKFLOWS.flatMap(([, content]) => content.split(/^ +- /m));
  const [step, ...others] = steps.filter((text) => text.includes('FIRST_SEED'));
  assert.deepEqual(others, []);
  assert.match(step, /if: github.event_name == 'schedule'\n/);
  assert.match(step, /FIRST_SEED=\$\(date .* tee .*GITHUB_ENV/);
});
