// Runs the specs in Chromium and Firefox, headless, two at a time. More pages at once would be too
// slow on a small machine.
//
// `cargo xtask test` runs only the tests with the tag `@main`, one for each main use of the page.

import { defineConfig } from '@playwright/test';
import { chromiumOptions, find } from '../../crate/xtask/scripts/browsers.js';

// A reader's Firefox does not let a page that was opened as a file load its neighbours, so the
// tests must not either.
const firefoxPreferences = { 'security.fileuri.strict_origin_policy': true };

const RESULTS = '../../target/playwright';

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
    {
      name: 'chromium',
      outputDir: `${RESULTS}/chromium`,
      use: { launchOptions: chromiumOptions() },
    },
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
