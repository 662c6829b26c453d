// Chooses the lieutenant whose report tree is shown: the selected one, or else the first loyal one.

/** @import { State } from './state.js' */
/** @import { Run } from '../trace/run.js' */

/**
 * @param {Pick<State, 'selection' | 'why' | 'reportTree'>} state
 * @param {Run} run
 * @returns {number | null}  null if there is no lieutenant
 */
export function lieutenantOf(
  { selection, why, reportTree },
  { trace: { header, rows, messages } },
) {
  const { n, bad, commander } = header;
  if (commander === null || n < 2) return null;
  const all = Array.from({ length: n }, (_, node) => node).filter((node) => node !== commander);
  const requested = [
    why === null ? null : rows.node[why],
    selection?.kind === 'node' ? selection.id : null,
    selection?.kind === 'message' ? messages.to[selection.id] : null,
    reportTree?.node ?? null,
  ];
  return (
    requested.find((node) => node !== null && all.includes(node)) ??
    all.find((node) => !bad.includes(node)) ??
    all[0]
  );
}
