### How each built-in algorithm works. A word in brackets links to the glossary: [general:text]
### shows the text and opens term-general.

algorithm-page = So geht es
    .guarantees = Was er garantiert
    .aims = Was es garantieren soll
    .assumptions = Was er braucht
    .here = In diesem Lauf
    .steps = Schritte
    .now = Dieser Schritt geschieht gerade
    .sources = Quellen
    .questions = Fragen
    .glossary = Das Glossar öffnen

about-program = { core-algorithms.program }
    .summary = Jeder Knoten führt das Programm aus, das du schreibst. Die Nachrichten, die
        fehlerhaften Knoten und das Netz sind die der anderen Algorithmen.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Die ehrlichen Knoten entscheiden sich für einen erlaubten
        Wert. Das Urteil unter der Animation erklärt die Regel dieses Laufs.
    .guarantee-3 = [termination:Terminierung]: Jeder korrekte Knoten entscheidet sich.
    .guarantee-4 = Diese Seite beurteilt, ob ein Lauf das einhält. Sie kann nicht beweisen, dass es
        jeder Lauf tut.
    .assumption-1 = Auch ein fehlerhafter Knoten führt das Programm aus. Aber er kann einen anderen
        Wert senden, als das Programm sagt, oder nichts.
    .assumption-2 = Niemand kann einen signierten Wert unbemerkt ändern.
    .step-tell = Ein Knoten sendet eine Nachricht: send oder broadcast.
    .step-choose = Ein Knoten hält einen anderen Wert oder wirft eine Münze: me.value und toss.
    .step-stop = Ein Knoten entscheidet sich: decide.
