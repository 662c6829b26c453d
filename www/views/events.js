// Shows a searchable list of all events of a run, with one sentence for each. The list is
// virtualized: only the visible rows are in the DOM, so even hundreds of thousands of events scroll
// smoothly.

import { bisectRight, range } from 'd3-array';
import { classMap } from 'lit/directives/class-map.js';
import { html } from 'lit';
import { t } from '../i18n/index.js';
import { iconButton } from '../ui/buttons.js';
import { coloredText, plainText, shapeIcon } from '../ui/values.js';
import { readEvent, eventTextWithOutput } from '../ui/events.js';
import * as icons from '../ui/icons.js';
import { defineView, isHovered, withInputValue, textScale } from '../ui/view.js';
import { noRunNote } from './placeholder.js';
import { timeInRun } from '../ui/names.js';

/** @import { Store } from '../store/store.js' */
/** @import { Run } from '../trace/run.js' */
/**
 * @typedef {{ query: string, event: number | null, searched: number }} Search `event` is the
 *   current match, and `searched` counts the events that were examined
 */

const ROW_PX = 76;
/**
 * The maximum height of the list, because browsers cannot scroll a much taller element. In longer
 * lists, the rows move faster than the scroll position.
 */
const HEIGHT_PX_MAX = 8_000_000;
/** How many rows are rendered above and below the visible ones. */
const OVERSCAN_ROWS = 3;
/** How many events one press of a button searches, so that the page never hangs. */
const EVENTS_PER_SEARCH_MAX = 20_000;

/**
 * Computes which rows of the virtualized list to render at a scroll position. Also returns the
 * height of the list and the offset of the first rendered row.
 * @param {number} length
 * @param {number} scrollTop
 * @param {number} viewport the height of the visible area, in px
 * @param {number} [row] the height of a row
 */
export function visibleWindow(length, scrollTop, viewport, row = ROW_PX) {
  const height = Math.min(length * row, HEIGHT_PX_MAX);
  const scale = height > viewport ? (length * row - viewport) / (height - viewport) : 1;
  const virtualScrollTop = scrollTop * scale;
  const first = Math.max(Math.floor(virtualScrollTop / row) - OVERSCAN_ROWS, 0);
  const last = Math.min(Math.ceil((virtualScrollTop + viewport) / row) + OVERSCAN_ROWS, length);
  return { height, scale, first, last, top: first * row - virtualScrollTop + scrollTop };
}

/**
 * Finds the next event whose description contains the query, searching forwards or backwards and
 * wrapping around at the end.
 * @param {Run} run
 * @param {string} query
 * @param {{ from: number, step: 1 | -1, limit?: number }} options
 */
export function findEvent(run, query, { from, step, limit = EVENTS_PER_SEARCH_MAX }) {
  const { length } = run.trace.events;
  const needle = query.trim().toLowerCase();
  const count = needle === '' ? 0 : Math.min(length, limit);
  for (let i = 0; i < count; i++) {
    const event = (((from + step * i) % length) + length) % length;
    const sentence = plainText(eventTextWithOutput(run, event));
    if (sentence.toLowerCase().includes(needle)) return { event, searched: i + 1 };
  }
  return { event: null, searched: count };
}

/**
 * The event to highlight: the search match if the playhead is still at it, or else the last event
 * up to the playhead.
 * @param {Store} store
 * @param {number | null} match
 */
function currentEvent(store, match = null) {
  const times = store.run()?.trace.events.time ?? [];
  const { now } = store.state();
  return match !== null && times[match] === now ? match : bisectRight(times, now) - 1;
}

/**
 * Searches the events for the next or previous match of the query, moves the playhead to that
 * event, and returns the new state of the search.
 * @param {Store} store
 * @param {Search} last
 * @param {1 | -1} step
 * @returns {Search}
 */
function continueSearch(store, last, step) {
  const run = store.run();
  if (!run) return last;
  const skipped = last.event === null ? last.searched : 0;
  const from = currentEvent(store, last.event) + step * (1 + skipped);
  const { event, searched } = findEvent(run, last.query, { from, step });
  if (event !== null) store.dispatch({ type: 'seek', now: run.trace.events.time[event] });
  return { query: last.query, event, searched: skipped + searched };
}

/**
 * @param {Store} store
 * @param {Search} search
 * @param {(search: Search) => void} onChange
 */
