// Finds the browsers of the tests. An environment variable such as CHROMIUM overrides the search.

import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { chromium } from '@playwright/test';

/**
 * @param {(string | undefined)[]} folders
 * @param {string[]} names in the order of preference
 */
const pathsIn = (folders, names) =>
  names.flatMap((name) => folders.flatMap((folder) => (folder ? join(folder, name) : [])));

const { env } = process;
const PATH = env.PATH?.split(delimiter) ?? [];
const MAC_FOLDERS = ['/Applications', join(homedir(), 'Applications')];
const WINDOWS_FOLDERS = [env.ProgramFiles, env['ProgramFiles(x86)'], env.LOCALAPPDATA];

/** For each program: the paths that it may have, and its packages on Debian. */
export const PROGRAMS = {
  chromium: {
    packages: ['chromium-headless-shell'],
    paths: [
      // The headless shell opens a page in less than half the time of a whole browser.
      ...pathsIn(PATH, [
        'chromium-headless-shell',
        'google-chrome',
        'google-chrome-stable',
        'chromium',
        'chromium-browser',
        'microsoft-edge',
      ]),
      ...pathsIn(MAC_FOLDERS, [
        'Google Chrome.app/Contents/MacOS/Google Chrome',
        'Chromium.app/Contents/MacOS/Chromium',
        'Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
      ]),
      ...pathsIn(WINDOWS_FOLDERS, [
        'Google/Chrome/Application/chrome.exe',
        'Chromium/Application/chrome.exe',
        'Microsoft/Edge/Application/msedge.exe',
      ]),
      chromium.executablePath(),
    ],
  },
  firefox: { packages: ['firefox-esr'], paths: pathsIn(PATH, ['firefox-esr', 'firefox']) },
  webkit: { packages: ['webkit2gtk-driver'], paths: pathsIn(PATH, ['WebKitWebDriver']) },
  // WebKit needs a display.
  xvfb: { packages: ['xvfb', 'xauth'], paths: pathsIn(PATH, ['xvfb-run']) },
};

/**
 * @param {keyof typeof PROGRAMS} name
 * @returns {string | undefined} the path of the program, if it is installed
 */
export const find = (name) => env[name.toUpperCase()] ?? PROGRAMS[name].paths.find(existsSync);

/** Features of Chromium that the tests switch off. */
const DISABLED_FEATURES = [
  // The whole browser starts renderers for its own toolbar in each new context, which is slow.
  'InitialWebUI',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  'WebUIOmniboxPopup',
  'WebUIReloadButton',
  // Our `--disable-features` replaces that of Playwright, so we repeat what Playwright relies on.
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'BlockOriginHeaderModificationOnRedirect',
  'DestroyProfileOnBrowserClose',
  'DialMediaRouteProvider',
  'GlobalMediaControls',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'Translate',
];

/** How Playwright starts Chromium. */
export const chromiumOptions = () => ({
  executablePath: find('chromium'),
  // On Linux, a download into a path beyond ASCII needs an installed locale with UTF-8.
  env: process.platform === 'linux' ? { ...env, LC_ALL: 'C.UTF-8' } : env,
  args: [
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    `--disable-features=${DISABLED_FEATURES}`,
    // Else the headless shell crashes when WebAssembly reads outside its memory.
    '--js-flags=--wasm-enforce-bounds-checks',
  ],
});
