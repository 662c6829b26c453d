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
control-power = Seine Leistung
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
        [0] { CAPITALIZE($node) } macht Zahlung { $payment }.
       *[other] { CAPITALIZE($node) } macht Zahlung { $payment } und zahlt { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } betrügt: Er sendet Zahlung { $payment } in zwei Versionen. Version { $a }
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
payments-view-diagram = Zahlungen

## Sentences that only payments have.

details-holder =
    .payments = Zahlungen
    .region = Ort
    .inbox = Ungelesene Nachrichten
    .part = { $count } von { $all }
details-content = Enthält
    .listed = Listet auf
    .hop = Hop
    .forged = Gefälscht. Ein Knoten hat geändert, was der Client gesendet hat.
stage-count =
    .payment = Zahlung { $payment } bei { stage-honest-nodes }
    .versions = Versionen der Zahlung bei { stage-honest-nodes }
    .payments = alle Zahlungen bei { stage-honest-nodes }
    .chains =
        { $count ->
            [one] letzter Block von { $count } Kette
           *[other] letzter Block von { $count } Ketten
        }
    .head = Block { $height }: { stage-nodes }

table-title = Welcher Knoten hat welche Version?
table-show-legend = Was die Tabelle zeigt
table-show =
    .versions = Versionen
    .balances = Guthaben
    .stores = Zwei Knoten
table-stage-legend = Vor oder nach der Entscheidung
table-stage =
    .before = Zuerst erhalten
    .after = Nach der Entscheidung
table-legend =
    .versions =
        Wahr: Der Knoten hat dieselbe Version wie der Client. Falsch: Er hat eine andere Version.
        Leer: Er hat die Zahlung nicht.
    .balances =
        Wie viel Geld der Client nach jeder Zahlung noch hat, wenn die Versionen dieses Knotens
        stimmen.
    .stores = Die Zahlungen zweier Knoten in der Reihenfolge, in der sie ankamen.
table-after = Die Version, für die sich jeder Knoten entschieden hat.
table-caption = Knoten und Zahlungen: { $what }
table-node-head = Knoten
table-falses = Falsch
table-record = Version des Clients
table-balance = Guthaben
table-sum-false = Falsch
table-sum-none = Keine
table-share = Keine, in Prozent
table-true = Wahr
table-false = Falsch
table-tampered = Falsch, gefälscht
table-empty = Keine
table-empty-key = noch keine
table-faulty = fehlerhaft
table-overdraft-mark = überzogen
table-totals =
    Von { $cells } Feldern { $falses ->
        [one] ist
       *[other] sind
    } { $falses } falsch und { $nones } leer.
table-page = { $what } { $from } bis { $to } von { $all }
table-payments = Zahlungen
table-nodes = Knoten
table-earlier = Vorige
table-later = Nächste
table-payment = Zahlung { $name }, gemacht bei { $time }
table-version =
    Version { $version } zahlt { $amount }, neues Guthaben { $balance }{ $hasHash ->
        [true] , Hash { $hash }
       *[false] { "" }
    }{ $recorded ->
        [true] , die Version des Clients.
       *[false] .
    }
table-overdrawn = Überzogen.
table-one-version = Es gibt nur eine Version.
table-cell-holds =
    { $who } hat Version { $version } der Zahlung { $payment } { $hasSender ->
        [true] von { $sender } bei { $since } bekommen.
       *[false] bei { $since } bekommen.
    } Das war { $delay }, nachdem der Client sie gemacht hatte.
table-cell-none = { $who } hat die Zahlung { $payment } noch nicht.
table-cell-settled =
    { $who } hat sich bei { $since } für Version { $version } der Zahlung { $payment } entschieden.
table-node = Knoten { $name }
table-left = Erster Knoten
table-right = Zweiter Knoten
table-store-of = Knoten { $name }
table-other-version = Version
table-missing = fehlt
table-elsewhere = Platz { $rank }
table-same = gleich
table-marks = Anderer Knoten
table-version-head = Version
table-since = Seit
table-stores-sum =
    Beide Knoten haben { $both } { $both ->
        [one] Zahlung
       *[other] Zahlungen
    }: { $versions } in verschiedenen Versionen, { $places } in anderer Reihenfolge. Nur einer von
    beiden hat { $missing } { $missing ->
        [one] Zahlung
       *[other] Zahlungen
    }.
