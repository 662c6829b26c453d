// Keeps a scenario that the reader wrote but did not run, when another one is opened.

/** @import { State } from './state.js' */

/** A scenario that ran is in the history already. @param {State} state @returns {string | null} */
export const unsavedDraftOf = ({ draft, scenario, unsavedDraft }) =>
  draft === null || draft === scenario ? unsavedDraft : draft;
