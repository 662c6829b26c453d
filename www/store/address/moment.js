// A link can name the moment that it shows, such as `at=first-lie`, in place of its tick. The core
// knows only ticks, so the page removes the name before the core reads the text.

import { paramOf, withParams } from './params.js';

/** @param {string} text a scenario
 * @returns {{ plain: string, moment: string | null }} the text for the core, and the name */
export function withoutMoment(text) {
  const moment = /^[a-z]+(-[a-z]+)+$/.exec(paramOf(text, 'at') ?? '')?.[0] ?? null;
  return { moment, plain: moment ? withParams(text, { at: null, c: null }) : text };
}
