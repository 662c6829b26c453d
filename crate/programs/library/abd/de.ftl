about-abd = ABD-Quorum-Speicher
    .summary = Jeder Knoten hat von jedem Schlüssel eine Kopie mit einer Marke. Für einen Befehl
        fragt ein Knoten zuerst eine Mehrheit nach ihren Kopien. Ein put speichert dann seinen Wert
        mit einer höheren Marke bei einer Mehrheit. Ein get speichert die neueste Kopie bei einer
        Mehrheit, bevor es antwortet.
    .guarantee-1 = Linearisierbarkeit: Jede Operation scheint in einem Moment zwischen ihrer Anfrage
        und ihrer Antwort zu wirken.
    .guarantee-2 = [termination:Terminierung]: Ein korrekter Knoten beantwortet jeden Befehl, der ihn
        erreicht.
    .assumption-1 = Weniger als die Hälfte der Knoten stürzt ab, und keiner ist byzantinisch.
    .assumption-2 = Jede Nachricht kommt an, mit beliebiger Verzögerung. Clients wiederholen nichts:
        Ein put bei einem zweiten Knoten würde zweimal wirken.

example-abd-three-clients = ABD-Quorum-Speicher
    .text = Drei Clients schreiben und lesen Werte bei beliebigen Knoten. Jeder Befehl wartet zweimal
        auf eine Mehrheit.

example-abd-stale-read = ABD ohne Zurückschreiben
    .text = Ein put hat erst einen Knoten erreicht. Ein get findet dort seinen Wert. Ein späteres get
        fragt die anderen Knoten und liefert den alten Wert.
