## Many runs.

runs-question-gossip = Wie lange dauert es, bis der letzte Knoten es gehört hat?
runs-question-forks = Wie viele Blöcke verwaisen, wenn das Netz langsam ist?
runs-question-settled = Wie viele Blöcke dauert es, bis alle eine Version einer Zahlung behalten?
runs-question-attacker = Wann lohnt sich der Angriff? Wo die Punkte über der gestrichelten Linie liegen.
runs-question-merchant = Wie oft verliert der Händler sein Geld?
runs-honest = wenn er ehrlich wäre
runs-setting-power = Leistung des Angreifers
runs-setting-block-time = Zeit für einen Block
runs-setting-confirmations = Bestätigungen
runs-fact-faulty_blocks = Blöcke des Angreifers in der Kette
runs-fact-stale = verwaiste Blöcke
runs-fact-forks = Forks
runs-fact-shipped_lost = ohne Zahlung gelieferte Ware
    .is-0 = der Händler verliert nicht
    .is-1 = der Händler verliert
    .is-open = das Rennen wurde abgebrochen
runs-fact-settled_blocks = Blöcke, bis alle eine Version behalten
runs-fact-last_heard_ms = ms bis zum letzten Knoten
runs-fact-coverage_pm = erhaltene Zahlungen, Promille
runs-fact-tampered_pm = gefälschte Versionen, Promille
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

payments-event-send = { CAPITALIZE($node) } sendete { $message } an { $peer }.
    .pong = { CAPITALIZE($node) } antwortete auf den Ping von { $peer }.
    .bye = { CAPITALIZE($node) } verabschiedete sich von { $peer }.
    .item = { CAPITALIZE($node) } gab { $value } an { $peer } weiter.
    .known =
        { $count ->
            [0] { CAPITALIZE($node) } sagte { $peer }, dass er keine Zahlungen hat.
           *[other]
                { CAPITALIZE($node) } sendete { $peer } eine Liste der { event-payments }, die er
                hat.
        }
    .request = { CAPITALIZE($node) } bat { $peer } um { event-payments }.
    .response = { CAPITALIZE($node) } antwortete { $peer } mit { event-payments }.
    .block = { CAPITALIZE($node) } gab { $block } an { $peer } weiter.
    .block_request = { CAPITALIZE($node) } bat { $peer } um { $block }.
payments-event-arrive = { CAPITALIZE($message) } von { $peer } kam bei { $node } an.
payments-event-miss = { CAPITALIZE($node) } war offline und verpasste { $message } von { $peer }.
payments-event-reject = { CAPITALIZE($node) } lehnte { $message } von { $peer } als ungültig ab.
payments-event-withhold = { CAPITALIZE($node) } sollte { $peer } { $message } senden, sendete aber nichts.
payments-event-lie = Diese Nachricht ist gefälscht.
payments-event-decide = { CAPITALIZE($node) } hörte auf.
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
        [none] { CAPITALIZE($node) } las { $message } von { $peer }.
       *[other]
            { CAPITALIZE($node) } las { $message } von { $peer }, { $waited } nach der Ankunft.
    }
payments-event-refuse =
    { CAPITALIZE($node) } war nicht mit { INFLECT($peer, "dem") } verbunden und ignorierte
    { $message }.
payments-event-link = { CAPITALIZE($node) } verband sich mit { $peer }.
payments-event-unlink = { CAPITALIZE($node) } beendete die Verbindung zu { $peer }.
payments-event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } machte Zahlung { $payment }.
       *[other] { CAPITALIZE($node) } machte Zahlung { $payment } und zahlte { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } betrog: Er sendete Zahlung { $payment } in zwei Versionen. Version { $a }
        zahlt { $amountA }, Version { $b } zahlt { $amountB }.
payments-event-skip = { CAPITALIZE($node) } zahlte nicht, weil er zu wenig Geld hatte.
payments-event-store = { CAPITALIZE($node) } behielt { $value } von { $peer }.
    .alone = { CAPITALIZE($node) } behielt { $value }.
payments-event-mine = { CAPITALIZE($node) } schürfte { $block }.
payments-event-head = Die Kette von { $node } endete dann mit { $block }.
payments-event-reorganise =
    { CAPITALIZE($node) } wechselte zu einer anderen Kette. { $round ->
        [one] 1 Block seiner alten Kette zählt nicht mehr.
       *[other] { $round } Blöcke seiner alten Kette zählen nicht mehr.
    }
