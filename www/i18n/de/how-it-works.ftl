### How each built-in algorithm works. A word in brackets links to the glossary: [general:text]
### shows the text and opens term-general.

algorithm-page = So funktioniert es
    .guarantees = Was er garantiert
    .aims = Was er garantieren soll
    .assumptions = Was er voraussetzt
    .here = In diesem Lauf
    .steps = Schritte
    .sources = Quellen
    .questions = Fragen
    .glossary = Glossar öffnen

about-program = { core-algorithms.program }
    .summary = Jeder Knoten führt das Programm aus, das du schreibst. Nachrichten, fehlerhafte
        Knoten und das Netz funktionieren wie bei den eingebauten Algorithmen.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Ehrliche Knoten entscheiden sich nur für Werte, die das
        Problem zulässt. Das Urteil unter der Animation erklärt, welche Regel für diesen Lauf gilt.
    .guarantee-3 = [termination:Terminierung]: Jeder korrekte Knoten entscheidet sich.
    .guarantee-4 = Bivouac prüft, ob diese Eigenschaften in einem bestimmten Lauf gelten. Dass sie
        in jedem Lauf gelten, kann es nicht beweisen.
    .assumption-1 = Auch ein fehlerhafter Knoten führt das Programm aus. Er kann aber andere Werte
        senden, als das Programm vorgibt, oder auch gar nichts.
    .assumption-2 = Niemand kann einen signierten Wert unbemerkt ändern.
    .step-tell = Ein Knoten sendet mit send oder broadcast eine Nachricht.
    .step-choose = Ein Knoten ändert seinen Wert, indem er me.value setzt, oder wirft mit toss eine
        Münze.
    .step-stop = Ein Knoten trifft seine Entscheidung, indem er decide aufruft.
