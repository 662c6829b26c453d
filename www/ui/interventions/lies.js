// The form in which the reader chooses the messages that a traitor has not sent yet: one choice for
// each receiver, and one for all of them.

import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import { say } from '../../store/address/interventions.js';
import { nodeNamesOf } from '../node-names.js';
import { saidWord } from './name.js';
import { pendingMessages } from './pending-messages.js';
import { strings } from '../../i18n/strings.js';

/** @import { Run } from '../../store/store.js' */
/** @import { Branch, RunMoment } from '../../store/address/interventions.js' */
/** @import { MessageGroup, PendingMessage } from './pending-messages.js' */

const words = strings.interventions;
/** How many choices are shown at most. */
const LINES_SHOWN = 24;

/** @param {RunMoment} now @returns {string[]} what can be said, by name */
function possibleValues({
  run: {
    trace: { header },
  },
  valid,
}) {
  return [...header.values, ...(valid.traits.proposals ? ['u'] : []), 'x'];
}

/** @param {RunMoment} now @param {string} value */
const word = ({ run }, value) => strings.capital(saidWord(run, value));

/** What a group is about. @param {Run} run @param {MessageGroup} group */
export function about({ trace: { header }, index }, { path, round, phase }) {
  if (header.commander === null) {
    if (header.traits.relays && round > 1) {
      return words.saidBy(nodeNamesOf(header).name(phase - 1));
    }
    return words.voteOf(round, (index.votes?.phases ?? 1) > 1 ? phase : null);
  }
  const nodeNames = nodeNamesOf(header);
  if (path.length === 1) return words.theOrder;
  if (path.length === 2) return words.aboutOrder;
  return words.aboutReport(path.slice(0, -1).reverse().map(nodeNames.name));
}

/** The first groups, as many as fit. @param {MessageGroup[]} groups */
function shown(groups) {
  const fits = [];
  let lines = 0;
  for (const group of groups) {
    lines += group.lines.length;
    if (fits.length > 0 && lines > LINES_SHOWN) break;
    fits.push(group);
  }
  return fits;
}

/**
 * @param {RunMoment} now
 * @param {string} id @param {string} label
 * @param {{ chosen: string, alone?: string }} said `chosen` is empty if nothing is chosen, and
 * `none` if the receivers differ; `alone` is the value if nothing is chosen
 * @param {(value: string | null) => void} choose
 */
function choice(now, id, label, { chosen, alone }, choose) {
  return html`<label for=${id}>${label}</label>
    <select id=${id} class="field" @change=${(/** @type {Event} */ event) => {
      const { value } = /** @type {HTMLSelectElement} */ (event.target);
      choose(value === '' ? null : value);
    }}>${
      chosen === 'none'
        ? html`<option value="none" disabled selected>${strings.comparison.choose}</option>`
        : nothing
    }
      <option value="" .selected=${live(chosen === '')}>${
        alone ? words.strategySays(saidWord(now.run, alone)) : words.strategy
      }</option>
      ${possibleValues(now).map(
        (value) => html`<option value=${value}
        .selected=${live(value === chosen)}>${word(now, value)}</option>`,
      )}</select>`;
}

/**
 * @param {RunMoment} now
 * @param {MessageGroup} group
 * @param {(lines: PendingMessage[], value: string | null) => void} tell
 */
function table(now, group, tell) {
  const nodeNames = nodeNamesOf(now.run.trace.header);
  const line = (
    /** @type {PendingMessage} */ said,
  ) => html`<li class="lie-line" data-line=${said.place}>
    ${choice(
      now,
      `lie-${said.place}`,
      strings.capital(nodeNames.name(said.to)),
      said.scripted ? { chosen: said.says } : { chosen: '', alone: said.says },
      (value) => tell([said], value),
    )}</li>`;
  const [first] = group.lines;
  const alike = group.lines.every(({ says, scripted }) => scripted && says === first.says);
  return html`<fieldset class="lie-form" data-group=${group.key}>
    <legend>${about(now.run, group)}</legend>
    <ul>${
      group.lines.length < 2
        ? nothing
        : html`<li class="lie-line lie-all">
      ${choice(
        now,
        `lie-all-${group.key}`,
        words.toAll,
        { chosen: alike ? first.says : 'none' },
        (value) => tell(group.lines, value),
      )}</li>`
    }
      ${group.lines.map(line)}</ul></fieldset>`;
}

/**
 * @param {RunMoment} now
 * @param {number} node
 * @param {(branch: Branch) => void} openBranch
 */
export function lieForms(now, node, openBranch) {
  if (now.valid.traits.payments) return nothing;
  const groups = pendingMessages(now.run, now.scenario, node, now.t);
  const parts = shown(groups);
  const rest = groups.slice(parts.length).reduce((sum, { lines }) => sum + lines.length, 0);
  const tell = (/** @type {PendingMessage[]} */ lines, /** @type {string | null} */ value) =>
    openBranch(
      say(
        now,
        node,
        lines.map(({ place }) => ({ place, from: node, value })),
      ),
    );
  return html`<details class="lie-forms" data-lies=${node}><summary>${words.hand}</summary>
    <p class="small quiet">${groups.length === 0 ? words.handNone : words.handIntro}</p>
    ${parts.map((group) => table(now, group, tell))}
    ${rest > 0 ? html`<p class="small quiet">${words.handRest(rest)}</p>` : nothing}</details>`;
}
