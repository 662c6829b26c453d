// Which runs can be played on paper.

/** @import { State } from '../store/state.js' */

/** With more generals, a class would need too much time to write the slips. */
const GENERALS_MAX = 10;

/** Whether the run can be played on paper: generals who pass on what they heard once. The cards
 * show the roles, so they must not be hidden.
 * @param {Pick<State, 'preview' | 'hideTraitors'>} state */
export function canPrint({ preview, hideTraitors }) {
  const valid = preview?.valid;
  return Boolean(
    !hideTraitors && valid?.traits.commander && valid.values.m === '1' && valid.n <= GENERALS_MAX,
  );
}
