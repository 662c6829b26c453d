// What the page says around a lesson, in German. The lessons themselves are files in www/lessons.

export const lessons = Object.freeze({
  learn: 'Lernen',
  title: 'Lektionen',
  intro: 'In jeder Lektion rätst du zuerst. Dann siehst du, was geschieht und warum.',
  numbered: (/** @type {number} */ lesson) => `Lektion ${lesson}`,
  /** @param {number} step @param {number} steps */
  place: (step, steps) => `Schritt ${step} von ${steps}`,
  finished: 'Abgeschlossen',
  close: 'Lektion schließen',
  choose: 'Wähle eine Antwort. Dann läuft die Animation.',
  yourGuess: 'deine Antwort',
  watch: 'Sieh zu, was geschieht.',
  toEnd: 'Zum Ende springen',
  right: 'Richtig',
  wrong: 'Nicht richtig',
  less: 'Eins weniger', more: 'Eins mehr',
  reached: 'Ziel erreicht',
  traitors: (/** @type {string} */ names) => `Verräter in diesem Lauf: ${names}.`,
  faulty: (/** @type {string} */ names) => `Fehlerhaft in diesem Lauf: ${names}.`,
  notYet: 'Noch nicht. Sieh dir an, was schiefgeht.',
  program: 'Das Programm',
  missingLine: 'Die fehlende Zeile', tryLine: 'Diese Zeile versuchen',
  again: 'Noch einmal ansehen',
  back: 'Zurück', next: 'Weiter', skip: 'Überspringen', nextLesson: 'Nächste Lektion',
});