table-balances =
    Für Knoten { $one } hat der Client noch { $left }, für Knoten { $other } { $same ->
        [true] ebenso viel.
       *[false] noch { $right }.
    }
table-empty-stores = Beide Knoten haben noch keine Zahlungen.
table-verdicts = Die Entscheidung über jede Zahlung
table-verdict-columns =
    .payment = Zahlung
    .before = Zuerst erhalten
    .verdict = Entscheidung
table-verdict-sum =
    Die Knoten sind sich bei { $agreed } von { $all } { $all ->
        [one] Zahlung
       *[other] Zahlungen
    } einig, bei { $good } davon in der Version des Clients.{ $open ->
        [0] { "" }
       *[other] { " " }Über { $open } ist noch nicht entschieden.
    }
table-agreed =
    Alle { $count } haben sich für Version { $version } entschieden, { $recorded ->
        [true] die Version des Clients
       *[false] nicht für die Version des Clients
    }{ $heldBy ->
        [nobody] . Kein Knoten hatte diese Version vorher.
        [few] . Weniger Knoten hatten diese Version vorher.
       *[most] .
    }
table-split = Keine Übereinstimmung: { $counts }.
table-open =
    { $left } { $left ->
        [one] Knoten hat
       *[other] Knoten haben
    } sich noch nicht entschieden.
table-end-open =
    Keine Übereinstimmung: { $left } { $left ->
        [one] Knoten hat
       *[other] Knoten haben
    } sich nicht entschieden.
table-no-version = keine

blocks-title = Block { $height }
blocks-genesis = Genesis
blocks-stale = verwaist
blocks-premined = im Voraus
blocks-by = Miner { $name }
blocks-more = +{ $count }
blocks-pays = zahlt an
    .version = Version { $letter }
    .merchant = Händler
    .attacker = Angreifer
blocks-draw = Miner { $name } · { $percent }
    .wins = hat Block { $height } gewonnen
blocks-next = neuer Block
    .chance = Chance
    .power = Leistung
blocks-team =
    .honest =
        { $count ->
            [one] Ehrlicher Miner
           *[other] Ehrliche Miner
        }
    .attacker = Angreifer
    .any = Miner
blocks-miner =
    hat { $share } der Rechenleistung, schürft auf { $secret ->
        [true] seinem geheimen Block { $height }
       *[false] Block { $height }
    }
blocks-public = Öffentliche Kette
    .note = Alle sehen sie. Die längste Kette zählt.
blocks-secret = Geheime Kette
    .note = Nur der Angreifer sieht die gestrichelten Blöcke.
    .waits = Wird veröffentlicht, wenn sie nach der Lieferung die längere ist.
blocks-attacker = Die Blöcke des Angreifers
    .note = Er schürft heimlich und veröffentlicht später.
blocks-split =
    { $count ->
        [one] Netz geteilt: Knoten { $nodes } hört die anderen nicht
       *[other] Netz geteilt: Die Knoten { $nodes } hören die anderen nicht
    }
    .over =
        { $count ->
            [one] Knoten { $nodes } war getrennt und ist wieder verbunden
           *[other] Die Knoten { $nodes } waren getrennt und sind wieder verbunden
        }
blocks-race =
    .equal = Gleich lang
    .ahead = Vorsprung: { $count }
    .behind = Rückstand: { $count }
blocks-followers =
    { $count ->
        [one] Gleichstand. Miner { $name } hörte den Block des Angreifers zuerst.
       *[other] Gleichstand. { $count } ehrliche Miner hörten den Block des Angreifers zuerst.
    }
blocks-twice = Dasselbe Geld, zweimal ausgegeben
    .note = Die längere Kette entscheidet, wer es hat.
blocks-confirmations =
    { $ship ->
        [one] 1 Bestätigung
       *[other] { $ship } Bestätigungen
    }
blocks-merchant-waits = Der Händler wartet
    .note = auf { blocks-confirmations }, hat { $depth }
blocks-merchant-shipped = Der Händler hat geliefert
    .note = nach { blocks-confirmations }
blocks-merchant-lost = Zahlung rückgängig: Der Händler verliert
    .note = Er lieferte nach { blocks-confirmations }.
blocks-tally =
    .found = Mit Leistung und Glück fand der Angreifer { $count } von { $all } ({ $share })
    .attacker = In der längsten öffentlichen Kette hat er { $count } von { $all } ({ $share })
