details-choice = Wessen Details gezeigt werden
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
            [0] niemand
           *[other] { $names } (insgesamt { $count })
        }
details-state = Zustand und Timer
    .truncated = Dieser Lauf ist zu lang, um die Zustände bis hierher aufzuzeichnen.
details-timer = Timer „{ $name }“
    .due = läuft ab in { $ms } ms

details-message =
    .round = Nachricht in Runde { $round }
    .phase =
        { $phase ->
            [1] Nachricht in Runde { $round }, Phase 1: Werte
           *[2] Nachricht in Runde { $round }, Phase 2: Vorschläge
        }
    .kind = Art
    .value = Sagt
    .lie = Eine Lüge: müsste { $held } sagen, sagt { $value }.
    .altered = Sie wurde unterwegs geändert. Ihr Absender sagte { $held }.
    .injected = Sie wurde eingeschleust: Der Algorithmus hat sie nicht gesendet.
    .truncated = Dieser Lauf ist zu lang, um die Felder aller Nachrichten aufzuzeichnen.
details-times = Ihre Zeiten
    .queued = Bereit zum Senden
    .departed = Gesendet
    .arrived = Angekommen
    .handled = Gelesen
details-outcome =
    .unsent = Sie ist noch nicht unterwegs.
    .in-transit = Sie ist unterwegs { INFLECT($to, "zu") }.
    .unread = Sie ist angekommen. { CAPITALIZE($to) } hat sie noch nicht gelesen.
    .late = Diese Nachricht kam zu spät und zählte nicht.
    .delivered = Sie wurde zugestellt.
    .lost = Sie ging verloren.
    .withheld = Sie wurde nie gesendet: Ihr Absender schweigt.
    .cut = Der Lauf endete, bevor sie zugestellt wurde.
    .refused = { CAPITALIZE($to) } ist nicht mit dem Absender verbunden und hat sie ignoriert.
    .missed = { CAPITALIZE($to) } war offline und hat sie verpasst.
    .rejected = { CAPITALIZE($to) } hat sie abgelehnt, weil sie nicht gültig ist.
    .pending = Sie war noch unterwegs, als der Lauf endete.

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
reason-altered = Unterwegs geändert oder gefälscht wurde, was ihm { $who } zu sagen { $count ->
        [one] schien
       *[other] schienen
    }.
reason-input = Er hat mit { $value } begonnen.
reason-undecided = Er hat sich nicht entschieden.
reason-faulty =
    Er ist fehlerhaft. Darum zählt sein Wert nicht, und er kann anderen etwas anderes sagen.
reason-crashed = Er ist ausgefallen und tut jetzt nichts.
reason-program =
    .decides = Er hat sich bei { $time } für { $value } entschieden.
    .takes = Er hat bei { $time } den Wert { $value } angenommen.
    .cause = Der Auslöser: { $event }
    .timer = In diesem Moment lief sein Timer „{ $name }“ ab.
details-conflict = Der Befehlshaber hat ungleiche Befehle geschickt.
details-all-messages =
    { $all ->
        [one] 1 Nachricht
       *[other] { $all } Nachrichten
    }
