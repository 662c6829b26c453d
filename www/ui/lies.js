// Toggle buttons with which the user chooses what a faulty node says. Each button stands for one
// message, and shows its receiver and value. They appear at the top of the tab "Details", and in
// the lesson task “Be the traitor”.

import { sum } from 'd3-array';
import { html, nothing } from 'lit';
import { capitalize, t } from '../i18n/index.js';
import { faultyMessages, setLies } from '../store/fault-schedule.js';
import { groupBy } from '../trace/binary-search.js';
import { hasValues } from '../trace/fields.js';
import { memoizeLast } from '../trace/memoize.js';
import { choiceText, faultSection, sendableValues } from './fault-menus.js';
import { options } from './fields.js';
import { nodePhraseFor } from './names.js';
import { coloredText, valueLabel } from './values.js';
import { onValue } from './view.js';

/** @import { FaultyMessage, MessageGroup, RunMoment } from '../store/fault-schedule.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Menu } from './fault-menus.js' */

/**
 * If a faulty node sends more than `UNSPLIT_MESSAGES_MAX` messages, the buttons are shown for one
 * round at a time, which the user picks. A round with more than `ROUND_MESSAGES_MAX` messages is
 * split further, for example by whose value is relayed.
 */
const UNSPLIT_MESSAGES_MAX = 12;
const ROUND_MESSAGES_MAX = 30;

/**
 * Returns the heading for the messages that a faulty node sends in one round, such as "Round 2". It
 * includes the phase if rounds have phases.
 * @param {Run} run
 * @param {MessageGroup} group
 */
export const roundHeading = ({ index }, { round, phase }) =>
  t(index.votes.phases > 1 ? 'fault-subject.phase' : 'fault-subject.round', { round, phase });

/**
 * Says what a group of a faulty node's messages is about: their kinds if a Python program sent
 * them, or else whose value they relay.
 * @param {Run} run
 * @param {MessageGroup} group
 * @returns {string} empty if the round alone identifies the group
 */
export function groupSubject({ trace: { header, hops } }, { path, kinds }) {
  if (kinds.size > 0 || hops.length === 0) return [...kinds].join(', ');
  const earlier = path.slice(0, -1).map(nodePhraseFor(header));
  const node = earlier.pop();
  const subject = ['order', 'said', 'report'][path.length - 1] ?? 'relayed';
  return t(`fault-subject.${subject}`, { node, from: earlier.join(' › ') });
}

/**
 * Renders the toggle button for one message or several. It shows a value only if all the messages
 * have it.
 * @param {Run} run
 * @param {string} label
 * @param {FaultyMessage[]} lines
 * @param {(lines: FaultyMessage[]) => void} toggle
 */
function lieButton({ trace: { header } }, label, lines, toggle) {
  const [{ says, target }] = lines;
  const isChosen = lines.every((line) => line.isChosen);
  const index = header.values.indexOf(says);
  const value = index < 0 ? coloredText(choiceText(header, says)) : valueLabel(header, index);
  return html`<li><button class="answer" data-lie=${lines.length > 1 ? 'all' : target}
    ?data-chosen=${isChosen} @click=${() => toggle(lines)}
    ><span>${label}</span> ${lines.every((line) => line.says === says) ? value : '…'}</button></li>`;
}

/**
 * Renders a toggle button for each message of a group.
 * @param {Run} run
 * @param {string} legend
 * @param {MessageGroup} group
 * @param {(lines: FaultyMessage[]) => void} toggle
 */
export function lieToggles(run, legend, { lines }, toggle) {
  const name = nodePhraseFor(run.trace.header);
  const buttons = lines.map((line) => lieButton(run, capitalize(name(line.to)), [line], toggle));
  return html`<fieldset class="lie-form"><legend>${legend}</legend>
    <ul class="answers">${buttons}</ul></fieldset>`;
}

/**
 * Returns the edit that changes some messages of a faulty node to the next possible value, cycling
 * through all values and then silence. Silence is skipped on the first click, while a message still
 * follows the node's strategy.
 * @param {RunMoment} moment
 * @param {number} node
 * @param {string[]} targets the names of the messages in the schedule
 */
export function cycleLies(moment, node, targets) {
  const all = faultyMessages(moment.run, node).flatMap(({ lines }) => lines);
  const lines = all.filter(({ target }) => targets.includes(target));
  if (lines.length === 0) return null;
  const isChosen = lines.every((line) => line.isChosen);
  const choices = [...sendableValues(moment), ...(isChosen ? ['x'] : [])];
  const next = choices[(choices.indexOf(lines[0].says) + 1) % choices.length];
  return setLies(moment, node, targets, next);
}

/**
 * Splits a faulty node's messages into sections for display: one per round, or several if a round
 * has very many messages. `needsChoice` is true if there are so many that only one section is shown
 * at a time.
 */
const splitIntoSections = memoizeLast((/** @type {Run} */ run, /** @type {number} */ node) => {
  const rounds = groupBy(faultyMessages(run, node), (group) => roundHeading(run, group));
  const parts = [...rounds].flatMap(([title, groups]) => {
    const lines = groups.flatMap((group) => group.lines);
    if (lines.length <= ROUND_MESSAGES_MAX || groups.length === 1) return { title, groups, lines };
    return groups.map((group) => ({
      title: `${title} · ${groupSubject(run, group)}`,
      groups: [group],
      lines: group.lines,
    }));
  });
  const count = sum(parts, ({ lines }) => lines.length);
  return { parts, needsChoice: parts.length > 1 && count > UNSPLIT_MESSAGES_MAX };
});

/**
 * Renders the section of the tab "Details" in which the user chooses a faulty node's lies.
 * @param {Menu} menu
 * @param {number} node
 * @param {{ title: string, pick: (title: string) => void }} sectionChoice the title of the round
 *   that is shown, and a callback to change it
 */
export function liesSection({ run, editRun }, node, sectionChoice) {
  const { parts, needsChoice } = splitIntoSections(run, node);
  if (parts.length === 0 || !hasValues(run.trace)) return nothing;
  /** @param {FaultyMessage[]} lines */
  const toggle = (lines) =>
    editRun((moment) =>
      cycleLies(
        moment,
        node,
        lines.map(({ target }) => target),
      ),
    );
  const current = parts.find(({ title }) => title === sectionChoice.title) ?? parts[0];
  const choice = html`<select class="field" aria-label=${t('fault-lies.round')}
    @change=${onValue(sectionChoice.pick)}
    >${options(
      parts.map(({ title }) => title),
      current.title,
      String,
    )}</select>`;
  const renderedSections = (needsChoice ? [current] : parts).map(
    ({ title, groups, lines }) => html`<ul class="answers lie-round">
        <li>${needsChoice ? choice : html`<b>${title}</b>`}</li>
        ${lines.length > 1 ? lieButton(run, t('fault-to-all'), lines, toggle) : nothing}</ul>
      ${groups.map((group) => lieToggles(run, groupSubject(run, group), group, toggle))}`,
  );
  return faultSection('lies', t('fault-lies'), renderedSections);
}
