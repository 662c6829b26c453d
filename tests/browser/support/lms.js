// A learning management system (LMS) for the tests of homework. It hosts an unpacked package and
// nothing else, in a frame beside a SCORM runtime.

import { readFileSync } from 'node:fs';

/** @import { Page } from '@playwright/test' */
/**
 * @typedef {object} Course
 * @property {Record<string, string>} record what the server has stored for the student
 */
/**
 * @typedef {'down' | 'down at commit' | 'commits fail' | number} Outage how the server fails while the
 *   browser stays online. It answers nothing, or nothing from the next commit on, or everything but
 *   commits. A number is the status with which it refuses a request after the login has expired, which
 *   in Moodle is 303, a redirect to the login page
 */

/** The size of the lesson inside Moodle's frame of each width, on a laptop and on a phone. */
export const LESSON_FRAMES = { 714: { width: 714, height: 594 }, 367: { width: 345, height: 578 } };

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
  // It sends only what has changed, in any mode, and does not notice if the server is down. Once the
  // login has expired, this page's commits fail even after a new login. A hidden tab does not notice
  // that either, because it sends beacons.
  function commit() {
    const hasExpired = Reflect.get(window, 'hasExpired');
    const arrives = navigator.onLine && !Reflect.get(window, 'losesCommits') && !hasExpired;
    if (!arrives) Object.assign(window, { hasLostCommit: true });
    for (const [key, value] of Object.entries(values))
      if (arrives && sent[key] !== value && key !== SESSION_TIME) record[key] = value;
    Object.assign(sent, values);
    return String(!hasExpired || document.hidden);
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
 * a button that floats over the left edge. Each visit is a new login, at which Moodle clears
 * `localStorage`.
 * @param {Page} page
 * @param {Record<string, Uint8Array>} files
 * @param {keyof typeof RUNTIMES} runtime
 * @param {Partial<Course> & { frameWidth?: number, allowsRequests?: boolean, outage?: Outage,
 *   storage?: Record<string, string> }} [options] a host may forbid a package to make requests of its
 *   own. `outage` lasts from the start, but spares commits. `storage` is put into `localStorage`
 */
export async function launch(page, files, runtime, options = {}) {
  const { frameWidth = 714, allowsRequests = true, record = {}, storage = {} } = options;
  // Playwright cannot answer a redirected request, so the site under test stands in for the login page.
  const loginPage = String(process.env.SITE);
  const { origin } = new URL(loginPage);
  const [, start] =
    /<resource [^>]*href="([^"]*)"/.exec(Buffer.from(files['imsmanifest.xml']).toString()) ?? [];
  /** @type {Record<string, string | Uint8Array>} */
  const site = {
    '': `<!doctype html><meta name="viewport" content="width=device-width"><body style="margin:0">
      <nav style="position:fixed;top:0;width:100%;height:61px;background:grey"></nav>
      <button id="drawer" style="position:fixed;left:0;bottom:100px;width:41px;height:56px"></button>
      <script src="runtime.js"></script>
      <iframe src="${start}" width="${frameWidth}" height="666" style="border:0;margin:295px 0 200px 8px"></iframe>`,
    'runtime.js': `localStorage.clear(); Object.assign(localStorage, ${JSON.stringify(storage)});
      ${RUNTIMES[runtime]}(${JSON.stringify({ record })})`,
    ...files,
  };
  await page.goto('about:blank');
  await page.unrouteAll();
  /** @type {Outage | null} */
  let outage = options.outage ?? null;
  const hasLostCommit = () => page.evaluate(() => Reflect.get(window, 'hasLostCommit'));
  await page.route('**', async (route) => {
    const isFetch = route.request().resourceType() === 'fetch';
    const isForbidden = !allowsRequests && isFetch;
    const isDown = outage === 'down' || (outage === 'down at commit' && (await hasLostCommit()));
    if (isForbidden || isDown) return route.abort();
    if (typeof outage === 'number' && isFetch)
      return route.fulfill({ status: outage, headers: { location: loginPage } });
    const path = route.request().url().replace(`${origin}/`, '');
    if (!(path in site)) throw new Error(`the package asks for ${path}`);
    const contentType = path.endsWith('.js') ? 'text/javascript' : 'text/html';
    return route.fulfill({ contentType, body: Buffer.from(site[path]) });
  });
  await page.goto(origin);
  const launchPage = page.frameLocator('iframe');
  const lesson = launchPage.frameLocator('iframe');
  await lesson.locator('[data-digest]').first().waitFor({ state: 'attached' });
  return {
    lesson,
    /** @param {Outage | null} next null ends the outage */
    async setOutage(next) {
      outage = next;
      const flags = { losesCommits: !!next, ...(typeof next === 'number' && { hasExpired: true }) };
      await page.evaluate((all) => void Object.assign(window, all), flags);
    },
    /** Tells the LMS's page that the student has switched to another tab. */
    hideTab: () =>
      page.evaluate(() => void Object.defineProperty(document, 'hidden', { value: true })),
    line: launchPage.getByRole('status'),
    /** @returns {Promise<Record<string, string>>} */
    record: () => page.evaluate(() => Reflect.get(window, 'record')),
    /** @returns {Promise<string[]>} those of the strict runtime */
    errors: () => page.evaluate(() => Reflect.get(window, 'errors')),
    /** Closes the package, but keeps the LMS's page. */
    leave: () => page.locator('iframe').evaluate((frame) => frame.remove()),
  };
}
