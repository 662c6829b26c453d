details-choice = Knoten, dessen Details angezeigt werden
    .number = Knoten
    .named = { CAPITALIZE($node) }, Nummer
details-role =
    .honest = Ehrlich
    .faulty = Fehlerhaft
    .crashed = Abgestürzt
    .client = Client, stimmt nicht ab
details-neighbours = Nachbarn
    .some =
        { $count ->
            [0] keine
           *[other] { $names } (insgesamt { $count })
        }
details-state = Zustand und Timer
    .truncated = Dieser Lauf ist so lang, dass die Zustände nicht bis hierher aufgezeichnet wurden.
details-timer = Timer „{ $name }“
    .due = läuft in { $ms } ms ab

details-message =
    .round = Nachricht in Runde { $round }
    .phase =
        { $phase ->
            [1] Nachricht in Runde { $round }, Phase 1: Werte
           *[2] Nachricht in Runde { $round }, Phase 2: Vorschläge
        }
    .kind = Art
    .value = Inhalt
    .lie = Das ist eine Lüge: Die Nachricht enthält { $value } statt { $held }.
    .altered = Diese Nachricht wurde unterwegs verändert. Ursprünglich enthielt sie { $held }.
    .injected = Diese Nachricht wurde eingeschleust und nicht vom Algorithmus gesendet.
    .truncated = Dieser Lauf ist so lang, dass die Felder mancher Nachrichten nicht aufgezeichnet
        wurden.
details-times = Zeitlicher Ablauf
    .queued = Bereit zum Senden
    .departed = Gesendet
    .arrived = Angekommen
    .handled = Gelesen
details-outcome =
    .unsent = Die Nachricht wurde noch nicht gesendet.
    .in-transit = Die Nachricht ist unterwegs { INFLECT($to, "zu") }.
    .dropped = { CAPITALIZE($to) } wird die Nachricht nicht erhalten.
    .unread = Die Nachricht ist angekommen, aber { $to } hat sie noch nicht gelesen.
    .late = Die Nachricht kam zu spät und wurde nicht gezählt.
    .delivered = Die Nachricht wurde zugestellt.
    .lost = Die Nachricht ging verloren.
    .withheld = Die Nachricht wurde nie gesendet, weil der Absender schwieg.
    .cut = Der Lauf endete, bevor die Nachricht zugestellt wurde.
    .refused = { CAPITALIZE($to) } hat die Nachricht ignoriert, weil keine Verbindung zum Absender
        besteht.
    .missed = { CAPITALIZE($to) } war offline und hat die Nachricht verpasst.
    .rejected = { CAPITALIZE($to) } hat die Nachricht als ungültig abgelehnt.
    .pending = Die Nachricht war noch unterwegs, als der Lauf endete.

reason-says =
    { $who } { $count ->
        [one] sagt
       *[other] sagen
    } { $value }
reason-lies =
    { CAPITALIZE($who) } { $count ->
        [one] hat
       *[other] haben
    } ihn belogen.
reason-altered = Was { $who } ihm scheinbar gesagt { $count ->
        [one] hat
       *[other] haben
    }, wurde unterwegs verändert oder gefälscht.
reason-input = Sein Anfangswert ist { $value }.
reason-undecided = Er hat sich nicht entschieden.
reason-faulty = Dieser Knoten ist fehlerhaft, deshalb zählt sein Wert nicht. Den anderen Knoten sagt
    er möglicherweise etwas anderes.
reason-crashed = Er ist ausgefallen und arbeitet nicht mehr.
reason-program =
    .decides = Er hat sich zum Zeitpunkt { $time } für { $value } entschieden.
    .takes = Er hat zum Zeitpunkt { $time } den Wert { $value } angenommen.
    .cause = Auslöser war dieses Ereignis: { $event }
    .timer = In diesem Moment lief sein Timer „{ $name }“ ab.
details-conflict = Der Befehlshaber hat verschiedene Befehle geschickt.
details-all-messages =
    { $all ->
        [one] 1 Nachricht
       *[other] { $all } Nachrichten
    }
