// The actions that free play offers at the playhead, as a user finds them: the buttons below the
// stage and in Details, and the targets on the stage.

import { nothing } from 'lit';
import { card } from '../../../www/views/details/view.js';
import { createActionBar } from '../../../www/views/stage/actions.js';
import { stageOf } from './gestures.js';
import { buttonsIn } from './template.js';

/** The buttons of Details that change the run. The others select or seek. */
const EDITS = /data-(fault|lie|remove-fault)=/;

/**
 * @param {import('./commands.js').Page} page with a selected node or message
 * @param {number[]} group the nodes that the user picks if an action asks for several. The first is
 *   the selected one
 * @returns {{ label: string, markup: string, value?: string, press: () => unknown }[]}
 */
export function offeredActions(page, group) {
  const { store, editRun } = page;
  const bar = createActionBar(store, page, () => {});
  const barButtons = () => buttonsIn(bar.render(store.state(), store.run()));
  /** Picks the group, and returns the button that confirms it, unless that is disabled. */
  function pickGroup(button) {
    button.press();
    for (const node of group.slice(1)) store.dispatch({ type: 'pick', node });
    return barButtons().find(({ markup }) => markup.includes('data-action="picked"'));
  }
  const buttons = barButtons()
    .filter(({ markup }) => !/aria-pressed=true|data-action=deselect/.test(markup))
    .flatMap((button) => {
      if (!button.label.includes('…')) return button;
      const isPossible = pickGroup(button);
      store.dispatch({ type: 'pick', node: null });
      return isPossible ? { ...button, press: () => pickGroup(button).press() } : [];
    });
  const details = card(store.state(), store, page, nothing, { title: '', pick() {} });
  const targets = stageOf(page)
    .controls()
    .map(({ name, hint, edit }) => ({ label: hint, markup: name, press: () => editRun(edit) }));
  return [...buttons, ...buttonsIn(details).filter(({ markup }) => EDITS.test(markup)), ...targets];
}
