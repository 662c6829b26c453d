event-send = { CAPITALIZE($node) } sagt { $peer }: { $value }.
    .generals = { CAPITALIZE($node) } befiehlt { INFLECT($peer, "dem") }: { $value }.
    .relay = { CAPITALIZE($node) } sagt { INFLECT($peer, "dem") }: „{ CAPITALIZE($claim) }“.
    .named = { CAPITALIZE($node) } sendet { $content } an { $peer }.
    .proposal = { CAPITALIZE($node) } schlägt { $peer } { $value } vor.
    .no-proposal = { CAPITALIZE($node) } schlägt { $peer } nichts vor ({ $value }).
    .network = { CAPITALIZE($node) } sendet { $message } an { $peer }.
    .pong = { CAPITALIZE($node) } antwortet auf den Ping von { $peer }.
    .bye = { CAPITALIZE($node) } verabschiedet sich von { $peer }.
    .item = { CAPITALIZE($node) } gibt { $value } an { $peer } weiter.
    .known =
        { $count ->
            [0] { CAPITALIZE($node) } sagt { $peer }, dass er keine Zahlungen hat.
           *[other]
                { CAPITALIZE($node) } sendet { $peer } eine Liste der { event-payments }, die er
                hat.
        }
    .request = { CAPITALIZE($node) } bittet { $peer } um { event-payments }.
    .response = { CAPITALIZE($node) } antwortet { $peer } mit { event-payments }.
    .block = { CAPITALIZE($node) } gibt { $block } an { $peer } weiter.
    .block_request = { CAPITALIZE($node) } bittet { $peer } um { $block }.
event-depart = { CAPITALIZE($message) } von { $node } ist unterwegs zu { $peer }.
    .generals = Ein Bote reitet { INFLECT($node, "von") } { INFLECT($peer, "zu") } mit { $value }.
    .false-order =
        { CAPITALIZE($node) } ist ein Verräter und befiehlt { INFLECT($peer, "dem") }: { $value }.
    .false-relay =
        { CAPITALIZE($node) } hat { INFLECT($source, "von") } { $held } gehört, sagt
        { INFLECT($peer, "dem") } aber { $value }.
event-arrive = { CAPITALIZE($node) } hört { $content } { INFLECT($peer, "von") }.
    .relay = { CAPITALIZE($node) } hört { INFLECT($peer, "von") }: „{ CAPITALIZE($claim) }“.
    .network = { CAPITALIZE($message) } von { $peer } kommt bei { $node } an.
event-handle =
    { $waited ->
        [none] { CAPITALIZE($node) } liest { $message } von { $peer }.
       *[other]
            { CAPITALIZE($node) } liest { $message } von { $peer }, { $waited } nach der Ankunft.
    }
event-lose =
    { CAPITALIZE($message) } { INFLECT($node, "von") } an { INFLECT($peer, "den") } geht verloren.
event-refuse =
    { CAPITALIZE($node) } ist nicht mit { INFLECT($peer, "dem") } verbunden und ignoriert
    { $message }.
event-miss =
    { CAPITALIZE($node) } ist ausgefallen und verpasst die Nachricht { INFLECT($peer, "von") }.
    .network = { CAPITALIZE($node) } ist offline und verpasst { $message } von { $peer }.
event-reject =
    { CAPITALIZE($node) } verwirft { $message } { INFLECT($peer, "von") }: Eine Signatur ist nicht
    echt.
    .network = { CAPITALIZE($node) } lehnt { $message } von { $peer } als ungültig ab.
event-withhold =
    { CAPITALIZE($node) } müsste { INFLECT($peer, "dem") } { $content } sagen, sendet aber nichts.
    .network = { CAPITALIZE($node) } müsste { $peer } { $message } senden, sendet aber nichts.
event-cut = Der Lauf endet, bevor { $message } von { $node } bei { $peer } ankommt.
    .generals = Die Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } kommt zu spät.
event-silence = { CAPITALIZE($node) } bemerkt, dass { INFLECT($peer, "von") } keine Nachricht kam.
event-decide = { CAPITALIZE($node) } entscheidet sich für { $value }.
    .round = { CAPITALIZE($node) } entscheidet sich in Runde { $round } für { $value }.
    .generals = { CAPITALIZE($node) } entscheidet sich für { $value }.
    .commander = { CAPITALIZE($node) } wählt { $value }.
    .no-item = { CAPITALIZE($node) } ist fertig.
event-hold = { CAPITALIZE($node) } wechselt zu Wert { $value }.
    .start = { CAPITALIZE($node) } beginnt mit Wert { $value }.
    .round = { CAPITALIZE($node) } wechselt in Runde { $round } zu Wert { $value }.
    .network = { CAPITALIZE($node) } hält jetzt { $value }.
event-toss = { CAPITALIZE($node) } wirft eine Münze. Das Ergebnis ist { $value }.
    .round =
        { CAPITALIZE($node) } wirft in Runde { $round } eine Münze. Das Ergebnis ist { $value }.
event-unanimous =
    Nach Runde { $round } halten alle ehrlichen Knoten Wert { $value }. Sie können das nicht wissen.
    Ein Beobachter sieht es.
    .network = Alle ehrlichen Knoten haben { $value }.

