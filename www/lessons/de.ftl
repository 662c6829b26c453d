## What the page says around a lesson. The lessons themselves are in content/.

lesson-course =
    .generals = Die byzantinischen Generäle
    .votes = Mehrheitsentscheide
    .payments = Zahlungen und Blockchains
    .replication = Raft, Paxos und PBFT
    .programs = Algorithmen in Python
lesson-tutorial = Tutorial: Schreibe und prüfe dein erstes Programm (auf Englisch)
lesson-assignments = Aufgaben
    .intro = Schreibe einen Algorithmus in Python und finde heraus, welche Testfälle er besteht.
lesson-step = Schritt { $step } von { $steps }
lesson-steps = Schritte
lesson-step-link =
    { $credit ->
        [earned] { lesson-step }: erledigt
        [open] { lesson-step }: noch offen
       *[none] { lesson-step }
    }
lesson-no-credit = Dieser Schritt zählt noch nicht, weil dir die Lösung gezeigt wurde.
    .retry = Selbst versuchen
lesson-finished = Abgeschlossen
lesson-close = Lektion schließen
lesson-scroll = Unten geht es weiter
lesson-number = Gib eine Zahl ohne Einheit ein, etwa 1200 oder 0,25.
lesson-answer = Antworten
    .delete = Letzten Buchstaben löschen
lesson-unreadable = Diese Antwort lässt sich nicht prüfen. { $hint }
lesson-your-guess = Deine Antwort
lesson-wrong = Nicht ganz. Richtig ist
lesson-watch = Schau, was passiert.
lesson-to-end = Zum Ergebnis springen
lesson-right = Richtig
lesson-less = Verringern
lesson-more = Erhöhen
lesson-reached = Ziel erreicht
lesson-solution = Lösung
lesson-unreached = Es ist unmöglich
lesson-tries =
    So klappt es nicht. Probiere noch { $count ->
        [one] eine weitere Kombination
       *[other] { $count } weitere Kombinationen
    }.
lesson-checking = Das Ergebnis wird berechnet …
lesson-not-yet = So klappt es noch nicht. Probiere weiter.
lesson-puzzle =
    { $count ->
        [one] Noch 1 Zug
       *[other] Noch { $count } Züge
    }
    .failed = Noch nicht gelöst.
    .play = Testen
lesson-waiting = Der Lauf pausiert, bis du deinen Zug machst.
lesson-program = Das Programm
lesson-missing-line = Die fehlende Zeile
lesson-try-line = Testen
lesson-again = Von vorn
lesson-back = Zurück
lesson-next = Weiter
lesson-skip = Überspringen
lesson-next-lesson = Nächste Lektion
lesson-opening = Die Lektion wird geöffnet …
lesson-own-lesson = Deine eigene Lektion
lesson-cannot-open = Diese Lektion enthält Fehler. Behebe sie und öffne die Lektion erneut.
lesson-answer-is = Antwort

lesson-lies-list = Deine Nachrichten als Liste zeigen
lesson-lies-count = Lügen bisher: { $lies }

## Exercises and worksheets

lesson-practise = Üben
lesson-another = Neue Aufgabe
lesson-drawing = Die Aufgabe wird vorbereitet …
worksheet-hint =
    .letters =
        { $count ->
            [one] Gib einen Buchstaben ein.
           *[other] Gib { $count } Buchstaben ein.
        } Erlaubt sind { $letters }.
    .count = Gib eine ganze Zahl ein.
    .probability = Gib einen Bruch wie 2/3 ein oder runde auf drei gültige Ziffern, etwa 0,667 oder
        66,7 %.
    .seconds = Gib die Zeit in Sekunden ein.
worksheet-wrong-letter = (falsch)
worksheet-score = { $right } von { $count } richtig
worksheet-done = Ende der Aufgabe
worksheet-no-blanks = Ein Arbeitsblatt braucht eine Liste von Lücken, zum Beispiel: - `messages` Wie
    viele Nachrichten werden gesendet?
worksheet-unknown = Eine Lücke namens „{ $name }“ gibt es nicht. Möglich sind: { $allowed }. Dabei
    steht N für die ID eines Knotens.
