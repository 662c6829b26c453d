// Runs the specs in Chromium and Firefox, headless, two at a time. More pages at once would be too
// slow on a small machine.

import { defineConfig } from '@playwright/test';
import { chromiumOptions, find } from '../../crate/xtask/scripts/browsers.js';

// A reader's Firefox does not let a page that was opened as a file load its neighbours, so the
// tests must not either.
const firefoxPreferences = { 'security.fileuri.strict_origin_policy': true };

/**
 * Specs that only `cargo xtask test --all` runs. Without them, the browser tests cover the main ways
 * to use the page, and take less than half the time.
 */
const EXTENDED_SPECS = [
  // Audits, which try one rule on many pages, controls or inputs. The tag `@audit` marks further ones.
  ...['accessibility', 'axe', 'every-use', 'hostile', 'idle', 'overlap', 'random-moves'],
  ...['cancelled-drags', 'reduced-motion', 'rule-for-time', 'typing'],
  // Unusual screens, hosts and failures.
  ...['course-material', 'hosts', 'presenting', 'recovery', 'small-screens', 'stage-size'],
  ...['loading', 'translators-and-remotes'],
  // Features whose logic the tests in tests/core and tests/page cover.
  ...['assignment', 'authors', 'cards', 'check', 'digest', 'drafts', 'export', 'old-links'],
  ...['quick-input', 'step-view', 'table', 'tutorial'],
];
const EXTENDED = new RegExp(`@audit|(?<![\\w-])(${EXTENDED_SPECS.join('|')})\\.spec`);

const RESULTS = '../../target/playwright';
const chromium = { launchOptions: chromiumOptions() };

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.js',
  globalSetup: './support/site.js',
  workers: 2,
  forbidOnly: true,
  // Tests wait for states, so on a slow machine they only take longer.
  timeout: 180_000,
  expect: { timeout: 60_000 },
  // The caller decides where the second reporter writes.
  reporter: process.env.PLAYWRIGHT_JSON_OUTPUT_FILE ? [['list'], ['json']] : [['list']],
  use: { baseURL: process.env.SITE, locale: 'en-US' },
  projects: [
    { name: 'chromium', outputDir: `${RESULTS}/chromium`, grepInvert: EXTENDED, use: chromium },
    { name: 'extended', outputDir: `${RESULTS}/extended`, grep: EXTENDED, use: chromium },
    {
      name: 'firefox',
      outputDir: `${RESULTS}/firefox`,
      // These can differ between browsers: digests, workers, frames, storage and input.
      grep: /@firefox/,
      use: {
        browserName: 'firefox',
        channel: 'moz-firefox',
        launchOptions: {
          executablePath: find('firefox'),
          firefoxUserPrefs: firefoxPreferences,
        },
      },
    },
  ],
});
