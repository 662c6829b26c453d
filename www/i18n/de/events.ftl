event-send = { CAPITALIZE($node) } sagte { INFLECT($peer, "zu") }: { $value }.
    .named = { CAPITALIZE($node) } sendete { $content } an { INFLECT($peer, "den") }.
event-depart = { CAPITALIZE($message) } wurde { INFLECT($node, "von") } an { INFLECT($peer, "den") }
    abgeschickt.
event-arrive = { CAPITALIZE($node) } hörte { INFLECT($peer, "von") }: { $content }.
event-lose =
    { CAPITALIZE($message) } { INFLECT($node, "von") } an { INFLECT($peer, "den") } ging verloren.
event-late =
    Die Nachricht { INFLECT($peer, "von") } erreichte { INFLECT($node, "den") } erst nach dem Ende
    von Runde { $round }. { details-outcome.late }
    .extra =
        Eine zusätzliche Nachricht { INFLECT($peer, "von") } erreichte { INFLECT($node, "den") }
        erst nach dem Ende von Runde { $round }. { details-outcome.late }
event-miss =
    { CAPITALIZE($node) } war nicht erreichbar und verpasste eine Nachricht { INFLECT($peer, "von") }.
event-reject = { CAPITALIZE($node) } verwarf { $message } { INFLECT($peer, "von") }, weil eine
    Signatur gefälscht war.
event-withhold = { CAPITALIZE($node) } hätte { $content } an { INFLECT($peer, "den") } senden
    sollen, sendete aber nichts.
event-cut = Der Lauf endete, bevor { $message } { INFLECT($node, "von") } an
    { INFLECT($peer, "den") } zugestellt wurde.
event-silence = { CAPITALIZE($node) } bemerkte, dass { INFLECT($peer, "von") } keine Nachricht kam.
event-decide = { CAPITALIZE($node) } entschied sich für { $value }.
    .round = { CAPITALIZE($node) } entschied sich in Runde { $round } für { $value }.
event-hold = { CAPITALIZE($node) } wechselte zum Wert { $value }.
    .start = { CAPITALIZE($node) } begann mit dem Wert { $value }.
    .round = { CAPITALIZE($node) } wechselte in Runde { $round } zum Wert { $value }.
event-toss = { CAPITALIZE($node) } warf eine Münze und erhielt { $value }.
    .round = { CAPITALIZE($node) } warf in Runde { $round } eine Münze und erhielt { $value }.
event-unanimous = Nach Runde { $round } konnte kein ehrlicher Knoten wissen, dass alle den Wert
    { $value } hatten. Ein Knoten erfährt nur, was die anderen behaupten.

event-offline = { CAPITALIZE($node) } ging offline.
event-online = { CAPITALIZE($node) } ging wieder online.

event-corrupt = { CAPITALIZE($node) } wurde fehlerhaft.
event-restore = { CAPITALIZE($node) } wurde ehrlich.
event-crash = { CAPITALIZE($node) } fiel aus.
event-restart = { CAPITALIZE($node) } startete neu.
event-partition = Eine Partition trennte diese Knoten vom Rest: { $side }.
event-heal = Die unterbrochenen Verbindungen wurden wiederhergestellt.
event-fire_early = Ein Timer { INFLECT($node, "von") } lief vorzeitig ab.
    .payload = Ein Timer { INFLECT($node, "von") } lief vorzeitig ab ({ $payload }).
event-request = { CAPITALIZE($node) } erhielt eine Anfrage.
    .payload = { CAPITALIZE($node) } erhielt eine Anfrage ({ $payload }).
event-duplicate =
    Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wurde dupliziert.
event-inject =
    Eine Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wurde eingeschleust.
    .payload =
        Eine Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wurde eingeschleust
        ({ $payload }).
event-cut_link = { CAPITALIZE($node) } und { $peer } verloren ihre Verbindung.
event-drop =
    Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wurde verworfen.
event-delay = Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wurde verzögert.
event-alter = Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wurde in
    { $value } geändert.
    .payload =
        Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } wurde
        geändert und lautete dann { $changed ->
            [true] { $value }, { $payload }
           *[false] { $payload }
        }.

event-lie = Das ist eine Lüge: Die Nachricht müsste { $held } lauten.
event-signed = Die Nachricht ist signiert von { $signers }.
    .chain = { $earlier }, dann von { $next }
event-fields = Die Nachricht enthält außerdem { $fields }.
event-printed = { CAPITALIZE($node) } gab „{ $text }“ aus.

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
    .unfinished = Kein Treffer in den bisher durchsuchten { $searched } Ereignissen. Suche erneut,
        um fortzufahren.
