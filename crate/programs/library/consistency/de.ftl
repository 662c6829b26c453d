about-consistency = Interaktive Konsistenz
    .summary = Jeder Knoten sendet seine Eingabe an die anderen und gibt dann weiter, was er gehört
        hat. Für jeden anderen Knoten nimmt er den Wert, der in mehr als der Hälfte der Berichte
        vorkommt, andernfalls „unknown“ (unbekannt). Zusammen mit seiner eigenen Eingabe bilden
        diese Werte seinen Vektor. Den Plan bestimmt er, indem er dieselbe Mehrheitsregel auf den
        Vektor anwendet.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle korrekten Knoten erhalten denselben Vektor und
        damit denselben Plan.
    .guarantee-2 = Der Vektor enthält die Eingabe jedes korrekten Knotens.
    .assumption-1 = Höchstens ein Knoten fällt aus oder ist byzantinisch, und es gibt mindestens
        vier Knoten.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-consistency-vectors = Der Austausch von Vektoren
    .text = Jeder General meldet eine Zahl. G3 nennt jedem eine andere, doch alle loyalen Generäle
        kommen auf dieselbe Liste: (1, 2, unknown, 4).
    .end = Alle loyalen Generäle kommen auf denselben Vektor: (1, 2, unknown, 4). Keine Zahl hat
        darin die Mehrheit.
example-consistency-holds = Jeder General hat eine Meinung
    .text = Jeder General ist für Angriff (A) oder Rückzug (R). Einer lügt, doch alle loyalen
        Generäle planen den Angriff.