function searchBar(store, search, onChange) {
  const { event: id, searched } = search;
  const isComplete = searched >= (store.run()?.trace.events.length ?? 0);
  const failure = t(isComplete ? 'events-find.none' : 'events-find.unfinished', { searched });
  const edit = withInputValue((query) => onChange({ query, event: null, searched: 0 }));
  const find = (/** @type {1 | -1} */ step) => (/** @type {Event} */ event) => {
    event.preventDefault();
    onChange(continueSearch(store, search, step));
  };
  return html`<form class="buttons log-find" role="search" @submit=${find(1)}>
    <input class="field" type="search" maxlength="80" .value=${search.query}
      aria-label=${t('events-find')} placeholder=${t('events-find')} @input=${edit}>
    ${iconButton('find-previous', icons.stepBack, t('events-find.previous'), find(-1))}
    <button class="tool" data-action="find-next" aria-label=${t('events-find.next')}
      title=${t('events-find.next')}>${icons.stepForward}</button>
    <span class="small quiet" role="status">${id === null && searched > 0 ? failure : ''}</span>
  </form>`;
}

/**
 * Renders an event as a button with the shape of its value, its time and its description. Hovering
 * highlights its message, and clicking seeks to it.
 * @param {Store} store
 * @param {Run} run
 * @param {number} event
 * @param {number | null} match
 */
function eventRow(store, run, event, match) {
  const current = currentEvent(store);
  const { letter, message, lie, tick } = readEvent(run, event);
  const classes = {
    'event-now': event === current,
    'event-later': event > current,
    'event-found': event === match,
    'event-lie': lie,
  };
  const hover = (/** @type {number | null} */ id) =>
    store.dispatch({ type: 'hover', target: id === null ? null : { kind: 'message', id } });
  return html`<li aria-setsize=${run.trace.events.length} aria-posinset=${event + 1}>
    <button class="event ${classMap(classes)}" aria-current=${event === current}
      @pointerenter=${() => hover(message)} @pointerleave=${() => hover(null)}
      @click=${() => store.dispatch({ type: 'seek', now: tick })}>
      <span class="event-sign value-${letter?.[0]}">${letter && shapeIcon(letter)}</span>
      <span class="event-dated">
        <span class="event-when">${timeInRun(run, tick, event)}</span>
        <span class="event-text">${coloredText(eventTextWithOutput(run, event))}</span>
      </span>
    </button>
  </li>`;
}

export const mount = defineView(({ el, store, query, update, persistentState }) => {
  const input = persistentState({
    search: /** @type {Search} */ ({ query: '', event: null, searched: 0 }),
  });
  let viewport = 0;
  const rowHeight = () => ROW_PX * textScale();
  function measure() {
    const { scrollTop = 0, clientHeight = 0 } = query('.log-list') ?? {};
    return visibleWindow(
      store.run()?.trace.events.length ?? 0,
      scrollTop,
      clientHeight,
      rowHeight(),
    );
  }
  function scrollToCurrent() {
    const list = query('.log-list');
    viewport = list.clientHeight;
    const middle = (currentEvent(store, input.search.event) + 0.5) * rowHeight();
    list.scrollTop = (middle - viewport / 2) / measure().scale;
    update();
  }
  /** @param {Search} next */
  function setSearch(next) {
    input.search = next;
    if (input.search.event === null) update();
    else scrollToCurrent();
  }
  return {
    reads: ['now', 'preview', 'phase'],
    responsive: true,
    render(state, run) {
      const { first, last } = measure();
      const rows =
        run && range(first, last).map((event) => eventRow(store, run, event, input.search.event));
      return html`${searchBar(store, input.search, setSearch)}
        <div class="log-list" @scroll=${update}>
          ${run ? null : noRunNote(state)}
          <div class="log-spacer"><ol class="log-window">${rows}</ol></div>
        </div>`;
    },
    updated(state, previous) {
      const { height, top } = measure();
      query('.log-spacer').style.blockSize = `${height}px`;
      query('.log-window').style.transform = `translateY(${top}px)`;
      const hasMoved = state.now !== previous?.now || state.phase !== previous.phase;
      const isResized = query('.log-list').clientHeight !== viewport;
      if (isResized || (hasMoved && !isHovered(el))) scrollToCurrent();
    },
  };
});
