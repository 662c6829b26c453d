// The workflows of GitHub, read by GitHub's own parser, and the scripts that publish Bivouac.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { runnerImport } from 'vite';
import { namesIn } from './support/folders.js';
import { withAbsolutePreview } from '../../www/build/link-preview.js';

/** @import * as Parser from '@actions/workflow-parser' */

const ROOT = join(import.meta.dirname, '../..');
const ON_LINUX = { skip: process.platform !== 'linux' };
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
  ...namesIn(FOLDER).map((name) => [name, read(name)]),
  [
    'grade.yml',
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

/** @param {import('node:test').TestContext} context */
function temporaryFolder(context) {
  const folder = mkdtempSync(join(tmpdir(), 'bivouac-'));
  context.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

/**
 * Runs the script of a step of the workflow Release, as GitHub does.
 * @param {string} name the beginning of the step's name
 * @param {string} cwd
 */
function runStep(name, cwd, tag = '') {
  const step = read('release.yml').split(`- name: ${name}`)[1].split(/^ +- /m)[0];
  const env = { ...process.env, GITHUB_REF_NAME: tag };
  return spawnSync('bash', ['-ec', step.split('run: |')[1]], { cwd, env }).status;
}

test('a release needs the tag of the version in Cargo.toml', ON_LINUX, () => {
  const version = /^version = "(.*)"/m.exec(read('../../Cargo.toml'))?.[1];
  assert.equal(runStep('Compare', ROOT, `v${version}`), 0);
  assert.equal(runStep('Compare', ROOT, `v${version}1`), 1);
});

test(
  'a release has the site from Linux, and names each system that failed',
  ON_LINUX,
  (context) => {
    for (const failed of [[], ['macOS'], ['macOS', 'Windows']]) {
      const folder = temporaryFolder(context);
      const systems = ['Linux', 'Windows', 'macOS'].filter((system) => !failed.includes(system));
      for (const system of systems) {
        mkdirSync(join(folder, system));
        for (const name of ['NOTES.md', 'SHA256SUMS', 'embed.html', `bivouac-${system}.whl`])
          writeFileSync(join(folder, system, name), system);
      }
      assert.equal(runStep('Join', folder), 0);
      const text = (/** @type {string} */ path) => readFileSync(join(folder, path), 'utf8');
      assert.equal(text('files/embed.html'), 'Linux');
      assert.deepEqual(
        text('files/SHA256SUMS')
          .match(/\w+(?=\.whl)/g)
          ?.sort(),
        systems,
      );
      assert.deepEqual(text('NOTES.md').match(/\w+(?= are missing)/g) ?? [], failed);
    }
  },
);

test('one command moves every link to a run, and can move it back', (context) => {
  const cwd = temporaryFolder(context);
  for (const name of ['README.md', 'package.json', 'docs'])
    cpSync(join(ROOT, name), join(cwd, name), { recursive: true });
  const script = join(ROOT, 'crate/xtask/scripts/links.js');
  const moveTo = (/** @type {string} */ address) =>
    spawnSync(process.execPath, [script, address], { cwd }).status;
  const texts = () =>
    readdirSync(cwd, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(md|json)$/.test(name))
      .map((name) => readFileSync(join(cwd, name), 'utf8'))
      .join('\n');
  const before = texts();
  for (const bad of ['example.org', 'https://example.org/#v=2', 'https://example.org/embed.html'])
    assert.equal(moveTo(bad), 1, bad);
  assert.equal(moveTo('https://example.net/course'), 0);
  const sites = new Set(texts().match(/https?:[^\s?#]*(?=[?#]\S*(v=2|lesson=))/g));
  assert.deepEqual(sites, new Set(['https://example.net/course/', 'https://HOST/']));
  const readme = () => readFileSync(join(cwd, 'README.md'), 'utf8');
  const pictures = readme().match(/^.*!\[.*$/gm) ?? assert.fail('no pictures');
  for (const line of pictures) {
    const [, reference] = line.match(/^\[!.*\]\[(\w+)\]$/) ?? assert.fail(line);
    assert.ok(readme().includes(`\n[${reference}]: https://example.net/course/`), line);
  }
  assert.equal(moveTo('http://127.0.0.1:5173/'), 0);
  assert.doesNotMatch(readme(), /\[!\[/);
  assert.equal(moveTo(JSON.parse(read('../../package.json')).homepage), 0);
  assert.ok(texts() === before);
});

test('the picture for link previews has an absolute URL once the site is public', () => {
  const html = read('../../www/index.html');
  const picture = (site) => withAbsolutePreview(html, site).match(/og:image" content="(.*?)"/)[1];
  assert.equal(picture('https://example.net/course/'), 'https://example.net/course/preview.png');
  assert.equal(picture('http://127.0.0.1:5173/'), './preview.png');
});
