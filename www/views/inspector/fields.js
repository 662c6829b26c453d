// The named fields of a message, and the state and timers of a node, as parts of a card.

import { html } from 'lit';
import { errorText } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';
import { clipped, dataText, fieldsOf, kindOf } from '../../trace/fields.js';
import { hasStates, statesAt } from '../../trace/node-state.js';
import { itemName } from '../../ui/item-names.js';

/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Field, Tagged } from '../../trace/fields.js' */

const words = strings.votes;
/** The most characters of a value. */
const VALUE_MAX = 1000;
/** The most characters of a name, and the most timers that are listed. */
const [NAME_MAX, TIMERS_MAX] = [32, 8];

/** @param {string} name @param {string} text */
const line = (name, text) => html`<div class="fact"><dt>${clipped(name, NAME_MAX)}</dt>
  <dd class="wraps"><code>${clipped(text, VALUE_MAX)}</code></dd></div>`;

/** @param {Field[]} fields */
const lines = (fields) =>
  fields.map(([name, data]) => {
    const error = /** @type {Tagged | null} */ (data)?.error;
    return error
      ? html`<div class="fact"><dt>${name}</dt>
    <dd class="wraps lie">${errorText(error)}</dd></div>`
      : line(name, dataText(data));
  });

/** @param {Trace} trace @param {number} id */
export function messageFields(trace, id) {
  const kind = kindOf(trace, id);
  return html`<dl class="facts">${kind ? line(words.kind, kind) : null}
    ${lines(fieldsOf(trace, id))}</dl>
    ${
      id >= (trace.header.fields_truncated ?? Infinity)
        ? html`<p class="small quiet">${words.fieldsTruncated}</p>`
        : null
    }`;
}

/** After gossip, a program has one state for each payment.
 * @param {State} state @param {Run} run @param {number} node */
export function nodeState({ t, names, hideTraitors }, { trace, index }, node) {
  if (hideTraitors) return null;
  if (!hasStates(trace, t)) return html`<p class="small quiet note">${words.statesTruncated}</p>`;
  const states = statesAt(trace, t, node).filter(
    ({ about }) => about === null || trace.header.traits.editable,
  );
  return states.map(({ about, fields, timers }) => {
    const item = about === null ? null : index.items?.item(about);
    return html`<section class="part" data-part="state">
      <h3>${words.variables}${item ? ` · ${itemName(names, item)}` : ''}</h3>
      <dl class="facts">${lines([...fields])}${timers.slice(0, TIMERS_MAX).map(
        ({ name, due }) =>
          html`<div class="fact"><dt>${words.timer(clipped(name, NAME_MAX))}</dt>
          <dd>${words.firesIn(Math.ceil(Math.max(0, due - t) / 1000))}</dd></div>`,
      )}</dl>
      ${
        timers.length > TIMERS_MAX
          ? html`<p class="quiet">+${timers.length - TIMERS_MAX}</p>`
          : null
      }</section>`;
  });
}
