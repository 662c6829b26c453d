// Sentences that only the whole page needs, in German: about a file that is dropped onto it, and
// about the details of the selection.

export const hints = Object.freeze({
  dropHere: 'Ziehe ein Szenario, ein Programm oder eine Lektion zum Öffnen auf die Seite.',
  dropOne: 'Du kannst nur eine Datei auf einmal öffnen.',
  closer: (/** @type {string} */ name) => `${name}: Details zeigen`,
});
