### What the page says around a lesson. The lessons themselves are files in www/lessons.

lesson-title = Lektionen
lesson-intro = Jede Lektion hat wenige kurze Schritte. Du siehst zu, rätst und probierst aus.
lesson-tutorial = Tutorial: Schreibe und prüfe dein erstes Programm (auf Englisch)
lesson-course =
    .generals = Die byzantinischen Generäle
    .votes = Mehrheiten
    .payments = Zahlungen und Blockchains
    .replication = Raft, Paxos und PBFT
    .programs = Algorithmen in Python
lesson-step = Schritt { $step } von { $steps }
lesson-finished = Abgeschlossen
lesson-close = Lektion schließen
lesson-choose = Wähle eine Antwort. Dann läuft die Animation.
lesson-number = Gib eine Zahl ein. Dann läuft die Animation.
    .hint = Eine Zahl wie 1200 oder 0,25, ohne Einheit
    .send = Antworten
    .right = Die Antwort ist { $number }.
lesson-your-guess = deine Antwort
lesson-watch = Sieh zu, was geschieht.
lesson-to-end = Zum Ende springen
lesson-right = Richtig
lesson-wrong = Nicht richtig
lesson-less = Eins weniger
lesson-more = Eins mehr
lesson-reached = Ziel erreicht
lesson-unreached = Es geht nicht
lesson-tries =
    So geht es nicht. Versuche noch { $count ->
        [one] eine andere Wahl
       *[other] { $count } andere
    }.
lesson-checking = Das Ergebnis wird berechnet …
lesson-not-yet = Noch nicht. Versuche etwas anderes.
lesson-waiting = Der Lauf wartet auf dich.
lesson-program = Das Programm
lesson-missing-line = Die fehlende Zeile
lesson-try-line = Diese Zeile versuchen
lesson-again = Nochmal
lesson-back = Zurück
lesson-next = Weiter
lesson-skip = Überspringen
lesson-next-lesson = Nächste Lektion
lesson-own-lesson = Eine eigene Lektion
lesson-cannot-open = Diese Lektion hat Fehler. Behebe sie und öffne sie noch einmal.
lesson-line = Zeile { $line }
lesson-unknown-lesson = Es gibt keine Lektion namens „{ $name }“.
lesson-damaged = Dieser Link zu einer Lektion ist unvollständig oder beschädigt. Lass ihn dir noch
    einmal geben.
lesson-answer-is = Die Antwort
lesson-play = Abspielen
lesson-pause = Pause

## The task “Be the traitor”.

lesson-lies-count = Deine Lügen: { $lies }.
