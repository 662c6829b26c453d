// Runs the specs in Chromium and Firefox, headless, two at a time. More pages at once would be too
// slow on a small machine.

import { defineConfig } from '@playwright/test';

const chromiumFlags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // Else the headless shell crashes when WebAssembly reads outside its memory.
  '--js-flags=--wasm-enforce-bounds-checks',
];

// A reader's Firefox does not let a page that was opened as a file load its neighbours, so the
// tests must not either.
const firefoxPreferences = { 'security.fileuri.strict_origin_policy': true };

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.js',
  outputDir: '../../target/playwright/results',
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
      use: {
        browserName: 'chromium',
        launchOptions: {
          executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
          args: chromiumFlags,
        },
      },
    },
    {
      name: 'firefox',
      // These can differ between browsers: digests, workers, frames, storage and input.
      grep: /@firefox/,
      use: {
        browserName: 'firefox',
        channel: 'moz-firefox',
        launchOptions: {
          executablePath: process.env.FIREFOX ?? '/usr/bin/firefox-esr',
          firefoxUserPrefs: firefoxPreferences,
        },
      },
    },
  ],
});
