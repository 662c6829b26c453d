// What the page says to those who teach with it, in German.

export const teaching = Object.freeze({
  ownLesson: 'Eine eigene Lektion',
  cannotOpen: 'Diese Lektion hat Fehler. Behebe sie und öffne sie noch einmal.',
  line: (/** @type {number} */ line) => `Zeile ${line}`,
  unknownLesson: (/** @type {string} */ name) => `Es gibt keine Lektion namens „${name}“.`,
  damaged:
    'Dieser Link zu einer Lektion ist unvollständig oder beschädigt. Lass ihn dir noch ' +
    'einmal geben.',
  correct: 'Text verbessern',
  write: 'Eine Lektion schreiben',
  editor: 'Deine Lektion',
  text: 'Text der Lektion',
  closeEditor: 'Text schließen',
  add: 'Einfügen:',
  saveFile: 'Als Datei speichern',
  copyLink: 'Link kopieren',
  copyFrame: 'HTML für eine Webseite kopieren',
  copied: 'Kopiert.',
  notCopied: 'Dieser Browser lässt die Seite nicht kopieren. Speichere stattdessen eine Datei.',
  tooLong: 'Der Text ist zu lang für einen Link. Speichere ihn als Datei.',
  start: (/** @type {string} */ run) => `# Meine Lektion

Ein Satz, der sagt, worum es in der Lektion geht.

## Erster Schritt

::run{scenario="${run}"}

Sag, worauf man achten soll.
`,
  parts: {
    step: {
      label: 'Schritt',
      text: (/** @type {string} */ run) => `## Nächster Schritt

::run{scenario="${run}"}

Sag, worauf man achten soll.`,
    },
    question: {
      label: 'Frage',
      text: () => `:::question{ask="agreement"}
Werden die loyalen Generäle dasselbe tun?

- \`held\` Ja

  Sag, warum das richtig oder falsch ist.

- \`violated\` Nein

  Sag, warum das richtig oder falsch ist.
:::`,
    },
    goal: {
      label: 'Ziel',
      text: () => `:::goal{want="unbreakable" solution="n=7"}
Ändere die Zahl der Generäle, bis keine Lüge mehr schaden kann.

- \`n=3..9\` Generäle

---

Sag, warum das genügt.
:::`,
    },
    notes: {
      label: 'Notizen',
      text: () => `:::notes
Das siehst nur du, im Fenster mit deinen Notizen.
:::`,
    },
  },
  answerIs: 'Die Antwort',
  openNotes: 'Deine Notizen öffnen',
  notesTitle: 'Notizen zum Vortrag',
  noLesson: 'Es ist keine Lektion offen.',
  noNotes: 'Zu diesem Schritt gibt es keine Notizen.',
  noWindow:
    'Dieser Browser lässt die Seite kein zweites Fenster öffnen. Erlaube es und versuche ' +
    'es noch einmal.',
  nextStep: (/** @type {string} */ heading) => `Danach: ${heading}`,
  lastStep: 'Das ist der letzte Schritt.',
  minutes: (/** @type {number} */ minutes) => `${minutes} min, seit die Notizen offen sind`,
  presenterKeys:
    'Tasten, in beiden Fenstern: Bild ab zeigt die Antwort und geht dann weiter, Bild ' +
    'auf geht zurück, M geht zur nächsten Marke der Zeitleiste, B macht den Bildschirm schwarz, ' +
    'F füllt ihn, C verbirgt die Verräter.',
  /** @param {string} got @param {string[]} allowed */
  noMoment: (got, allowed) =>
    `Dieser Lauf hat keinen Moment namens ${got}. Er hat ${allowed.join(', ')} oder eine Zahl.`,
  saveScorm: 'Als SCORM-Paket speichern',
  noPackage:
    'Das Paket konnte nicht geladen werden. Öffne die Seite unter ihrer Webadresse und ' +
    'versuche es noch einmal.',
  noTasks: 'Füge zuerst eine Frage oder ein Ziel ein: Ein Paket meldet, was davon erledigt ist.',
  /** @param {number} done @param {number} all */
  tasksDone: (done, all) => `Du hast ${done} von ${all} Aufgaben bearbeitet.`,
  yourName: 'Dein Name',
  makeCode: 'Code erstellen',
  code: 'Code für die Lehrperson',
  startAgain: 'Diese Antworten löschen und neu anfangen',
  codeNote:
    'Der Code enthält deinen Namen und deine Antworten. Die Seite sendet nichts: Schicke ' +
    'den Code selbst.',
  checkHomework: 'Hausaufgaben prüfen',
  checkNote:
    'Füge die Codes der Studierenden ein. Die Seite berechnet jede Antwort neu. Sie kann ' +
    'nicht erkennen, wer geantwortet oder geholfen hat.',
  codes: 'Codes',
  noCodes: 'In diesem Text ist kein Code.',
  codeProblem: {
    damaged: 'Dieser Code ist beschädigt.',
    other: 'Dieser Code gehört zu einer anderen Lektion.',
  },
  mark: {
    right: 'richtig',
    wrong: 'falsch',
    missing: 'fehlt',
    shown: 'Lösung gezeigt',
    unchecked: 'nicht prüfbar',
  },
  firstCounts: 'Deine erste Antwort zählt:',
  wasReached: 'Du hast dieses Ziel schon erreicht. Das zählt.',
  wasShown: 'Die Lösung wurde gezeigt, darum zählt diese Aufgabe nicht als richtig.',
  today: 'Rätsel des Tages',
  lies: {
    any: 'Sei der Verräter',
    /** @param {number} told @param {string | null} fewest */
    count: (told, fewest) =>
      `Deine Lügen: ${told}.${fewest === null ? '' : ` So wenige genügen: ${fewest}.`}`,
    game: (/** @type {string} */ run) => `# Sei der Verräter

Wähle die Lügen der Verräter, bis die loyalen Generäle nicht mehr dasselbe tun.

## Sorge dafür, dass die loyalen Generäle nicht einig sind

::run{scenario="${run}"}

Du bestimmst, was die Verräter sagen. Wähle eine Nachricht, um sie zur Lüge oder wieder wahr zu
machen.

:::lies{against="agreement"}
Bring einige loyale Generäle zum Angriff und andere zum Rückzug. Lüge so selten wie möglich.

---

Einige loyale Generäle greifen jetzt an, und andere ziehen sich zurück. Jeder hat getan, was die
meisten seiner Nachrichten sagten.
:::
`,
  },
  accuse: {
    any: 'Finde den Verräter',
    accuse: 'Beschuldigen',
    count: (/** @type {number} */ count) =>
      count === 1 ? 'Es gibt einen Verräter.' : `Es gibt ${count} Verräter.`,
    fits: 'Deine Wahl passt zu den Nachrichten',
    doesNotFit: 'Deine Wahl passt nicht zu den Nachrichten',
    /** @param {number} fitting @param {number} all */
    fitting: (fitting, all) =>
      `${fitting} von ${all} möglichen Antworten passen zu dem, was du gesehen hast.`,
    were: (/** @type {string} */ names) => `Die Rollen waren verborgen. Verräter: ${names}.`,
    game: (/** @type {string} */ run) => `# Finde den Verräter

Sieh dir die Nachrichten an und sag, wer lügt.

## Wer ist der Verräter?

::run{scenario="${run}"}

Spiele den Lauf ab. Ein loyaler Befehlshaber sendet allen denselben Befehl. Ein loyaler General gibt
den Befehl weiter, den er gehört hat.

:::accuse
Wer ist der Verräter?

---

Ein Verräter, der zufällig die Wahrheit sagt, sieht aus wie ein loyaler General. Dann passen mehrere
Antworten.
:::
`,
  },
  cards: {
    title: 'Rollenkarten drucken',
    print: 'Drucken',
    how: 'Gib jeder Person eine Karte und die Zettel, die mit dem Namen darauf beginnen.',
    loyal: 'Du bist loyal.',
    traitor: 'Du bist ein Verräter. Sag es niemandem.',
    commander: (/** @type {string} */ order) =>
      `Dein Befehl ist: ${order}. Schreibe ihn auf alle deine Zettel und verteile sie.`,
    general:
      'Warte auf den Zettel des Befehlshabers. Schreibe seinen Befehl auf alle deine Zettel ' +
      'und verteile sie.',
    lyingCommander: 'Schreibe verschiedene Befehle auf deine Zettel und verteile sie.',
    lyingGeneral:
      'Warte auf den Zettel des Befehlshabers. Schreibe auf deine Zettel, was du ' +
      'willst, und verteile sie. Versuche zu erreichen, dass die loyalen Generäle Verschiedenes ' +
      'tun.',
    commanderEnd: 'Warte dann, bis alle Generäle entschieden haben.',
    count:
      'Zähle dann die Befehle auf allen Zetteln, die du bekommen hast, auch auf dem des ' +
      'Befehlshabers. Tu, was die meisten sagen. Bei Gleichstand: Rückzug.',
    from: (/** @type {string} */ name) => `Von: ${name}`,
    to: (/** @type {string} */ name) => `An: ${name}`,
    order: 'Mein Befehl ist:',
    heard: 'Der Befehlshaber hat mir gesagt:',
    answers: 'Ergebnis',
    win:
      'Die loyalen Generäle gewinnen, wenn alle dasselbe tun und einem loyalen Befehlshaber ' +
      'gehorchen.',
    decision: 'Entscheidung',
  },
  problems: {
    /** @param {number} got @param {number} most */
    long: (got, most) => `Der Text hat ${got} Zeichen. Eine Lektion darf höchstens ${most} haben.`,
    units: {
      characters: 'Zeichen',
      lines: 'Zeilen',
      items: 'Listenpunkte',
      markup: 'der Zeichen * _ ` [ {',
    },
    tooMany: {
      /** @param {number} got @param {string} unit @param {number} most */
      text: (got, unit, most) =>
        `Der Text hat ${got} ${unit}. Erlaubt sind höchstens ${most}. Lange Läufe zählen nicht.`,
      /** @param {number} got @param {string} unit @param {number} most */
      paragraph: (got, unit, most) =>
        `Dieser Absatz hat ${got} ${unit}. Erlaubt sind höchstens ` +
        `${most}. Teile ihn mit einer Leerzeile.`,
    },
    /** @param {number} got @param {number} most */
    deepList: (got, most) =>
      'Diese Liste ist zu tief verschachtelt. Ihr Aufzählungszeichen steht ' +
      `in Spalte ${got}. Erlaubt ist höchstens Spalte ${most}.`,
    notClosed: (/** @type {string} */ fence) =>
      `Dieser Teil ist nicht abgeschlossen. Schreibe ${fence} in eine eigene Zeile, wo er endet.`,
    indented: 'Schreibe ::: an den Anfang der Zeile. Ein Teil kann nicht in einer Liste stehen.',
    outsideStep:
      'Dieser Teil gehört zu keinem Schritt. Setze ihn unter eine Zeile wie: ' +
      '## Erster Schritt',
    noTitle: 'Die Lektion hat keinen Titel. Beginne den Text mit einer Zeile wie: # Meine Lektion',
    noSteps:
      'Die Lektion hat keinen Schritt. Ein Schritt beginnt mit einer Zeile wie: ' +
      '## Erster Schritt',
    manySteps: (/** @type {number} */ most) =>
      `Eine Lektion darf höchstens ${most} Schritte haben.`,
    noRun:
      'Dieser Schritt hat keinen Lauf. Schreibe eine Zeile wie: ' +
      '::run{scenario="v=1&alg=om&n=4&t=1"}',
    unknown: (/** @type {string} */ name) =>
      `Es gibt keinen Teil namens „${name}“. Es gibt ::run, :::question, :::goal, :::lies, ` +
      ':::accuse, :::notes und ::homework.',
    both: 'Dieser Schritt hat schon eine Aufgabe. Beginne für die nächste einen neuen Schritt.',
    /** @param {string} part @param {string} name */
    attribute: (part, name) => `Zu ${part} gehört ${name}="…".`,
    answers: 'Eine Frage braucht eine Liste mit mindestens zwei Antworten.',
    explanation: (/** @type {string} */ value) =>
      `Die Antwort „${value}“ hat keine Erklärung. Schreibe sie darunter, um zwei Leerzeichen ` +
      'eingerückt.',
    settings: 'Ein Ziel braucht eine Liste von Einstellungen, die man ändern kann.',
    reached:
      'Ein Ziel braucht eine Zeile mit --- und darunter, was gesagt wird, wenn es erreicht ' +
      'ist.',
    backticks: 'Jeder Punkt dieser Liste beginnt mit einem Wert in Backticks, zum Beispiel `a`.',
    largeRun: 'Dieser Lauf ist zu groß für eine Lektion. Nimm weniger Teilnehmer.',
    /** @param {string} answer @param {string} choices */
    answerMissing: (answer, choices) =>
      `Die richtige Antwort ist „${answer}“, aber zur Wahl stehen ${choices}.`,
    outOfReach: (/** @type {string} */ solution) =>
      `Mit den Einstellungen der Liste lässt sich die Lösung ${solution} nicht einstellen.`,
    noLies: 'Keine Lügen dieser Verräter erreichen dieses Ziel.',
    reachedBefore: 'Das Ziel ist erreicht, bevor etwas geändert wurde.',
    notReached: (/** @type {string} */ solution) =>
      `Die Lösung ${solution} erreicht das Ziel nicht.`,
  },
});
