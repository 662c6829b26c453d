// The sentences about drafts and their storage, in German.

export const drafts = {
  title: 'Deine Entwürfe',
  intro:
    'Dieser Browser speichert deine Programme und Lektionen, während du tippst. Er kann sie ' +
    'löschen, etwa wenn du ein privates Fenster schließt. Speichere Wichtiges auch als Datei.',
  none: 'Du hast keine Entwürfe.',
  kinds: { python: 'Programm', lesson: 'Lektion', answers: 'Antworten' },
  saveFile: 'Als Datei speichern',
  remove: 'Löschen',
  undo: 'Rückgängig',
  removed: (/** @type {string} */ title) => `„${title}“ ist gelöscht.`,
  newLesson: 'Neue Lektion',
  restored:
    'Das ist dein Entwurf. Er wurde noch nicht ausgeführt. Der Lauf und seine Ergebnisse ' +
    'gehören zum Programm vor deinen Änderungen.',
  notShared: 'Deine letzten Änderungen am Programm sind nicht im Link. Führe es zuerst aus.',
  showOriginal: 'Das Programm dieses Laufs zeigen',
  unsaved:
    'Deine Arbeit ist nicht gespeichert, weil der Speicher dieses Browsers gesperrt oder ' +
    'voll ist. Speichere sie als Datei:',
  answersRead: 'Die Antworten aus der Datei sind in ihre Lektion übernommen.',
  noAnswers: (/** @type {string} */ name) =>
    `${name} enthält keine Antworten. Die Seite öffnet ` +
    'nur JSON-Dateien, die sie gespeichert hat.',
};
