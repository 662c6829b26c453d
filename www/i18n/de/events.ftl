event-send = { CAPITALIZE($node) } sagt { $peer }: { $value }.
    .named = { CAPITALIZE($node) } sendet { $content } an { $peer }.
event-depart = { CAPITALIZE($message) } von { $node } ist unterwegs zu { $peer }.
event-arrive = { CAPITALIZE($node) } hört { $content } { INFLECT($peer, "von") }.
event-lose =
    { CAPITALIZE($message) } { INFLECT($node, "von") } an { INFLECT($peer, "den") } geht verloren.
event-miss =
    { CAPITALIZE($node) } ist ausgefallen und verpasst die Nachricht { INFLECT($peer, "von") }.
event-reject =
    { CAPITALIZE($node) } verwirft { $message } { INFLECT($peer, "von") }: Eine Signatur ist nicht
    echt.
event-withhold =
    { CAPITALIZE($node) } müsste { INFLECT($peer, "dem") } { $content } sagen, sendet aber nichts.
event-cut = Der Lauf endet, bevor { $message } von { $node } bei { $peer } ankommt.
event-silence = { CAPITALIZE($node) } bemerkt, dass { INFLECT($peer, "von") } keine Nachricht kam.
event-decide = { CAPITALIZE($node) } entscheidet sich für { $value }.
    .round = { CAPITALIZE($node) } entscheidet sich in Runde { $round } für { $value }.
event-hold = { CAPITALIZE($node) } wechselt zu Wert { $value }.
    .start = { CAPITALIZE($node) } beginnt mit Wert { $value }.
    .round = { CAPITALIZE($node) } wechselt in Runde { $round } zu Wert { $value }.
event-toss = { CAPITALIZE($node) } wirft eine Münze. Das Ergebnis ist { $value }.
    .round =
        { CAPITALIZE($node) } wirft in Runde { $round } eine Münze. Das Ergebnis ist { $value }.
event-unanimous =
    Nach Runde { $round } halten alle ehrlichen Knoten { $value }. Keiner von ihnen weiß das:
    Jeder hört nur, was die anderen behaupten.

event-offline = { CAPITALIZE($node) } geht offline.
event-online = { CAPITALIZE($node) } ist wieder online.

event-corrupt = { CAPITALIZE($node) } wird fehlerhaft.
event-restore = { CAPITALIZE($node) } wird ehrlich.
event-crash = { CAPITALIZE($node) } fällt aus.
event-restart = { CAPITALIZE($node) } startet neu.
event-partition = Eine Partition trennt diese Knoten vom Rest: { $side }.
event-heal = Die getrennten Verbindungen funktionieren wieder.
event-fire_early = Ein Timer { INFLECT($node, "von") } läuft vorzeitig ab.
    .payload = Ein Timer { INFLECT($node, "von") } läuft vorzeitig ab ({ $payload }).
event-request = { CAPITALIZE($node) } erhält eine Anfrage.
    .payload = { CAPITALIZE($node) } erhält eine Anfrage ({ $payload }).
event-duplicate =
    Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wird dupliziert.
event-inject =
    Eine Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wird eingeschleust.
    .payload =
        Eine Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wird eingeschleust
        ({ $payload }).
event-cut_link = { CAPITALIZE($node) } und { $peer } verlieren ihre Verbindung.
event-drop =
    Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wird verloren gehen.
event-delay = Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wird verzögert.
event-alter =
    Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wird geändert: Sie sagt
    jetzt { $value }.
    .payload =
        Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wird
        geändert: Sie sagt jetzt { $changed ->
            [true] { $value }, { $payload }
           *[false] { $payload }
        }.

event-lie = Das ist eine Lüge: Er müsste { $held } sagen.
event-signed = Die Nachricht ist signiert von { $signers }.
    .chain = { $earlier }, dann von { $next }
event-fields = Auch in der Nachricht: { $fields }.
event-printed = { CAPITALIZE($node) } gibt „{ $text }“ aus.

event-itself = sich selbst
event-message = die Nachricht { $content }
event-content =
    { $letter ->
        [u] „{ $kind }“
       *[other] „{ $kind }“ { $value }
    }

events-find = Ereignis suchen
    .next = Nächster Treffer
    .previous = Voriger Treffer
    .none = Nichts gefunden.
    .unfinished =
        Nichts in { $searched } Ereignissen gefunden. Drücke noch einmal, um weiterzusuchen.
