## What a peer hears in a majority among neighbours. The votes follow, such as "2 × A, 1 × B".

neighbours-hears = Runde { $round }: Knoten { $name } hört
neighbours-nothing = nichts
neighbours-was = war { $was }
neighbours-keeps = bleibt bei { $is }
neighbours-changes = wechselt von { $was } zu { $is }
neighbours-tie =
    .first = Gleichstand: Der Nachbar mit der kleinsten Nummer gewinnt
    .own = Gleichstand: Der Knoten behält seinen Wert
    .random = Gleichstand: Der Zufall entscheidet
    .lowest = Gleichstand: Der erste Buchstabe gewinnt
neighbours-too-few = kein Wert hat genug Stimmen

## The table of peers by rounds

neighbours-peer = Knoten
neighbours-start = Anfang
neighbours-round = Runde { $round }
neighbours-agreement = Einigung
    .note = Alle ehrlichen Knoten haben einen Wert.
neighbours-fixed-point = Fixpunkt
    .note = Uneinig, und nichts ändert sich mehr.
neighbours-cycle = Zyklus der Periode 2
    .note = Zwei Runden wiederholen sich ewig.

## The buttons over the stage

neighbours-select = Wähle einen Knoten, um Wert oder Kanten zu ändern.
neighbours-input = Knoten { $name } beginnt mit
neighbours-edge = Kante ändern
    .other = Kante von { $name } zu welchem Knoten? Klicke ihn an, oder nimm Pfeile und Enter.
    .cancel = Abbrechen
