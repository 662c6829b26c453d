// A learning management system (LMS) for the tests of homework. It hosts an unpacked package and
// nothing else, in a frame beside a SCORM runtime.

import { readFileSync } from 'node:fs';

/** @import { Page } from '@playwright/test' */
/**
 * @typedef {object} Course
 * @property {Record<string, string>} record what the server has stored for the student
 */
/**
 * @typedef {'down' | 'down at commit' | 'commits fail'} Outage how the server fails while the browser
 *   stays online. It answers nothing, or nothing from the next commit on, or everything but commits
 */

/** The size of the lesson inside Moodle's frame of each width, on a laptop and on a phone. */
export const LESSON_FRAMES = { 714: { width: 714, height: 594 }, 367: { width: 345, height: 578 } };

const ORIGIN = 'http://127.0.0.1:5199';
const SCORM_AGAIN = new URL(
  '../../../node_modules/scorm-again/dist/scorm12.min.js',
  import.meta.url,
);

/**
 * Runs in the LMS's page: the runtime scorm-again, which checks each call against the standard. It
 * reports a commit that fails.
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
      if (name === 'LMSCommit' && Reflect.get(window, 'losesCommits')) return 'false';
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
function moodleRuntime({ record }) {
  const STATUS = 'cmi.core.lesson_status';
  const SESSION_TIME = 'cmi.core.session_time';
  /** @type {Record<string, string>} */
  const values = {
    [STATUS]: 'not attempted',
    'cmi.core.lesson_mode': record[STATUS] === 'completed' ? 'review' : 'normal',
    'cmi.core.entry': 'ab-initio',
    ...record,
  };
  const sent = { ...values };
  // It sends only what has changed, in any mode, and does not notice if that is lost.
  function commit() {
    const arrives = navigator.onLine && !Reflect.get(window, 'losesCommits');
    if (!arrives) Object.assign(window, { hasLostCommit: true });
    for (const [key, value] of Object.entries(values))
      if (arrives && sent[key] !== value && key !== SESSION_TIME) record[key] = value;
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
      values['cmi.core.total_time'] = values[SESSION_TIME] ?? '00:00:00';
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
 * Opens a package as a student does. Like Moodle, the page has a fixed bar, a frame far below it, and
 * a button that floats over the left edge.
 * @param {Page} page
 * @param {Record<string, Uint8Array>} files
 * @param {keyof typeof RUNTIMES} runtime
 * @param {Partial<Course> & { frameWidth?: number, allowsRequests?: boolean }} [options] a host
 *   may forbid a package to make requests of its own
 */
export async function launch(page, files, runtime, options = {}) {
  const { frameWidth = 714, allowsRequests = true, record = {} } = options;
  const [, start] =
    /<resource [^>]*href="([^"]*)"/.exec(Buffer.from(files['imsmanifest.xml']).toString()) ?? [];
  /** @type {Record<string, string | Uint8Array>} */
  const site = {
    '': `<!doctype html><meta name="viewport" content="width=device-width"><body style="margin:0">
      <nav style="position:fixed;top:0;width:100%;height:61px;background:grey"></nav>
      <button id="drawer" style="position:fixed;left:0;bottom:100px;width:41px;height:56px"></button>
      <script src="runtime.js"></script>
      <iframe src="${start}" width="${frameWidth}" height="666" style="border:0;margin:295px 0 200px 8px"></iframe>`,
    'runtime.js': `${RUNTIMES[runtime]}(${JSON.stringify({ record })})`,
    ...files,
  };
  await page.goto('about:blank');
  await page.unrouteAll();
  /** @type {Outage | null} */
  let outage = null;
  const hasLostCommit = () => page.evaluate(() => Reflect.get(window, 'hasLostCommit'));
  await page.route('**', async (route) => {
    const isForbidden = !allowsRequests && route.request().resourceType() === 'fetch';
    const isDown = outage === 'down' || (outage === 'down at commit' && (await hasLostCommit()));
    if (isForbidden || isDown) return route.abort();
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
    /** @param {Outage | null} next null ends the outage */
    async setOutage(next) {
      outage = next;
      await page.evaluate((flag) => void Object.assign(window, flag), { losesCommits: !!next });
    },
    line: launchPage.getByRole('status'),
    /** @returns {Promise<Record<string, string>>} */
    record: () => page.evaluate(() => Reflect.get(window, 'record')),
    /** @returns {Promise<string[]>} those of the strict runtime */
    errors: () => page.evaluate(() => Reflect.get(window, 'errors')),
    /** Closes the package, but keeps the LMS's page. */
    leave: () => page.locator('iframe').evaluate((frame) => frame.remove()),
  };
}
