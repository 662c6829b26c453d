// Functions of a program that nobody calls, for example because the name of one that
// peers call is misspelt.

import { html } from 'lit';
import { strings } from '../../i18n/strings.js';

/** The functions that peers call. */
const CALLED = ['start', 'receive', 'end_round', 'wake', 'recover', 'request', 'show'];

/** @param {string} program @returns {string[]} the functions that no peer and no other one calls */
export function uncalledIn(program) {
  const names = [...program.matchAll(/^def\s+(\w+)/gm)].map(([, name]) => name);
  const count = (/** @type {string} */ name) => program.match(new RegExp(`\\b${name}\\b`, 'g'));
  return names.filter((name) => !CALLED.includes(name) && count(name)?.length === 1);
}

/** A sentence for each of them. @param {string} program */
export const uncalled = (program) =>
  uncalledIn(program).map((name) => html`<p role="status">${strings.program.uncalled(name)}</p>`);
