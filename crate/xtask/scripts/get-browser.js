// Prints the path of a browser: node crate/xtask/scripts/get-browser.js NAME. A missing browser is
// installed first. If there is still none, this prints the reason and the cure, and exits with 1.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { PROGRAMS, chromiumOptions, find } from './browsers.js';

const name = /** @type {keyof typeof PROGRAMS} */ (process.argv[2]);
const { packages } = PROGRAMS[name];

/**
 * Runs an installer. Its output goes to standard error, because standard output has the result.
 * @param {string} program
 * @param {string[]} args
 */
function run(program, ...args) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  spawnSync(program, args, { env, stdio: ['ignore', process.stderr, process.stderr] });
}

function installFromDebian() {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version')) return;
  run('apt-get', 'update', '--quiet');
  run('apt-get', 'install', '--quiet', '--yes', '--no-install-recommends', ...packages);
}

function installFromPlaywright() {
  const playwright = fileURLToPath(import.meta.resolve('@playwright/test/cli'));
  run(process.execPath, playwright, 'install', '--no-shell', 'chromium');
}

/** @returns {Promise<string | null>} why the browser cannot be used, and the cure */
async function findProblem() {
  const path = find(name);
  if (name !== 'chromium') {
    return path ? null : `${name} is missing. On Debian: apt-get install ${packages.join(' ')}`;
  }
  const cure = 'Install Chrome, Chromium or Edge, or set CHROMIUM to the path of one.';
  if (!path) return `no browser was found, and the download of one failed. ${cure}`;
  // A downloaded browser may lack libraries of the system.
  try {
    const browser = await chromium.launch(chromiumOptions());
    await browser.close();
    return null;
  } catch (error) {
    console.error(String(error));
    return `${path} does not start. ${cure}`;
  }
}

if (!find(name)) installFromDebian();
if (!find(name) && name === 'chromium') installFromPlaywright();
const problem = await findProblem();
console.log(problem ?? find(name));
process.exitCode = problem ? 1 : 0;
