// The logs of the peers side by side, if their program keeps one.

/** @type {import('../index.js').View} */
export const logs = {
  name: 'logs',
  applies: ({ editable, payments }, { py }) =>
    editable && !payments && /\bme\.log\b/.test(decodeURIComponent(py ?? '')),
  load: () => import('./view.js'),
};