worksheet-unfit = Die Lücke „{ $name }“ passt nicht zu diesem Szenario. Sie braucht { $needs }
worksheet-needs =
    .votes = einen loyalen Leutnant in OM(1) oder OM(2), mit der rekursiven Regel, ohne benannte
        Werte und mit höchstens 10 Generälen.
        Jede Nachricht muss ankommen, und keine Lüge darf zufällig sein. Zweige gibt es
        nur in OM(2), und zwar einen für jeden anderen Leutnant.
    .cost = einen Lauf von OM(m) mit Befehlshaber und ohne benannte Werte. Jede Nachricht muss
        gesendet werden und ankommen.
    .round = alg=neighbours mit update=sync und höchstens 12 Knoten. Nicht erlaubt sind Fehler,
        zufällig gefragte Nachbarn (sample), ein Münzwurf bei Gleichstand und ein Zeitlimit.
    .voter = alg=neighbours mit sample=1 und update=random auf einem zusammenhängenden Graphen mit
        höchstens 12 Knoten, ohne Fehler und ohne Zeitlimit. A und B müssen beide vorkommen, andere
        Werte nicht. Für die Frage nach Änderungen muss die Chance von A unter 50 % liegen.
    .attack = alg=lottery mit strategy=private und höchstens 6 Bestätigungen. Der Angreifer muss
        weniger als die Hälfte der Rechenleistung haben. Das Netz muss der Voreinstellung
        entsprechen, block_time muss mindestens das Hundertfache von delay sein, und der Lauf
        braucht genug Blöcke, etwa blocks=200.
    .forks = alg=lottery mit dem voreingestellten Netz. Alle Miner müssen ehrlich sein, und der
        genannte Miner muss Rechenleistung haben. Für die Wahrscheinlichkeit eines Forks ist
        außerdem jitter=0 nötig.
worksheet-same-letter = Alle Antworten bestehen aus demselben Buchstaben und wären deshalb leicht zu
    erraten.
lesson-problem-no-draw = Keine der Einstellungen, die aus diesen Bereichen gezogen wurden, ergibt
    eine brauchbare Aufgabe. { $problem }
lesson-problem-placeholder = Den Platzhalter { $got } gibt es nicht. Dieser Lauf hat folgende
    Einstellungen: { $allowed }.

## The tree of OM(2) as a worksheet with buttons. The generals have the texts of its blanks.

lesson-worksheet = Abbildung zur Übung
worksheet-values = Die bisherigen Werte
worksheet-solution = Abbildung der Lösung. Die Werte stehen im Text der Lektion.
worksheet-wrong = Nicht ganz.
worksheet-your-answer = deine Antwort
worksheet-go-on = richtig – drücke hier, um weiterzumachen
worksheet-right = Richtig. Hier ist die nächste Frage.
worksheet-own-picture = Ein Arbeitsblatt mit ask="…" zeigt seine eigene Abbildung eines festen
    Laufs. Deshalb darf sein Schritt weder ::show, ::world oder ::remark noch draw="…" enthalten.
worksheet-ask = Ein Arbeitsblatt kann nicht nach „{ $got }“ fragen. Schreibe ask="votes of 2" für
    den Baum von General 2, oder lass ask weg und liste die Lücken zum Ausfüllen auf.
worksheet-no-tree = Dieses Arbeitsblatt gibt es nur für OM(2) mit der rekursiven Regel und höchstens
    { $max } Generälen.

## The views of a step

lesson-picture = Bild
lesson-trial = Du hast alle Möglichkeiten ausprobiert
    .result =
        { $count ->
            [0] funktioniert in jeder Welt
            [one] versagt in Welt { $worlds }
           *[other] versagt in den Welten { $worlds }
        }

lesson-problem-value = „{ $got }“ ist bei { $name } nicht zulässig. Möglich ist nur: { $allowed }.
lesson-problem-remark = Diese Anmerkung ist { $got } Zeichen lang, erlaubt sind aber 1 bis
    { $max }.
lesson-problem-worlds = Ein Schritt kann höchstens { $max } Welten haben.
lesson-problem-no-worlds = :::try braucht mindestens ein ::world im selben Schritt.

## Mistakes in the text of a lesson, for its author

lesson-problem-outside-step = Dieser Teil gehört zu keinem Schritt. Setze ihn unter eine
    Schrittüberschrift wie: ## Erster Schritt
lesson-problem-no-title = Die Lektion hat keinen Titel. Beginne den Text mit einer Zeile wie: #
    Meine Lektion
