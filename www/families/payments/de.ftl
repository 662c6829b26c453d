
## Many runs.

runs-question-gossip = Wie lange dauert es, bis der letzte Knoten es gehört hat?
runs-question-forks = Wie viele Blöcke verwaisen, wenn das Netz langsam ist?
runs-question-attacker = Wann lohnt sich der Angriff? Wo die Punkte über der gestrichelten Linie liegen.
runs-question-merchant = Wie oft verliert der Händler sein Geld?
runs-honest = wenn er ehrlich wäre
runs-setting-power = Leistung des Angreifers
runs-setting-confirmations = Bestätigungen
runs-fact-faulty_blocks = Blöcke des Angreifers von 100
runs-fact-stale = verwaiste Blöcke
runs-fact-forks = Forks
runs-fact-shipped_lost = ohne Zahlung gelieferte Ware
    .is-0 = der Händler verliert nicht
    .is-1 = der Händler verliert
runs-fact-last_heard_ms = ms bis zum letzten Knoten
runs-fact-coverage_pm = erhaltene Zahlungen, Promille
runs-fact-tampered_pm = gefälschte Versionen, Promille
runs-bound-block_gap-10-delay = mindestens zehn Verzögerungen zwischen zwei Blöcken
runs-formula-rosenfeld = Formel von Rosenfeld
    .note =
        Rosenfeld (2014). Wie in diesen Läufen beginnt der Angreifer mit einem Block Vorsprung und
        hat Zeit aufzuholen.
runs-formula-eyal-sirer = Formel von Eyal und Sirer
    .note =
        Eyal und Sirer (2014), Gleichung 8, mit der Rechenleistung und den Gleichständen dieser Läufe.
runs-formula-power = sein Anteil an der Rechenleistung
    .note = Der Anteil eines ehrlichen Miners an den Blöcken ist sein Anteil an der Rechenleistung.

## The controls above the stage.

control-miners = Miner
control-attacker = Angreifer
    .none = keiner
    .selfish = eigennütziger Miner
    .private = gibt doppelt aus
    .withhold = behält seine Blöcke
    .silent = schweigt
    .honest = schürft ehrlich
control-power = Seine Rechenleistung
control-block-time = Zeit für einen Block
control-confirmations = Bestätigungen

## These replace sentences of the same id without “payments-”.

payments-event-send = { CAPITALIZE($node) } sendet { $message } an { $peer }.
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
payments-event-arrive = { CAPITALIZE($message) } von { $peer } kommt bei { $node } an.
payments-event-miss = { CAPITALIZE($node) } ist offline und verpasst { $message } von { $peer }.
payments-event-reject = { CAPITALIZE($node) } lehnt { $message } von { $peer } als ungültig ab.
payments-event-withhold = { CAPITALIZE($node) } müsste { $peer } { $message } senden, sendet aber nichts.
payments-event-lie = Diese Nachricht ist gefälscht.
payments-event-decide = { CAPITALIZE($node) } hört auf.
payments-event-message = { event-message }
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
payments-event-handle =
    { $waited ->
        [none] { CAPITALIZE($node) } liest { $message } von { $peer }.
       *[other]
            { CAPITALIZE($node) } liest { $message } von { $peer }, { $waited } nach der Ankunft.
    }
payments-event-refuse =
    { CAPITALIZE($node) } ist nicht mit { INFLECT($peer, "dem") } verbunden und ignoriert
    { $message }.
payments-event-link = { CAPITALIZE($node) } verbindet sich mit { $peer }.
payments-event-unlink = { CAPITALIZE($node) } beendet die Verbindung zu { $peer }.
payments-event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } macht Zahlung { $item }.
       *[other] { CAPITALIZE($node) } macht Zahlung { $item } und zahlt { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } betrügt: Er sendet Zahlung { $item } in zwei Versionen. Version { $a }
        zahlt { $amountA }, Version { $b } zahlt { $amountB }.
payments-event-skip = { CAPITALIZE($node) } zahlt nicht, weil er zu wenig Geld hat.
payments-event-store = { CAPITALIZE($node) } behält { $value } von { $peer }.
    .alone = { CAPITALIZE($node) } behält { $value }.
payments-event-mine = { CAPITALIZE($node) } schürft { $block }.
payments-event-head = Die Kette von { $node } endet jetzt mit { $block }.
payments-event-reorganise =
    { CAPITALIZE($node) } wechselt zu einer längeren Kette. { $round ->
        [one] 1 Block seiner alten Kette zählt nicht mehr.
       *[other] { $round } Blöcke seiner alten Kette zählen nicht mehr.
    }
payments-event-confirm =
    Für { $node } ist { $value } nach { $round } { $round ->
        [one] Bestätigung
       *[other] Bestätigungen
    } endgültig.
payments-event-reverse = Für { $node } war { $value } endgültig, aber jetzt wird sie rückgängig gemacht.
payments-event-ship = Der Händler ({ $node }) liefert die Ware für { $value }.
payments-timeline-mark =
    .first-item = erste Zahlung
    .first-tampered = erste gefälschte Zahlung
    .first-crash = erster Knoten offline
    .partition = Netz geteilt
    .heal = Netz verbunden
    .first-block = erster Block
    .first-reorganise = erste Reorganisation
    .first-confirm = erste endgültige Zahlung
    .ship = Ware geliefert
    .first-reverse = erste Zahlung rückgängig
payments-view-diagram = Zahlungen

## Sentences that only payments have.

details-peer =
    .items = Zahlungen
    .chain = Kette
    .fork = { $blocks }, nicht die Kette der meisten Knoten
    .region = Ort
    .inbox = Ungelesene Nachrichten
    .version = Version von { $item }
    .received = Bekommen
    .source = von { $node } bei { $time }, nach { details-hops }
    .own = selbst gemacht
    .faulty = Dieser Knoten ist fehlerhaft. Er kann Nachrichten fälschen oder nichts senden.
    .part = { $count } von { $all }
details-content = Enthält
    .listed = Listet auf
    .hop = Hop
    .forged = Gefälscht. Ein Knoten hat geändert, was der Client gesendet hat.
stage-count =
    .item = { $item } bei { stage-honest-peers }
    .versions = Versionen der Zahlung bei { stage-honest-peers }
    .items = alle Zahlungen bei { stage-honest-peers }
    .chains =
        { $count ->
            [one] letzter Block von { $count } Kette
           *[other] letzter Block von { $count } Ketten
        }
    .head = Block { $height }: { stage-peers }