payments-event-confirm =
    Für { $node } wurde { $value } nach { $round } { $round ->
        [one] Bestätigung
       *[other] Bestätigungen
    } endgültig.
payments-event-reverse = Für { $node } war { $value } endgültig, aber dann wurde sie rückgängig gemacht.
payments-event-ship = Der Händler ({ $node }) lieferte die Ware für { $value }.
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

blocks-genesis = Genesis
blocks-stale = verwaist
blocks-by = von { $name }
blocks-more = +{ $count }
blocks-version = Version { $letter }
blocks-pool = Pool
blocks-builds = baut auf
    .share = { $percent } bauen darauf
blocks-payment = Zahlung { $name }:
blocks-legend = Die längste Kette zählt.
    .win = hat gerade gewonnen
    .dice = mehr Leistung, mehr Würfel
    .dot = ein Miner, in der Farbe seines Zweigs
    .secret = geheim
    .merchant = zahlt an Händler
    .attacker = zahlt an Angreifer
    .confirmation = Bestätigung
    .other = andere Nachricht
    .hidden = Nachrichten sind nicht gezeichnet.
blocks-miner =
    hat { $share } der Rechenleistung, schürft auf { $secret ->
        [true] seinem geheimen Block { $name }
       *[false] Block { $name }
    }
    .relay = gibt seine Rechenleistung dem Pool und leitet Blöcke nur weiter
blocks-attacker = Die Blöcke des Angreifers
    .share = Angreifer: { $count } von { $all } Blöcken der öffentlichen Kette
blocks-race =
    .equal = Geheime Kette: so lang wie die öffentliche
    .ahead = Geheime Kette: Vorsprung { $count }
    .behind = Geheime Kette: Rückstand { $count }
blocks-twice = dasselbe Geld, zweimal ausgegeben
    .short = dasselbe Geld
blocks-confirmations =
    { $confirmations ->
        [one] 1 Bestätigung
       *[other] { $confirmations } Bestätigungen
    }
blocks-merchant-waits = Der Händler wartet auf { blocks-confirmations }, hat { $depth }
    .short = Der Händler wartet: { $depth } von { $confirmations }
blocks-merchant-shipped = Der Händler hat nach { blocks-confirmations } geliefert
    .short = Der Händler hat geliefert
blocks-merchant-lost = Zahlung nach { blocks-confirmations } rückgängig: Der Händler verliert
    .short = Der Händler verliert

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
stage-client = Client
stage-undelivered = verloren, ignoriert oder verpasst
    .short = verloren, verpasst
stage-rejected = abgelehnt
stage-payment = Zahlung { $letter }
    .forged = gefälschte Zahlung
    .signature = Signatur für { $letter }
stage-request = verbindet sich oder fragt
stage-pie = wie viele Zahlungen er hat
stage-complete = alle Knoten sind mit allen verbunden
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
event-block = Block { $name }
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
    .tie =
        Bei { $time } wechselte er zu einer gleich langen Kette, die mit einem Block von { $miner }
        endete. Manche Miner tun das bei Gleichstand. Dafür gab er { reason-replaced } auf.
    .behind =
        Andere Miner haben eine Kette, die { reason-blocks } hat. Sie hat ihn nicht vollständig
        erreicht.
    .fork =
        Andere Miner haben eine andere Kette, die { reason-blocks } hat und damit nicht länger
        ist.
    .relay = Er leitet Blöcke nur weiter. Seine Rechenleistung gehört seinem Pool.
    .own-branch = Aber er schürft einen eigenen Zweig, auf Block { $name }.
    .picked = Er schürft noch auf Block { $name }, den er zu Beginn des Wartens wählte.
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
                Die { story-honest }en Knoten haben { $share } der Zahlungen bekommen. Sie waren sich bei
                { $agreed } von { event-payments } einig.
        }
story-spread = Zahlung { $payment } hatte { $count } von { $n } Knoten erreicht: { $counts }.

lottery-node-name = Miner { $name }
lottery-node-list = die Miner { $list }
    .many = { $count } Miner
lottery-story-participants = Es gibt { $n } Miner.
lottery-story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] ist der Angreifer.
       *[other] sind der Angreifer.
    }
