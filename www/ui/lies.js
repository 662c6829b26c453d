// Renders the toggle buttons with which the user chooses what a faulty node says. Each button
// represents one message, and shows its receiver and value. The buttons appear at the top of the
// "Details" tab, and in the lesson task “Be the traitor”.

import { group, sum } from 'd3-array';
import { html, nothing } from 'lit';
import { capitalize, t, tFor } from '../i18n/index.js';
import { faultyMessageGroups, faultyMessages, setLies } from '../scenario/lies.js';
import { messagesCarryValues } from '../trace/fields.js';
import { memoizeLast } from '../trace/memoize.js';
import { valueNames } from '../trace/votes.js';
import { sendableValueText, faultSection, sendableValues } from './fault-menus.js';
import { selectOptions } from './setting-fields.js';
import { nodePhraseFor } from './names.js';
import { coloredText, valueLabel } from './values.js';
import { withInputValue } from './view.js';

/** @import { RunAtPlayhead } from '../scenario/edit.js' */
/** @import { FaultyMessage, MessageGroup } from '../scenario/lies.js' */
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
  t(index.votes.phasesPerRound > 1 ? 'fault-subject.phase' : 'fault-subject.round', {
    round,
    phase,
  });

/**
 * Returns a label for a group of messages from a faulty node. The label lists the messages' kinds
 * if a Python program sent them, and otherwise says whose value they relay.
 * @param {Run} run
 * @param {MessageGroup} group
 * @returns {string} empty if the round alone identifies the group
 */
export function groupSubject({ trace: { header, hops } }, { path, kinds }) {
  if (kinds.size > 0 || hops.length === 0) return [...kinds].join(', ');
  const earlier = path.slice(0, -1).map(nodePhraseFor(header));
  const node = earlier.pop();
  const subject = ['order', 'said', 'report'][path.length - 1] ?? 'relayed';
  return tFor(header, `fault-subject.${subject}`, { node, from: earlier.join(' › ') });
}

/**
 * Renders the toggle button for one message or several. It shows a value only if all the messages
 * have it.
 * @param {Run} run
 * @param {string} label
 * @param {FaultyMessage[]} messages
 * @param {(messages: FaultyMessage[]) => void} toggle
 */
function lieButton({ trace: { header } }, label, messages, toggle) {
  const [{ says, target }] = messages;
  const isChosen = messages.every((line) => line.isChosen);
  const index = valueNames(header).indexOf(says ?? '');
  const value =
    index < 0 ? coloredText(sendableValueText(header, says)) : valueLabel(header, index);
  return html`<li><button class="answer" data-lie=${messages.length > 1 ? 'all' : target}
    ?data-chosen=${isChosen} @click=${() => toggle(messages)}
    ><span>${label}</span> ${messages.every((line) => line.says === says) ? value : '…'}</button></li>`;
}

/**
 * Renders a toggle button for each message of a group.
 * @param {Run} run
 * @param {string} legend
 * @param {MessageGroup} group
 * @param {(messages: FaultyMessage[]) => void} toggle
 */
export function lieToggles(run, legend, { messages }, toggle) {
  const name = nodePhraseFor(run.trace.header);
  const buttons = messages.map((line) => lieButton(run, capitalize(name(line.to)), [line], toggle));
  return html`<fieldset class="lie-form"><legend>${legend}</legend>
    <ul class="answers">${buttons}</ul></fieldset>`;
}

/**
 * Returns the edit that makes a faulty node send the next value in the given messages. Repeated
 * clicks cycle through all values and then silence. The first click, which overrides the node's
 * strategy, never chooses silence.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 * @param {string[]} targets the names of the messages in the schedule
 */
export function cycleLies(moment, node, targets) {
  const messages = faultyMessages(moment.run, node).filter(({ target }) =>
    targets.includes(target),
  );
  if (messages.length === 0) return null;
  const isChosen = messages.every((line) => line.isChosen);
  const choices = [...sendableValues(moment), ...(isChosen ? [null] : [])];
  const next = choices[(choices.indexOf(messages[0].says) + 1) % choices.length];
  return setLies(moment, node, targets, next);
}

/**
 * Splits a faulty node's messages into sections for display: one per round, or several if a round
 * has very many messages. `showsOneAtATime` is true if there are so many that only one section is
 * shown at a time.
 */
const splitIntoSections = memoizeLast((/** @type {Run} */ run, /** @type {number} */ node) => {
  const rounds = group(faultyMessageGroups(run, node), (one) => roundHeading(run, one));
  const sections = [...rounds].flatMap(([title, groups]) => {
    const messages = groups.flatMap((one) => one.messages);
    if (messages.length <= ROUND_MESSAGES_MAX || groups.length === 1)
      return { title, groups, messages };
    return groups.map((one) => ({
      title: `${title} · ${groupSubject(run, one)}`,
      groups: [one],
      messages: one.messages,
    }));
  });
  const count = sum(sections, ({ messages }) => messages.length);
  return { sections, showsOneAtATime: sections.length > 1 && count > UNSPLIT_MESSAGES_MAX };
});

/**
 * Renders the section of the "Details" tab in which the user chooses a faulty node's lies.
 * @param {Menu} menu
 * @param {number} node
 * @param {{ title: string, pick: (title: string) => void }} sectionChoice `title` names the round
 *   that is shown, and `pick` switches to another round
 */
export function liesSection({ run, editRun }, node, sectionChoice) {
  const { sections, showsOneAtATime } = splitIntoSections(run, node);
  if (sections.length === 0 || !messagesCarryValues(run.trace)) return nothing;
  /** @param {FaultyMessage[]} messages */
  const toggle = (messages) =>
    editRun((moment) =>
      cycleLies(
        moment,
        node,
        messages.map(({ target }) => target),
      ),
    );
  const current = sections.find(({ title }) => title === sectionChoice.title) ?? sections[0];
  const choice = html`<select class="field" aria-label=${t('fault-lies.round')}
    @change=${withInputValue(sectionChoice.pick)}
    >${selectOptions(
      sections.map(({ title }) => title),
      current.title,
      String,
    )}</select>`;
  const renderedSections = (showsOneAtATime ? [current] : sections).map(
    ({ title, groups, messages }) => html`<ul class="answers lie-round">
        <li>${showsOneAtATime ? choice : html`<b>${title}</b>`}</li>
        ${messages.length > 1 ? lieButton(run, t('fault-to-all'), messages, toggle) : nothing}</ul>
      ${groups.map((one) => lieToggles(run, groupSubject(run, one), one, toggle))}`,
  );
  return faultSection('lies', t('fault-lies'), renderedSections);
}
