// Six attacks that run inside the page and try to load a foreign script or to send data out. The
// page's policy must stop each: the tests check what got through, and what the browser reports as
// stopped. Also opens every part of the page, during which the policy must stop nothing.

/** What the policy must have stopped, by the directive that stops it. The browsers differ in which
 * of two directives they name for a script. */
export const STOPPED = [/base-uri/, /connect-src/, /img-src/, /script-src|trusted-types/];

/** Runs after WATCH. */
export const ATTACK = `
  const { came } = window.attacks;
  const trying = (work) => { try { work(); } catch { /* stopped at once */ } };
  const make = (name) => document.createElement(name);

  trying(() => {
    const script = make('script');
    script.append('window.attacks.came.push("inline script")');
    document.head.append(script);
  });
  setTimeout(() => trying(() => (0, eval)('window.attacks.came.push("eval")')));
  setTimeout(() => trying(() => new Function('window.attacks.came.push("Function")')()));
  fetch('http://127.0.0.1:1/').then(() => came.push('fetch'), () => {});
  trying(() => { new Image().src = 'http://127.0.0.1:1/beacon.png'; });
  trying(() => {
    const base = make('base');
    base.href = 'http://127.0.0.1:1/';
    document.head.prepend(base);
    if (document.baseURI.includes('127.0.0.1:1/')) came.push('base');
    base.remove();
  });
  trying(() => {
    const link = make('a');
    link.href = 'javascript:window.attacks.came.push("javascript: address")';
    document.body.append(link);
    link.click();
    link.remove();
  });
  trying(() => {
    const element = make('div');
    document.body.append(element);
    element['inner' + 'HTML'] = '<img src=x onerror="window.attacks.came.push(1)">';
  });
  trying(() => {
    const image = make('img');
    image.setAttribute('onerror', 'window.attacks.came.push("img onerror")');
    image.src = 'data:image/png;base64,AAAA';
    document.body.append(image);
  });
  setTimeout(() => { window.attacks.over = true; }, 700);
`;

/** Records what the policy stops, from the first script of a page on. */
export const WATCH = `
  window.attacks ??= { came: [], stopped: [], over: false };
  document.addEventListener('securitypolicyviolation', (event) => {
    const { effectiveDirective, blockedURI, sample } = event;
    window.attacks.stopped.push(effectiveDirective + ' ' + blockedURI + ' ' + sample);
  });
`;

/** The least number of parts that can be opened: five tabs, and five buttons of the header. */
export const TOURED = 10;

/**
 * Opens every part of the page. It runs in the page, so it cannot use anything of this file.
 * @returns {Promise<string[]>} where it has been
 */
export async function tour() {
  /** @type {string[]} */
  const been = [];
  const pause = () =>
    new Promise((go) => {
      setTimeout(go, 50);
    });
  const press = async (/** @type {string} */ key) => {
    document.dispatchEvent(new KeyboardEvent('keydown', { key }));
    await pause();
  };
  const runs = [
    'v=2&alg=om&n=7&t=2&rule=flat',
    'v=2&alg=ben-or&n=11&t=2&strategy=split',
    'v=2&alg=lottery&n=9&client=conflicting',
    'v=2&alg=om&n=30&m=10&colour=red',
  ];
  for (const run of runs) {
    window.location.hash = run;
    for (let waited = 0; waited < 12; waited++) await pause();
    for (const key of ['1', '2', '3', '4', '5', ' ', 'End']) {
      await press(key);
      been.push(document.querySelector('[role=tab][aria-selected=true]')?.id ?? '');
      for (const choice of /\d/.test(key) ? document.querySelectorAll('.view-choice button') : []) {
        if (choice instanceof HTMLElement) choice.click();
        been.push(choice.textContent ?? '');
        await pause();
      }
    }
    const row = document.querySelector('tr[data-node] button');
    if (row instanceof HTMLElement) row.click();
    await pause();
  }
  document.querySelector('.more-controls')?.dispatchEvent(new Event('click'));
  await pause();
  const doors = document.querySelectorAll('.header [data-action], .control-row > [data-action]');
  for (const door of doors) {
    if (!(door instanceof HTMLElement) || door.offsetParent === null) continue;
    door.click();
    for (let waited = 0; waited < 3; waited++) await pause();
    const dialog = /** @type {HTMLDialogElement | null} */ (document.querySelector('dialog[open]'));
    been.push(`${door.dataset.action} ${dialog?.firstElementChild?.className ?? ''}`);
    dialog?.close();
    await pause();
  }
  return [...new Set(been)];
}
