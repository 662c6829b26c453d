// Opens every hostile link in one page that is never reloaded, and a valid link after each. Each
// must give its codes and its digest, nothing may be requested, and no script of a link may run.

import { hostile } from '../../page/support/hostile.js';
import { parse, run } from '../../page/support/core.js';
import { REFUSED, goldens, programs } from '../../page/support/scenarios.js';
import { sampleOf } from '../../page/support/level.js';

/**
 * @typedef {{ name: string, text: string, codes: string, digest: string }} Step what the page must
 *   say of a link, and the digest of what it runs, empty where it runs nothing
 */

/**
 * The page shows the cost of a run apart from its notices. If a value is invalid, the notice about
 * that also reports a wrong checksum.
 * @param {string[]} codes
 */
const shown = (codes) =>
  codes
    .filter((code) => code !== 'E_COST' && !(code === 'E_CUT' && codes.includes('E_VALUE')))
    .sort()
    .join(' ');

/** The page undoes escaped separators itself, to find its own parameters, so the core sees these texts. */
const UNESCAPED = {
  'ampersands as a web page writes them': 'v=2&alg=om&n=4&faulty=3',
  'the same twice over': 'v=2&alg=om&n=4',
  'its equals signs escaped': 'v=2&alg=om&n=4',
  'escaped twice': 'v=2&alg=om&n=4',
};

/** @param {string} text */
function digestOf(text) {
  const { parsed } = parse(text);
  return parsed && parsed.cost.band !== 'refuse' ? run(parsed.scenario).report.digest : '';
}

/** @returns {Step[]} */
export function steps() {
  // Without a link, or with one too long to read, the page shows the first of its own runs.
  const cases = hostile().filter(({ text, codes }) => text && !codes.includes('E_LONG'));
  return sampleOf(cases, { quick: 4, all: 4 }).flatMap(({ name, text, codes }, position) => {
    const sound = `v=2&alg=om&n=4&m=1&faulty=3&seed=${position + 2}`;
    const plain = UNESCAPED[name];
    return [
      { name, text, codes: plain ? '' : shown(codes), digest: digestOf(plain ?? text) },
      { name: `what follows ${name}`, text: sound, codes: '', digest: digestOf(sound) },
    ];
  });
}

/**
 * The scenarios that the page ships, and some programs.
 * @returns {Step[]}
 */
export const goldenLinks = () =>
  [...goldens(), ...programs().filter((_, i) => i % 307 === 0)].map(
    ({ name, digest, scenario }) => {
      /** @type {{ code: string }[]} */
      const notices = parse(scenario).notices;
      return {
        name,
        text: scenario,
        codes: shown(notices.map(({ code }) => code)),
        digest: digest === REFUSED ? '' : digest,
      };
    },
  );

/**
 * Runs in the page, so it can use only its arguments.
 * @param {Step[]} links
 * @returns {Promise<string[]>} what did not come as it should
 */
export async function walk(links) {
  /** @type {string[]} */
  const wrong = [];
  window.alert = () => {
    wrong.push('a script of a link ran');
  };
  const pause = (/** @type {number} */ ms) =>
    new Promise((go) => {
      setTimeout(go, ms);
    });
  // The page loads each view once it is shown.
  const own = new URL('assets/', document.baseURI).href;
  const requests = () =>
    performance
      .getEntriesByType('resource')
      .map(({ name }) => name)
      .filter((name) => !name.startsWith(own));
  const before = requests();

  function seen() {
    const said = /** @type {NodeListOf<HTMLElement>} */ (
      document.querySelectorAll('.notice[data-code]')
    );
    const codes = new Set([...said].map(({ dataset }) => dataset.code ?? ''));
    const element = /** @type {HTMLElement | null} */ (document.querySelector('[data-digest]'));
    return `${[...codes].sort().join(' ')} / ${element?.dataset.digest ?? ''}`;
  }

  for (const { name, text, codes, digest } of links) {
    const wanted = `${codes} / ${digest}`;
    window.location.hash = `#${text}`;
    for (let waited = 0; seen() !== wanted && waited < 8000; waited += 10) {
      await pause(10);
      // Browsers ignore some changes of the address if there are too many.
      if (waited % 500 === 490) window.location.hash = `#${text}`;
    }
    if (seen() !== wanted) wrong.push(`${name}: ${seen()} instead of ${wanted}`);
  }
  const requested = requests().filter((name) => !before.includes(name));
  return [...wrong, ...requested.map((name) => `${name} was requested`)];
}

/** Programs with their native digests, in groups that one call of a driver can carry. */
export function programGroups() {
  const all = sampleOf(programs(), { quick: 31, all: 31 });
  return Array.from({ length: Math.ceil(all.length / 100) }, (_, group) =>
    all.slice(100 * group, 100 * (group + 1)),
  );
}

/**
 * Runs in hosts/empty.html. It calls the core directly: drawing thousands of runs takes long.
 * @param {{ scenario: string, digest: string }[]} runs
 * @returns {Promise<string[]>} the scenarios that have another digest in this browser
 */
export async function otherDigests(runs) {
  const core = await import(new URL('bivouac_wasm.js', location.href).href);
  await core.default({ module_or_path: 'bivouac_wasm_bg.wasm' });
  return runs
    .filter(({ scenario: text, digest }) => core.call({ run: { text } }).report.digest !== digest)
    .map(({ scenario }) => scenario);
}
