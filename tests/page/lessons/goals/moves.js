// Plays a goal as a student who presses at random whatever the step offers, at any moment of the run.

import { range } from 'd3-array';
import { isAtEnd } from '../../../../www/scenario/fault-timing.js';
import { selectAction } from '../../../../www/store/state.js';
import { startTick } from '../../../../www/lessons/settings.js';
import { applyFault, canTimeOut, createMenuContext } from '../../../../www/ui/fault-menus.js';
import { createActionBar } from '../../../../www/views/stage/actions.js';
import { stageOf } from '../../support/gestures.js';
import { listenersIn, panelOf } from '../../support/worksheet.js';

/** @import { Pick } from '../../support/random.js' */
/** @typedef {ReturnType<typeof import('../../support/lesson-page.js').lessonPage>} Page */
/** @typedef {() => unknown} Move */

/** What a student might write into the gap of a program. */
const LINES = [
  'me.broadcast(message.value)',
  'me.broadcast(me.heard[0])',
  '[me.send(node, message.value) for node in range(1, me.n)]',
  'me.broadcast(me.input)',
  'me.send(1, message.value)',
  'me.heard = {0: me.input}',
  'me.decide(message.value)',
];

/** @type {(template: unknown) => Move[]} */
const buttonsIn = (template) => listenersIn(template, 'click').map((press) => () => press({}));

/**
 * The buttons that fire a timer or choose a winner.
 * @param {Page} page
 * @returns {Move[]}
 */
function toolMoves({ store, commands }) {
  const menu = store.state().rules.canMove && createMenuContext(store, commands);
  if (!menu) return [];
  if (store.state().rules.parts.includes('winners'))
    return buttonsIn(menu.run.ui.lesson?.winnerButtons?.(menu));
  if (!store.state().rules.parts.includes('timeouts') || isAtEnd(menu)) return [];
  return range(menu.parsed.n)
    .filter((node) => canTimeOut(menu, node))
    .map((node) => () => applyFault(menu, { kind: 'timeout', node }));
}

/**
 * Returns a function that makes one random move. It may first move the playhead, or select a node.
 * @param {Page} page
 * @param {Pick} pick
 */
export function randomPlayer(page, pick) {
  const { store, commands, control, settle } = page;
  const bar = createActionBar(store, commands, () => {});
  const barMoves = () => buttonsIn(bar.render(store.state(), store.run()));
  const stage = stageOf({ store, editRun: commands.editRun });
  const anyNode = () => pick(...range(store.state().preview?.parsed?.n ?? 1));

  // A goal that takes several moves is hardly ever reached by a student who keeps rewinding.
  const movesPlayhead = pick(true, true, false);

  /** @returns {Move[]} */
  function offeredMoves() {
    const state = store.state();
    const [setting] = Object(control.step().task).settings;
    // Several presses of a stepper reach any value of its range.
    const values = setting?.key === 'line' ? LINES : (setting?.range ?? []);
    if (values.length > 0)
      return values.map(
        (/** @type {string} */ value) => () => control.change({ [setting.key]: value }),
      );
    if (!state.rules.canMove) return buttonsIn(panelOf(page));
    const targets = state.rules.gestures.length ? stage.controls() : [];
    return [
      // The last button of the bar only closes it.
      ...barMoves().slice(0, -1),
      ...targets.map(
        ({ edit }) =>
          () =>
            commands.editRun(edit),
      ),
      ...toolMoves(page),
      ...pick([], [], [...buttonsIn(panelOf(page)), commands.undo]),
    ];
  }

  return async function move() {
    const { now, ticks } = store.state();
    const start = startTick(control.step().scenario);
    const middle = Math.round((ticks * pick(...range(1, 40))) / 40);
    if (movesPlayhead)
      store.dispatch({ type: 'seek', now: pick(0, start, now, middle, middle, ticks) });
    store.dispatch(selectAction('node', anyNode()));
    await settle();
    await pick(...offeredMoves())?.();
    if (store.state().picked) {
      store.dispatch({ type: 'pick', node: anyNode() });
      await barMoves()[0]?.();
      store.dispatch({ type: 'pick', node: null });
    }
    do await settle();
    while (store.state().isOpening || page.phase() === 'checking');
  };
}
