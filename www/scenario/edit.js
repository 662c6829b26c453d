// Defines the types of an edit, which turns the displayed run into a new scenario.

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */

/** @typedef {{ run: Run, scenario: string, parsed: ParsedScenario, now: number }} RunAtPlayhead */
/**
 * A fault to add to the schedule. `message` is a message id in the trace. `value` is a delay in
 * ticks, the name of a new value, or the command of a request, depending on `kind`.
 * @typedef {{ kind: 'heal' }
 *   | { kind: 'corrupt' | 'restore' | 'crash' | 'restart' | 'timeout', node: number }
 *   | { kind: 'win' | 'publish', node: number }
 *   | { kind: 'isolate', nodes: number[] }
 *   | { kind: 'cut', node: number, peer: number }
 *   | { kind: 'request', node: number, value: string }
 *   | { kind: 'drop', message: number }
 *   | { kind: 'delay' | 'duplicate' | 'alter', message: number, value: number | string }} Fault
 */
/**
 * @typedef {{ kind: Fault['kind'], message?: number }} FaultTiming the parts of a fault that
 *   determine when it applies
 */
/**
 * Describes the user's last edit, so that the page can narrate it. For an edit of a message, `node`
 * is the sender and `peer` is the receiver. `continuesRun` is true if the new run goes on from the
 * state that the user saw.
 * @typedef {{ kind: Fault['kind'] | 'say' | 'remove' | 'input'
 *   | 'edges' | 'order', tick: number, node?: number, peer?: number, value?: number | string,
 *   nodes?: number[], count?: number, continuesRun?: boolean }} FaultEdit
 */
/**
 * The result of an edit. `text` is the new scenario, and `droppedCount` is the number of later
 * schedule entries that the edit removed.
 * @typedef {{ text: string, edit: FaultEdit, droppedCount?: number }} EditedRun
 */
/** @typedef {(moment: RunAtPlayhead) => EditedRun | null} Edit null if nothing is to change */

export {};
