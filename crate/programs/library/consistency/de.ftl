about-consistency = Interaktive Konsistenz
    .summary = Jeder Knoten sagt den anderen seine Eingabe. Dann gibt er weiter, was er gehört hat.
        Für jeden anderen Knoten nimmt er den Wert, den mehr als die Hälfte der Berichte nennt, sonst
        „unknown“ (unbekannt). Diese Werte und seine Eingabe sind sein Vektor. Er entscheidet sich
        für den Plan: die Mehrheit des Vektors, nach derselben Regel.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle korrekten Knoten erhalten denselben Vektor und
        damit denselben Plan.
    .guarantee-2 = Der Vektor enthält die Eingabe jedes korrekten Knotens.
    .assumption-1 = Höchstens ein Knoten fällt aus oder ist byzantinisch, und es gibt mindestens
        vier Knoten.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-consistency-vectors = Der Austausch von Vektoren
    .text = G3 nennt jedem General eine andere Zahl, doch alle loyalen erhalten
        (1, 2, unknown, 4).
    .end = Alle loyalen Generäle haben denselben Vektor: (1, 2, unknown, 4). Keine Zahl hat darin die
        Mehrheit.
example-consistency-holds = Jeder General beobachtet
    .text = Jeder General ist für Angriff (A) oder Rückzug (R). Einer lügt, doch alle loyalen planen
        den Angriff.