blocks-lost =
    .attacker = Verwaist: { $own } seiner Blöcke, { $others } der anderen.
    .ties = Gleichstände: { $won } von { $all } gewonnen.
    .gain = Also wächst sein Anteil.
    .loss = Also sinkt sein Anteil.
    .secret = Mit seiner geheimen Kette bekommt er { $count } von { $all }.
blocks-power = seine Rechenleistung: { $share }

details-type-hello = Ein Hello: öffnet eine Verbindung
details-type-ping = Ein Ping: Bist du online?
details-type-pong = Ein Pong: die Antwort auf einen Ping
details-type-bye = Eine Abmeldung: beendet eine Verbindung
details-type-item = Eine Zahlung
details-type-known = Eine Liste der Zahlungen, die der Absender hat
details-type-news = Eine Liste von Zahlungen, die der Empfänger nicht hat
details-type-request = Eine Anfrage nach Zahlungen
details-type-response = Eine Antwort mit Zahlungen
details-type-block = Ein Block
details-type-block_request = Eine Anfrage nach einem Block

stage-merchant = Händler
    .loss = verliert { $amount }
stage-client = Client
stage-final = endgültig
stage-undelivered = verloren, ignoriert oder verpasst
    .short = verloren, verpasst
stage-rejected = abgelehnt
stage-payment = Zahlung { $letter }
    .forged = gefälschte Zahlung
    .signature = Signatur für { $letter }
stage-partition = Netz geteilt
stage-request = verbindet sich oder fragt
stage-block = Block
stage-behind = andere Kette als die meisten
stage-pie = wie viele Zahlungen er hat
stage-height = Länge seiner Kette
stage-complete = alle Knoten sind mit allen verbunden
stage-nodes =
    { $count ->
        [one] { $count } Knoten
       *[other] { $count } Knoten
    }
stage-layout-blocks = Blöcke
    .title = Der Blockbaum: Welche Kette ist die längste, und wer schürft wo?
stage-layout-network = Netz
    .title = Die Knoten und ihre Nachrichten
stage-follow = Zeigen
    .all = alle Zahlungen

narration-decide = Entscheide diese Zahlung (Nr. { $payment }):
    .om = OM
    .majority = Mehrheit
    .neighbours = Nachbarn
    .ben-or = Ben-Or
    .program = Dein Programm
event-version =
    { $letter ->
        [u] keine Version
        [t] eine gefälschte Version
       *[other] Version { $value }
    } { $payment ->
        [none] einer Zahlung
       *[other] der Zahlung { $payment }
    }
event-block = Block { $height } (Miner: { $miner })
    .own = Block { $height }
    .unknown = einen Block
event-payments =
    { $count ->
        [one] 1 Zahlung
       *[other] { $count } Zahlungen
    }
payments-word =
    .t = { stage-forged }

payments-reason-faulty =
    Er ist fehlerhaft: Er kann Nachrichten fälschen, nichts senden oder Blöcke geheim halten.
reason-version = Version { $version } von Zahlung { $payment }
    .forged = eine gefälschte Version von Zahlung { $payment }
reason-gossip =
    Er hat { $version }, weil sie ihn zuerst erreicht hat: von { $node }, bei { $time }. Ein Knoten
    behält die erste Version, die er bekommt.
    .missing = Er hat Zahlung { $payment } noch nicht bekommen.
    .none = Er hat noch keine Zahlung bekommen.
reason-chain =
    Er folgt der längsten gültigen Kette, die er bekommen hat. Sie hat { reason-blocks }, und der
    letzte stammt von { $miner }.
    .empty = Seine Kette ist leer: Er hat keinen Block bekommen, den er anfügen könnte.
    .secret = Er hält eine eigene Kette geheim. Sie hat { reason-blocks }.
    .published = Bei { $time } veröffentlichte er seine geheime Kette.
    .longer =
        Bei { $time } bekam er eine längere Kette, mit { $height } Blöcken statt { $old }. Sie endete
        mit einem Block von { $miner }. Dafür gab er { reason-replaced } auf.
    .as-long =
        Bei { $time } wechselte er zu einer gleich langen Kette, die mit einem Block von { $miner }
        endete. Manche Miner tun das bei Gleichstand. Dafür gab er { reason-replaced } auf.
    .behind =
        Andere Miner haben eine Kette, die { reason-blocks } hat. Sie hat ihn nicht vollständig
        erreicht.
    .fork =
        Andere Miner haben eine andere Kette, die { reason-blocks } hat und damit nicht länger
        ist.