lottery-name-run =
    { $algorithm }: { $n } Miner{ $faulty ->
        [0] { "" }
       *[other] , mit einem Angreifer
    }
lottery-stage-byzantine = Angreifer
lottery-details-role =
    .faulty = Angreifer
lottery-reason-faulty = Der Angreifer steuert ihn.
lottery-event-corrupt = Der Angreifer übernahm { $node }.
lottery-fault-edited =
    .corrupt = Der Angreifer übernimmt { $node }
lottery-fault-make-now =
    .faulty = Jetzt zum Angreifer machen
lottery-fault-make-start =
    .faulty = Zum Angreifer machen
lottery-violation =
    .fork = { CAPITALIZE($first) } und { $last } bestätigten nicht dieselben Blöcke.
    .reversed = { CAPITALIZE($first) } hatte ihn bestätigt und gab ihn auf.
    .merchant = Der Händler hatte schon geliefert.

story-lottery = Der Zufall entscheidet, wer den nächsten Block schürft. Die längste Kette zählt.
    .attacker =
        Er hat { $share } der Rechenleistung{ $strategy ->
            [private] {" "}und versucht, eine Münze zweimal auszugeben.
            [selfish] {" "}und hält seine Blöcke zurück, damit die der anderen verfallen.
           *[other] {"."}
        }
    .pool = Sie sind ein Pool, und { $node } schürft für alle.
story-block = { CAPITALIZE($node) } gewann Block { $name }.
    .secret = Der Angreifer gewann Block { $name } und hielt ihn geheim.
story-fork =
    { CAPITALIZE($node) } gewann Block { $name }{ $isUnaware ->
        [true] , bevor er Block { $first } von { $rival } kannte.
       *[false] {" "}neben Block { $first } von { $rival }.
    } Die Kette gabelte sich.
story-publication =
    Der Angreifer veröffentlichte seine geheime Kette bis Block { $secret }. Die öffentliche Kette
    endete mit Block { $open }.
    .invalid =
        Der Angreifer veröffentlichte seine geheime Kette. Sie ist ungültig: Sie enthält eine
        Zahlung zweimal.
story-switch =
    { CAPITALIZE($nodes) } { $count ->
        [one] gab
       *[other] gaben
    } für { $cause ->
        [tie] die gleich lange Kette des Angreifers
       *[longer] eine längere Kette
    } { $depth ->
        [one] Block { $name }
       *[other] { $depth } Blöcke
    } auf.
story-payment =
    { $payment ->
        [only] die Zahlung
       *[other] Zahlung { $payment }
    }
    .block = Block { $name } enthält { story-payment } an den Händler, { $merchant }.
    .shipped =
        Der Händler hatte in seiner Kette { $confirmations ->
            [one] 1 Bestätigung
           *[other] { $confirmations } Bestätigungen
        } für { story-payment } und lieferte die Ware.
    .reversed = In der neuen Kette des Händlers ging { story-payment } nicht an ihn.
    .end =
        { $unpaid ->
            [0] { $wasUnpaid ->
                [true] Dem Händler fehlte zeitweise eine Zahlung, aber am Ende ist er bezahlt.
               *[false] Der Händler ist bezahlt.
            }
           *[other] Der Händler bekommt für { $shipped ->
                [one] seine Ware
               *[other] { $unpaid } von { $shipped } Lieferungen
            } kein Geld.
        }
    .back = Der Händler wechselte zu einer Kette, in der er { story-payment } wieder bekam.
    .settled =
        Es dauerte { $count ->
            [one] 1 geschürften Block
           *[other] { $count } geschürfte Blöcke
        }, bis alle { story-honest }en Miner { story-payment } in Version { $version } behielten.
story-chains =
    .same = Alle { story-honest }en Miner haben dieselbe Kette, bis Block { $height }.
    .confirmed = Die { story-honest }en Miner sind sich bis auf die neuesten Blöcke einig.
    .different =
        { $same ->
            [one] Jeder { story-honest }e Miner hat eine andere Kette.
           *[other] Von { $nodeCount } { story-honest }en Minern haben höchstens { $same } dieselbe Kette.
        }
    .attacker = Der Angreifer hat { $count } der Blöcke in der häufigsten Kette.
    .secret = Die Kette des Angreifers endet mit Block { $height } und bleibt geheim.
    .nobody = Es gibt keinen { story-honest }en Miner.
    .no-blocks = Kein Block wurde geschürft.