event-offline = { CAPITALIZE($node) } geht offline.
event-online = { CAPITALIZE($node) } ist wieder online.
event-link = { CAPITALIZE($node) } verbindet sich mit { $peer }.
event-unlink = { CAPITALIZE($node) } beendet die Verbindung zu { $peer }.
event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } macht Zahlung { $item }.
       *[other] { CAPITALIZE($node) } macht Zahlung { $item } und zahlt { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } betrügt: Er sendet Zahlung { $item } in zwei Versionen. Version { $a }
        zahlt { $amountA }, Version { $b } zahlt { $amountB }.
event-skip = { CAPITALIZE($node) } zahlt nicht, weil er zu wenig Geld hat.
event-store = { CAPITALIZE($node) } behält { $value } von { $peer }.
    .alone = { CAPITALIZE($node) } behält { $value }.
event-mine = { CAPITALIZE($node) } schürft { $block }.
event-head = Die Kette von { $node } endet jetzt mit { $block }.
event-reorganise =
    { CAPITALIZE($node) } wechselt zu einer längeren Kette. { $round ->
        [one] 1 Block seiner alten Kette zählt nicht mehr.
       *[other] { $round } Blöcke seiner alten Kette zählen nicht mehr.
    }
event-confirm =
    Für { $node } ist { $value } nach { $round } { $round ->
        [one] Bestätigung
       *[other] Bestätigungen
    } endgültig.
event-reverse = Für { $node } war { $value } endgültig, aber jetzt wird sie rückgängig gemacht.
event-ship = Der Händler ({ $node }) liefert die Ware für { $value }.

event-corrupt = { CAPITALIZE($node) } wird fehlerhaft.
    .generals = { CAPITALIZE($node) } wird zum Verräter.
event-restore = { CAPITALIZE($node) } wird ehrlich.
    .generals = { CAPITALIZE($node) } wird loyal.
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
    .false-order = Das ist eine Lüge: Der Befehl ist { $held }.
    .false-relay = Das ist eine Lüge: { CAPITALIZE($sender) } hat { $held } gehört.
    .network = Diese Nachricht ist gefälscht.
event-signed = Die Nachricht ist signiert von { $signers }.
    .chain = { $earlier }, dann von { $next }
event-fields = Auch in der Nachricht: { $fields }.
event-printed = { CAPITALIZE($node) } gibt „{ $text }“ aus.

event-itself = sich selbst
event-message = die Nachricht { $content }
    .named = die Nachricht { $content }
    .hello = ein Hello
    .ping = ein Ping
    .pong = ein Pong
    .bye = eine Abmeldung
    .item = { $value }
    .known = eine Liste mit { event-payments }
    .news =
        eine Liste mit { $count } { $count ->
            [one] neuer Zahlung
           *[other] neuen Zahlungen
        }
    .request = eine Bitte um { event-payments }
    .response = eine Antwort mit { event-payments }
    .block = { $block }
    .block_request = eine Bitte um { $block }
event-content =
    { $letter ->
        [u] „{ $kind }“
       *[other] „{ $kind }“ { $value }
    }
    .network =
        { $letter ->
            [u] „{ $kind }“ über Zahlung { $item }
           *[other] „{ $kind }“ über { $value }
        }
event-claim = { $node } sagte { $value }
    .nested = { $node } sagte: { CAPITALIZE($claim) }
event-version =
    { $letter ->
        [u] keine Version
        [t] eine gefälschte Version ({ $value })
       *[other] Version { $value }
    } { $item ->
        [none] einer Zahlung
       *[other] der Zahlung { $item }
    }
event-block = Block { $height } (Miner: { $miner })
    .own = Block { $height }
    .unknown = einen Block
event-payments =
    { $count ->
        [one] 1 Zahlung
       *[other] { $count } Zahlungen
    }

events-find = Ereignis suchen
    .next = Nächster Treffer
    .previous = Voriger Treffer
    .none = Nichts gefunden.
    .unfinished =
        Nichts in { $searched } Ereignissen gefunden. Drücke noch einmal, um weiterzusuchen.

why-title = Warum?
why-decides = Warum entscheidet sich { $node } für { $value }?
    .no-item = Was führt zu den Entscheidungen von { $node }?
why-holds = Warum hält { $node } { $value }?
why-close = Wieder alle Nachrichten zeigen
    .key = Esc
why-past =
    { $count ->
        [0] Keine Nachricht hat zu dieser Entscheidung geführt.
        [one]
            1 von { inspector-all-messages } hat zu dieser Entscheidung geführt. Jede Ansicht hebt
            sie hervor.
       *[other]
            { $count } von { inspector-all-messages } haben zu dieser Entscheidung geführt. Jede
            Ansicht hebt sie hervor.
    }
why-result =
    { $decided ->
        [true] die Entscheidung
       *[false] das bisherige Ergebnis
    }
why-pivots =
    { $count ->
        [0] Wenn sich eine einzige Nachricht änderte, bliebe { why-result } gleich.
        [one] 1 Nachricht: Wenn sie sich änderte, änderte sich { why-result }.
       *[other] { $count } Nachrichten: Wenn sich eine davon änderte, änderte sich { why-result }.
    }
    .title = Welche Nachrichten sind wichtig?
    .more = und { $count } weitere, mit einem Rahmen in „Wer sagte wem“