reason-blocks =
    { $height ->
        [one] 1 Block
       *[other] { $height } Blöcke
    }
reason-replaced =
    { $count ->
        [one] seinen letzten Block
       *[other] seine letzten { $count } Blöcke
    }
reason-payment =
    Seine Kette enthält { $version }, mit { $depth ->
        [one] 1 Bestätigung
       *[other] { $depth } Bestätigungen
    }.
    .missing = Zahlung { $payment } ist nicht in seiner Kette.
reason-merchant =
    Als Händler lieferte er die Ware bei { $time }, als { $version } genug Bestätigungen hatte.
    .waits =
        Als Händler liefert er die Ware, sobald die Zahlung mit { $count ->
            [one] 1 Bestätigung
           *[other] { $count } Bestätigungen
        } in seiner Kette steht.
    .unpaid = Diese Version ist nicht mehr in seiner Kette. Also ist die Ware nicht bezahlt.

story-gossip = Jeder behält die Version einer Zahlung, die er zuerst bekommt, und gibt sie weiter.
    .end =
        { $count ->
            [0] Es gab keine Zahlungen.
           *[other]
                Die korrekten Knoten haben { $share } der Zahlungen bekommen. Sie waren sich bei
                { $agreed } von { event-payments } einig.
        }
story-spread = Zahlung { $payment } hat { $count } von { $n } Knoten erreicht: { $counts }.

lottery-node-name = Miner { $name }
lottery-node-list = die Miner { $list }
    .many = { $count } Miner
lottery-story-participants = Es gibt { $n } Miner.
lottery-story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] ist der Angreifer.
       *[other] sind der Angreifer.
    }
lottery-violation =
    .fork = { CAPITALIZE($first) } und { $last } haben verschiedene bestätigte Blöcke.
    .reversed = { CAPITALIZE($first) } hatte ihn bestätigt und gab ihn auf.
    .merchant = Der Händler hat geliefert und verliert.

story-lottery = Der Zufall entscheidet, wer den nächsten Block schürft. Die längste Kette zählt.
    .attacker =
        Er hat { $share } der Rechenleistung{ $strategy ->
            [private] {" "}und versucht, eine Münze zweimal auszugeben.
            [selfish] {" "}und hält seine Blöcke zurück, damit die der anderen verfallen.
           *[other] {"."}
        }
story-block = { CAPITALIZE($node) } schürft Block { $height } und sendet ihn an die anderen.
    .secret = Der Angreifer schürft einen eigenen Block { $height } und hält ihn geheim.
story-fork =
    { CAPITALIZE($node) } schürft einen zweiten Block { $height }, neben dem von { $rival }. Die
    Kette gabelt sich.
story-publication =
    Der Angreifer veröffentlicht seine geheime Kette bis Block { $secret }. Die öffentliche Kette
    endet mit Block { $open }.
story-switch =
    { CAPITALIZE($nodes) } { $count ->
        [one] wechselt zu einer längeren Kette und gibt
       *[other] wechseln zu einer längeren Kette und geben
    } { $left ->
        [one] 1 Block
       *[other] { $left } Blöcke
    } auf.
story-payment =
    { $payment ->
        [only] die Zahlung
       *[other] Zahlung { $payment }
    }
    .block = Block { $height } enthält { story-payment } an den Händler, { $merchant }.
    .shipped =
        Der Händler hat in seiner Kette { $confirmations ->
            [one] 1 Bestätigung
           *[other] { $confirmations } Bestätigungen
        } für { story-payment } und liefert die Ware.
    .reversed = In der neuen Kette des Händlers geht { story-payment } nicht an ihn.
    .end =
        { $unpaid ->
            [0] Der Händler ist bezahlt.
           *[other] Der Händler bekommt für { $shipped ->
                [one] seine Ware
               *[other] { $unpaid } von { $shipped } Lieferungen
            } kein Geld.
        }
story-chains =
    .same = Alle korrekten Miner haben dieselbe Kette, bis Block { $height }.
    .confirmed = Die korrekten Miner sind sich über alle bestätigten Blöcke einig.
    .different = Von { $nodeCount } korrekten Minern haben höchstens { $same } dieselbe Kette.
    .attacker = Der Angreifer hat { $count } der Blöcke geschürft.
    .secret = Die Kette des Angreifers endet mit Block { $height } und bleibt geheim.
    .nobody = Es gibt keinen korrekten Miner.
    .no-blocks = Kein Block wurde geschürft.
