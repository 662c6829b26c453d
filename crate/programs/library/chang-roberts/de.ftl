about-chang-roberts = Leader-Wahl im Ring (Chang-Roberts)
    .summary = Jeder Knoten sendet seine Kennung an den nächsten Knoten im Ring und leitet nur
        Kennungen weiter, die größer sind als seine eigene. Erhält ein Knoten seine eigene Kennung
        zurück, gibt er bekannt, dass er der Leader ist.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle Knoten wählen den Knoten mit der größten
        Kennung und entscheiden sich für seine Eingabe.
    .guarantee-2 = [termination:Terminierung]: Die Wahl braucht zwischen 2n − 1 und n(n + 1)/2
        Nachrichten, die Bekanntgabe des Leaders n weitere.
    .assumption-1 = Die Knoten bilden einen Ring, und keiner ist fehlerhaft.
    .assumption-2 = Kennungen sind eindeutig. Hier dient die Eingabe eines Knotens als Kennung. Bei
        gleichen Eingaben entscheidet die Knotennummer.
    .assumption-3 = Jede Nachricht kommt irgendwann an, kann sich aber beliebig verspäten.

example-chang-roberts-worst-case = Leader-Wahl im Ring
    .text = Nur die größte Kennung, 60, läuft um den ganzen Ring. Diese Anordnung ist der
        ungünstigste Fall: Die Wahl braucht 21 Nachrichten, die Bekanntgabe 6 weitere.