lesson-problem-no-steps = Die Lektion hat keine Schritte. Ein Schritt beginnt mit einer Zeile wie:
    ## Erster Schritt
lesson-problem-many-steps = Eine Lektion darf höchstens { $max } Schritte haben.
lesson-problem-no-run = Dieser Schritt hat keinen Lauf. Schreibe eine Zeile wie:
    ::run{ "{" }scenario="v=2&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = Es gibt keinen Teil namens „{ $name }“. Verfügbar sind ::run, ::show,
    ::world, :::question, :::worksheet, :::goal, :::try und :::lies.
lesson-problem-mistyped =
    .part = Die Zeile „{ $got }“ sieht aus wie ein Teil, ist aber nicht lesbar. Schreibe jeden Teil,
        etwa ::run{ "{" }scenario="…"{ "}" } oder :::question{ "{" }ask="…"{ "}" }, in eine eigene
        Zeile. Prüfe Doppelpunkte, Klammern und Anführungszeichen. Jede Aufgabe endet mit genau
        einer Zeile, in der nur ::: steht.
    .heading = Damit „{ $got }“ einen Schritt beginnt, muss nach ## ein Leerzeichen stehen.
lesson-problem-both = Dieser Schritt hat schon eine Aufgabe. Beginne für die nächste einen neuen
    Schritt.
lesson-problem-attribute = Der Teil { $part } braucht das Attribut { $name }="…".
lesson-problem-answers = Eine Frage braucht eine Liste mit mindestens zwei Antworten.
lesson-problem-explanation = Die Antwort „{ $value }“ hat keine Erklärung. Schreibe eine darunter,
    um zwei Leerzeichen eingerückt, oder schreibe nach einer Zeile mit --- eine gemeinsame Erklärung
    für alle Antworten.
lesson-problem-settings = Ein Ziel braucht eine Liste von Einstellungen, die man ändern kann.
lesson-problem-reached = Ein Ziel braucht eine Zeile mit --- und darunter den Text, der erscheint,
    wenn das Ziel erreicht ist.
lesson-problem-backticks = Jeder Punkt dieser Liste muss mit einem Wert in Backticks beginnen, zum
    Beispiel `a`.
lesson-problem-mark = Die Antwort „{ $got }“ ist nicht markiert. Beginne die richtige Antwort mit [x]
    und die anderen mit [ ], oder lass Bivouac die richtige Antwort mit ask="…" berechnen.
lesson-problem-marks = { $got } Antworten sind mit [x] markiert. Markiere genau eine.
lesson-problem-number = „{ $got }“ ist kein gültiger Wert für { $name }. Erlaubt ist eine Zahl wie 7
    oder 0,25.
lesson-problem-ambiguous-number = „{ $got }“ in { $name } ist mehrdeutig. Schreibe { $whole } für die
    ganze Zahl oder { $decimal } mit einem Punkt für die Kommazahl.
lesson-problem-number-explanation = Eine Frage nach einer Zahl braucht eine Zeile mit --- und darunter
    die Erklärung.
lesson-problem-answer-missing = Die richtige Antwort ist „{ $answer }“, aber zur Wahl stehen
    { $choices }.
lesson-problem-out-of-reach = Die Lösung { $solution } lässt sich mit den aufgeführten Einstellungen
    allein nicht erreichen.
lesson-problem-puzzle = Ein Rätsel braucht change="inputs", "edges" oder "faulty" und eine
    Abstimmung unter Nachbarn mit höchstens { $max } Knoten.
lesson-problem-moves = Die Lösung darf nur { $key } setzen und muss vom Lauf des Schritts aus mit so
    vielen Zügen erreichbar sein, wie moves="{ $moves }" erlaubt. Prüfe, ob auch das Szenario des
    Schritts { $key } setzt, denn von dort aus werden die Züge gezählt.
lesson-problem-reached-before = Das Ziel ist schon erreicht, bevor etwas geändert wurde.
lesson-problem-not-reached = Mit der Lösung { $solution } wird das Ziel nicht erreicht.

## Links that lead to no lesson

lesson-unknown-lesson = Es gibt keine Lektion namens „{ $name }“.
lesson-damaged = Dieser Link zu einer Lektion ist unvollständig oder beschädigt. Lass dir einen
    neuen schicken.
