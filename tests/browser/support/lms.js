// A learning management system (LMS) for the tests of homework. It hosts an unpacked package and
// nothing else, in a frame beside a SCORM runtime.

import { readFileSync } from 'node:fs';

/** @import { Page } from '@playwright/test' */
/**
 * @typedef {object} Course
 * @property {Record<string, string>} record what the server has stored for the student
 * @property {boolean} [isRefusing] true if each commit fails
 */

const ORIGIN = 'http://127.0.0.1:5199';
const SCORM_AGAIN = new URL(
  '../../../node_modules/scorm-again/dist/scorm12.min.js',
  import.meta.url,
);

/**
 * Runs in the LMS's page: the runtime scorm-again, which checks each call against the standard.
 * @param {Course} course
 */
function strictRuntime({ record }) {
  const api = new (Reflect.get(window, 'Scorm12API'))({ logLevel: 5 });
  api.loadFromFlattenedJSON(record);
  /** @type {string[]} */
  const errors = [];
  const names = ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish'];
  const calls = names.map((name) => [
    name,
    (/** @type {string[]} */ ...values) => {
      const result = api[name](...values);
      if (api.LMSGetLastError() !== '0')
        errors.push(`${name}(${values}): ${api.LMSGetLastError()}`);
      if (name !== 'LMSCommit') return result;
      const { core, suspend_data: data } = api.cmi;
      Object.assign(record, {
        'cmi.core.lesson_status': core.lesson_status,
        'cmi.core.lesson_location': core.lesson_location,
        'cmi.core.score.raw': core.score.raw,
        'cmi.suspend_data': data,
      });
      return result;
    },
  ]);
  Object.assign(window, { API: Object.fromEntries(calls), record, errors });
}

/**
 * Runs in the LMS's page: a runtime that behaves as Moodle 4.5 did.
 * @param {Course} course
 */
function moodleRuntime({ record, isRefusing }) {
  const STATUS = 'cmi.core.lesson_status';
  /** @type {Record<string, string>} */
  const values = {
    [STATUS]: 'not attempted',
    'cmi.core.lesson_mode': 'normal',
    'cmi.core.entry': 'ab-initio',
    ...record,
  };
  const sent = { ...values };
  // It sends only what has changed, in any mode, and does not notice if that is lost.
  function commit() {
    if (isRefusing) return 'false';
    for (const [key, value] of Object.entries(values))
      if (navigator.onLine && sent[key] !== value) record[key] = value;
    Object.assign(sent, values);
    return 'true';
  }
  const API = {
    LMSInitialize: () => 'true',
    LMSGetValue: (/** @type {string} */ key) => values[key] ?? '',
    /** @type {(key: string, value: string) => string} */
    LMSSetValue(key, value) {
      values[key] = value;
      return 'true';
    },
    LMSCommit: commit,
    LMSFinish() {
      if (values[STATUS] === 'not attempted') values[STATUS] = 'completed';
      Object.assign(window, { isFinished: true });
      return commit();
    },
  };
  Object.assign(window, { API, record });
}

const RUNTIMES = {
  strict: `${readFileSync(SCORM_AGAIN, 'utf8')};(${strictRuntime})`,
  moodle: `(${moodleRuntime})`,
  none: 'void ',
};

/**
 * Opens a package as a student does. Like Moodle, the page has a fixed bar, and a frame far below it.
 * @param {Page} page
 * @param {Record<string, Uint8Array>} files
 * @param {keyof typeof RUNTIMES} runtime
 * @param {Partial<Course> & { frameWidth?: number }} [options]
 */
export async function launch(page, files, runtime, { frameWidth = 714, ...course } = {}) {
  const [, start] =
    /<resource [^>]*href="([^"]*)"/.exec(Buffer.from(files['imsmanifest.xml']).toString()) ?? [];
  /** @type {Record<string, string | Uint8Array>} */
  const site = {
    '': `<!doctype html><meta name="viewport" content="width=device-width"><body style="margin:0">
      <nav style="position:fixed;top:0;width:100%;height:61px;background:grey"></nav>
      <script src="runtime.js"></script>
      <iframe src="${start}" width="${frameWidth}" height="666" style="border:0;margin:295px 0 200px 10px"></iframe>`,
    'runtime.js': `${RUNTIMES[runtime]}(${JSON.stringify({ record: {}, ...course })})`,
    ...files,
  };
  await page.goto('about:blank');
  await page.unrouteAll();
  await page.route('**', (route) => {
    const path = route.request().url().replace(`${ORIGIN}/`, '');
    if (!(path in site)) throw new Error(`the package asks for ${path}`);
    const contentType = path.endsWith('.js') ? 'text/javascript' : 'text/html';
    return route.fulfill({ contentType, body: Buffer.from(site[path]) });
  });
  await page.goto(ORIGIN);
  const launchPage = page.frameLocator('iframe');
  const lesson = launchPage.frameLocator('iframe');
  await lesson.locator('[data-digest]').first().waitFor({ state: 'attached' });
  return {
    lesson,
    line: launchPage.getByRole('status'),
    /** @returns {Promise<Record<string, string>>} */
    record: () => page.evaluate(() => Reflect.get(window, 'record')),
    /** @returns {Promise<string[]>} those of the strict runtime */
    errors: () => page.evaluate(() => Reflect.get(window, 'errors')),
    /** Closes the package, but keeps the LMS's page. */
    leave: () => page.locator('iframe').evaluate((frame) => frame.remove()),
  };
}
