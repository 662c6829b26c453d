### What the page says around a lesson. The lessons themselves are files in www/lessons.

lesson-title = Lektionen
lesson-intro = In jeder Lektion rätst du zuerst. Dann siehst du, was geschieht und warum.
lesson-tutorial = Tutorial: Schreibe und prüfe dein erstes Programm (auf Englisch)
lesson-course =
    .generals = Die byzantinischen Generäle
    .models = Signaturen, Abstürze und Zufall
    .networks = Netze und Blockchains
    .replication = Raft, Paxos und PBFT
    .programs = Algorithmen in Python
lesson-numbered = Lektion { $lesson }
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
lesson-traitors = Verräter in diesem Lauf: { $names }.
lesson-faulty = Fehlerhaft in diesem Lauf: { $names }.
lesson-not-yet = Noch nicht. Sieh dir an, was schiefgeht.
lesson-program = Das Programm
lesson-missing-line = Die fehlende Zeile
lesson-try-line = Diese Zeile versuchen
lesson-again = Noch einmal ansehen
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
lesson-edit = Text verbessern
lesson-answer-is = Die Antwort
lesson-no-lesson = Es ist keine Lektion offen.
lesson-first-counts = Deine erste Antwort zählt:
lesson-was-reached = Du hast dieses Ziel schon erreicht. Das zählt.
lesson-was-shown = Die Lösung wurde gezeigt, darum zählt diese Aufgabe nicht als richtig.
lesson-play = Abspielen
lesson-pause = Pause

## Homework.

homework-tasks-done = Du hast { $done } von { $all } Aufgaben bearbeitet.
homework-your-name = Dein Name
homework-make-code = Code erstellen
homework-code = Code für die Lehrperson
homework-start-again = Diese Antworten löschen und neu anfangen
homework-code-note = Der Code enthält deinen Namen und deine Antworten. Die Seite sendet nichts:
    Schicke den Code selbst.
homework-check = Hausaufgaben prüfen
homework-check-note = Füge die Codes der Studierenden ein. Die Seite bewertet jede Antwort neu. Sie
    kann nicht erkennen, wer geantwortet oder geholfen hat.
homework-codes = Codes
homework-no-codes = In diesem Text ist kein Code.
homework-file-read = Die Antworten aus der Datei sind in ihre Lektion übernommen.
homework-file-empty = { $name } enthält keine Antworten. Die Seite öffnet nur JSON-Dateien, die sie
    gespeichert hat.
homework-same-name = { $count } verschiedene Codes haben diesen Namen.
homework-counted = Codes, die zählen: { $counted } von { $all }.
homework-save = Als CSV speichern
homework-column =
    .name = Name
    .total = Summe
    .note = Hinweis
    .all = Alle
homework-problem =
    .copy = Dieser Code wurde schon abgegeben. Er zählt einmal.
    .damaged = Dieser Code ist beschädigt.
    .other = Dieser Code gehört zu einer anderen Lektion.
homework-mark =
    .right = richtig
    .wrong = falsch
    .missing = fehlt
    .shown = Lösung gezeigt
    .unchecked = nicht prüfbar

## The task “Be the traitor”.

lesson-lies-count = Deine Lügen: { $lies }.
lesson-lies-fewest = So wenige genügen: { $fewest }.

## The runs behind a question about many runs. $fact is the name of a measure.

runs-heading = { $count } Läufe
    .hint = Wähle einen, um ihn zu sehen.
runs-square = Lauf { $run }: { $result }
runs-result = { $fact }: { $value }
    .shipped_lost-0 = der Händler verliert nicht
    .shipped_lost-1 = der Händler verliert
    .agreement-held = Übereinstimmung
    .agreement-violated = Übereinstimmung verletzt
    .agreement-undecided = keine Entscheidung
    .validity-held = Gültigkeit
    .validity-violated = Gültigkeit verletzt
    .validity-vacuous = jeder Wert ist gültig
runs-status =
    .held = erfüllt
    .violated = verletzt
    .undecided = offen
    .vacuous = verlangt nichts
runs-count = { $count } von { $all }
runs-statistic =
    .mean = { $fact }, im Mittel
    .greatest = { $fact }, höchstens
runs-formula = nach der Formel
    .rosenfeld =
        Rosenfeld (2014). Wie in diesen Läufen beginnt der Angreifer mit einem Block Vorsprung und
        hat Zeit aufzuholen.
    .eyal-sirer =
        Eyal und Sirer (2014), Gleichung 8, mit der Rechenleistung und den Gleichständen dieser Läufe.
    .power = Der Anteil eines ehrlichen Miners an den Blöcken ist sein Anteil an der Rechenleistung.
runs-compared = Zum Vergleich, mit { $changes }: { $figure }
