about-chang-roberts = Leader-Wahl im Ring (Chang-Roberts)
    .summary = Jeder Knoten sendet seine Kennung an seinen Nachfolger und gibt nur größere weiter.
        Der Knoten, dessen Kennung zurückkommt, ist der Leader und gibt das bekannt.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle Knoten wählen den Knoten mit der größten
        Kennung und entscheiden sich für seine Eingabe.
    .guarantee-2 = [termination:Terminierung]: Die Wahl braucht zwischen 2n − 1 und n(n + 1)/2
        Nachrichten. Die Bekanntgabe braucht n weitere.
    .assumption-1 = Die Knoten bilden einen Ring, und keiner ist fehlerhaft.
    .assumption-2 = Kennungen sind eindeutig. Hier ist die Kennung eines Knotens seine Eingabe, und
        bei Gleichstand zählt seine Nummer.
    .assumption-3 = Jede Nachricht kommt an, mit beliebiger Verzögerung.

example-chang-roberts-worst-case = Leader-Wahl im Ring
    .text = Nur die größte Kennung, 60, läuft um den ganzen Ring. Diese Reihenfolge ist der
        schlechteste Fall: 21 Nachrichten wählen den Leader, und 6 geben ihn bekannt.
