// Lists the API that Python programs can use, for code completion and for the reference below the
// editor. A test compares the list with the core, and with the type stubs in the Python package.

import { t } from '../../i18n/index.js';

/**
 * Each API name with its parameter list as text; empty for attributes.
 * @satisfies {Record<string, Record<string, string>>}
 */
export const API = {
  handlers: {
    start: '(me)',
    receive: '(me, message)',
    end_round: '(me, round)',
    wake: '(me, name)',
    recover: '(me)',
    request: '(me, command)',
    show: '(me)',
  },
  me: {
    send: '(to, value=None, **fields)',
    broadcast: '(value=None, **fields)',
    decide: '(value)',
    wake_in: '(ms, name=None)',
    cancel: '(name=None)',
    toss: '()',
    reply: '(command, result=None)',
    silent: '(round)',
    sign: '(value)',
    id: '',
    n: '',
    f: '',
    input: '',
    values: '',
    neighbours: '',
    now: '',
    rounds: '',
    value: '',
    round: '',
    disk: '',
  },
  message: { sender: '', value: '', round: '', phase: '', signers: '' },
};

/** @typedef {keyof typeof API} Group */
/** @typedef {{ name: string, parameters: string, code: string, help: string }} Member */

/**
 * Lists one group of the Python API: the handlers, the attributes of `me`, or the attributes of
 * `message`. Each entry has a signature and a translated help text.
 * @param {Group} group
 * @returns {Member[]}
 */
export const membersOf = (group) =>
  Object.entries(API[group]).map(([name, parameters]) => ({
    name,
    parameters,
    code: `${group === 'handlers' ? 'def ' : `${group}.`}${name}${parameters}`,
    help: t(`editor-api-${group}.${name}`),
  }));
