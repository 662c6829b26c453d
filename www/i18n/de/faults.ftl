fault-no-proposal = kein Vorschlag
fault-to-all = An alle
fault-lies = Wählen, was er im ganzen Lauf sagt
    .round = Runde
fault-more = Weitere Eingriffe
fault-label =
    .cut = Verbindung trennen zu
    .request = Eigenen Befehl senden
    .alter = Ändern zu
    .delay = Verzögern um
    .literal = Neuer Wert (Python)
fault-in-transit = Nachrichten unterwegs
    .more = und { $count } weitere
fault-timeouts = Einen Timer jetzt auslösen
fault-title = Diesen Lauf ändern
fault-remove = Rückgängig
fault-list = Eingriffe in diesen Lauf
fault-deselect = Auswahl aufheben
pick-split = Abtrennen…
    .hint = Ausgewählt: { $nodes }. Wähle weitere Knoten, auch mit Pfeiltasten und Enter.
    .done = Abtrennen
fault-action =
    .crash = Ausfall
    .restart = Neustart
    .timeout = Timeout
    .win = Block gewinnen
    .publish = Veröffentlichen
    .heal = Heilen
    .request = Anfrage
    .drop = Verwerfen
    .duplicate = Duplizieren
fault-tooltip =
    .crash = Diesen Knoten bis zu einem Neustart anhalten
    .restart = Diesen Knoten jetzt neu starten
    .heal = Alle Verbindungen wiederherstellen
    .timeout = Den nächsten Timer dieses Knotens jetzt auslösen
    .win = Diesen Miner einen Block finden lassen
    .publish = Die geheime Kette dieses Miners veröffentlichen
    .request = Diesem Knoten einen neuen Befehl eines Clients senden
    .drop = Verhindern, dass diese Nachricht ankommt
    .duplicate = Diese Nachricht zweimal zustellen
fault-add =
    .request = Senden
    .cut = Trennen
    .delay = Verzögern
    .alter = Ändern
fault-note =
    .rival = beim letzten Block
    .start = ab Start
    .all-liars = alle Lügner
    .now = jetzt
    .sent = beim Senden
    .over = Lauf zu Ende
    .no-timer = kein Timer
    .no-change = ohne Wirkung
fault-make =
    .faulty = Fehlerhaft machen
    .honest = Ehrlich machen
fault-applied =
    .drop = Diese Nachricht wurde absichtlich verworfen.
    .duplicate = Das ist eine Kopie. Der Absender hat die Nachricht nur einmal gesendet.
    .inject = Diese Nachricht wurde eingeschleust. Der Algorithmus hat sie nicht gesendet.
    .delay = Diese Nachricht wurde absichtlich verzögert.
    .alter = Diese Nachricht wurde absichtlich geändert.
fault-edited =
    .corrupt = { CAPITALIZE($node) } wird fehlerhaft
    .restore = { CAPITALIZE($node) } wird ehrlich
    .crash = { CAPITALIZE($node) } fällt aus
    .restart = { CAPITALIZE($node) } startet neu
    .isolate =
        { CAPITALIZE($nodes) } { $count ->
            [one] wird
           *[other] werden
        } von allen anderen getrennt
    .heal = Alle Verbindungen sind wiederhergestellt
    .timeout = Ein Timer { INFLECT($node, "von") } läuft ab
    .request = { CAPITALIZE($node) } erhält eine Anfrage
    .cut = Verbindung zwischen { INFLECT($node, "dem") } und { INFLECT($peer, "dem") } getrennt
    .input =
        { $count ->
            [one] { CAPITALIZE($node) } beginnt
           *[other] { $count } bemalte Knoten beginnen
        } mit { $value }
    .drop = Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } verloren
    .duplicate = Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } dupliziert
    .delay = Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } um { $ms } ms verzögert
    .alter = Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } in { $value } geändert
    .say = Nachrichten { INFLECT($node, "von") } geändert
    .remove = Eingriff rückgängig gemacht
    .edges = Kanten { INFLECT($node, "von") } geändert: { $nodes }
fault-subject =
    .order = Der Befehl
    .said = Was { $node } angeblich gesagt hat
    .report = Was { $node } angeblich { INFLECT($from, "von") } gehört hat
    .relayed = Was { $node } angeblich gehört hat ({ $from })
    .round = Runde { $round }
    .phase = Runde { $round }, Phase { $phase }
fault-direction =
    .to = an { INFLECT($node, "den") }
    .from = { INFLECT($node, "von") }
fault-at =
    { $ms ->
        [0] Zu Beginn: { $event }
       *[other] Bei { $ms } ms: { $event }
    }
    .round = In Runde { $round }: { $event }
