about-abd = ABD-Quorum-Speicher
    .summary = Jeder Knoten speichert zu jedem Schlüssel eine Kopie des Werts mit einer
        Versionsmarke. Um einen Befehl auszuführen, fragt ein Knoten zuerst eine Mehrheit der Knoten
        nach ihren Kopien. Bei einem put lässt er dann eine Mehrheit den neuen Wert mit höherer
        Marke speichern. Bei einem get schreibt er die neueste Kopie auf eine Mehrheit der Knoten
        zurück, bevor er antwortet.
    .guarantee-1 = Linearisierbarkeit: Jede Operation wirkt so, als fände sie zu einem einzigen
        Zeitpunkt zwischen Anfrage und Antwort statt.
    .guarantee-2 = [termination:Terminierung]: Ein korrekter Knoten beantwortet jeden Befehl, der ihn
        erreicht.
    .assumption-1 = Weniger als die Hälfte der Knoten stürzt ab, und keiner ist byzantinisch.
    .assumption-2 = Jede Nachricht kommt irgendwann an, kann sich aber beliebig verspäten. Clients
        wiederholen keine Befehle, denn ein put, das auch an einen zweiten Knoten ginge, würde
        zweimal wirksam.

example-abd-three-clients = ABD-Quorum-Speicher
    .text = Drei Clients schreiben und lesen Werte über beliebige Knoten. Jeder Befehl muss zweimal
        warten, bis eine Mehrheit der Knoten antwortet.

example-abd-stale-read = ABD ohne Zurückschreiben
    .text = Ein put hat bisher nur einen Knoten erreicht. Ein get findet dort den neuen Wert, aber
        ein späteres get fragt die anderen Knoten und liefert den alten.
