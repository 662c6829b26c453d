## Many runs.

runs-question-gossip = Wie lange dauert es, bis der letzte Knoten es gehört hat?
runs-question-forks = Wie viele Blöcke verwaisen, wenn das Netz langsam ist?
runs-question-settled = Wie viele Blöcke dauert es, bis alle eine Version einer Zahlung behalten?
runs-question-attacker = Wann lohnt sich der Angriff? Wo die Punkte über der gestrichelten Linie liegen.
runs-question-merchant = Wie oft verliert der Händler sein Geld?
runs-confirmations =
    .safe = Gegen { $power } der Rechenleistung fällt das Risiko ab { $count ->
            [one] 1 Bestätigung
           *[other] { $count } Bestätigungen
        } unter 1 %, nach Rosenfelds Formel für ein ideales Netz.
    .beyond =
        Gegen { $power } der Rechenleistung bleibt selbst mit { $count } Bestätigungen ein Risiko über 1 %,
        nach Rosenfelds Formel für ein ideales Netz.
    .never =
        Gegen { $power } der Rechenleistung genügt keine Zahl von Bestätigungen: Ab 50 % holt ein
        Angreifer, der weiterschürft, früher oder später auf.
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
payments-event-arrive = { CAPITALIZE($message) } von { $peer } kam bei { $node } an.
payments-event-miss = { CAPITALIZE($node) } war ausgefallen und verpasste { $message } von { $peer }.
payments-event-reject = { CAPITALIZE($node) } lehnte { $message } von { $peer } als ungültig ab.
payments-event-withhold = { CAPITALIZE($node) } sollte { $peer } { $message } senden, sendete aber nichts.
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
        { CAPITALIZE($node) } betrog: Er machte Zahlung { $payment } in zwei Versionen. Version { $a }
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
    { CAPITALIZE($node) } bestätigte { $value }, mit { $round } { $round ->
        [one] Bestätigung
       *[other] Bestätigungen
    }.
payments-event-reverse =
    { CAPITALIZE($node) } hatte { $value } bestätigt, aber in seiner neuen Kette fehlt sie.
payments-event-ship = Der Händler ({ $node }) lieferte die Ware für { $value }.
payments-view-diagram = Zahlungen

## Sentences that only payments have.

details-holder =
    .payments = Zahlungen
    .region = Ort
    .inbox = Ungelesene Nachrichten
    .part = { $count } von { $all }
details-content = Enthält
    .block = Enthält
    .block_request = Bittet um
    .listed = Listet auf
    .hop = Hop
    .forged = Gefälscht. Ein Knoten hat geändert, was der Client gesendet hat.
stage-count =
    .payment = Zahlung { $payment } bei { stage-honest-nodes }
    .versions = Versionen der Zahlung bei { stage-honest-nodes }
    .payments = alle Zahlungen bei { stage-honest-nodes }

table-title = Welcher Knoten hat welche Version?
lottery-table-title = Welcher Miner hat welche Version?
table-show-legend = Was die Tabelle zeigt
table-show =
    .versions = Versionen
    .balances = Guthaben
    .stores = Zwei Knoten
table-stage-legend = Welche Versionen die Tabelle zeigt
table-stage =
    .before = Zuerst erhalten
    .after = Bestätigt
table-versions =
    Wahr: Der Knoten hat dieselbe Version wie der Client. Falsch: Er hat eine andere Version. Leer:
    Er hat die Zahlung nicht.
lottery-table-versions =
    Die Version, die jeder Miner { $stage ->
        [after] bestätigt
       *[before] zuerst erhalten
    } hat. Wahr: Der Client hat sich diese Version notiert, gleich welche er gesendet hat.
table-legend =
    .balances =
        Wie viel Geld der Client nach jeder Zahlung noch hat, wenn die Versionen dieses Knotens
        stimmen.
    .stores = Die Zahlungen zweier Knoten in der Reihenfolge, in der sie ankamen.
table-node-head = Knoten
lottery-table-node-head = Miner
table-falses = Falsch
table-record = Notiz des Clients
table-balance = Guthaben
table-sum-false = Falsch
table-sum-none = Keine
table-share = Keine, in Prozent
table-true = Wahr
table-false = Falsch
table-tampered = Falsch, gefälscht
table-empty = Keine
table-empty-key = noch keine
table-overdraft-mark = überzogen
table-totals =
    Von { $cells } { $cells ->
        [one] Feld
       *[other] Feldern
    } { $falses ->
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
table-payment-head = Zahlung
table-no-version = keine

blocks-genesis = Genesis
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
    .stale = verwaist
    .hidden = Nachrichten sind nicht gezeichnet.
blocks-miner =
    hat { $share } der Rechenleistung{ $isMining ->
        [true] , schürft auf { $secret ->
            [true] seinem geheimen Block { $name }
           *[false] Block { $name }
        }
       *[false] { "" }
    }
    .relay = gibt seine Rechenleistung dem Pool
blocks-share =
    Angreifer schürften { $count } von { $all } { $all ->
        [one] Block
       *[other] Blöcken
    } der öffentlichen Kette
blocks-race =
    .equal = Geheime Kette: so lang wie die öffentliche
    .ahead = Geheime Kette: Vorsprung { $count }
    .behind = Geheime Kette: Rückstand { $count }
blocks-twice = dasselbe Geld
blocks-confirmations =
    { $confirmations ->
        [one] 1 Bestätigung
       *[other] { $confirmations } Bestätigungen
    }
blocks-merchant-waits = Der Händler wartet auf { blocks-confirmations }, hat { $depth }
    .short = Der Händler wartet: { $depth } von { $confirmations }
blocks-merchant-shipped = Der Händler hat nach { blocks-confirmations } geliefert
    .short = Der Händler hat geliefert
blocks-merchant-down = Der Händler ist ausgefallen
    .short = { blocks-merchant-down }
blocks-merchant-lost = Die Zahlung ist rückgängig gemacht: Der Händler verliert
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
    Er folgt der längsten gültigen Kette, die er bekommen hat. Sie endet mit Block { $name } von
    { $miner }.
    .empty = Seine Kette ist leer: Er hat keinen Block bekommen, den er anfügen könnte.
    .secret = Seine Kette ist noch geheim und endet mit Block { $name }.
    .switch = Bei { $time } gab er { story-switch.change } auf.
    .relay = Er leitet Blöcke nur weiter. Seine Rechenleistung gehört seinem Pool.
    .own-branch = Aber er schürft einen eigenen Zweig, auf Block { $name }.
    .picked = Er schürft noch auf Block { $name }, den er zu Beginn des Wartens wählte.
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
lottery-name-run =
    { $algorithm }: { $n } Miner{ $faulty ->
        [0] { "" }
        [one] , mit einem Angreifer
       *[other] , mit { $faulty } Angreifern
    }
lottery-stage-byzantine = Angreifer
lottery-details-role =
    .faulty = Angreifer
lottery-reason-faulty = Ein Angreifer steuert ihn.
lottery-event-corrupt = { CAPITALIZE($node) } wurde zum Angreifer.
lottery-fault-edited =
    .corrupt = { CAPITALIZE($node) } wird zum Angreifer
lottery-fault-make-now =
    .faulty = Jetzt zum Angreifer machen
lottery-fault-make-start =
    .faulty = Zum Angreifer machen
lottery-violation =
    .fork = { CAPITALIZE($first) } und { $last } bestätigten nicht dieselben Blöcke.
    .reversed = { CAPITALIZE($first) } hatte ihn bestätigt und gab ihn auf.
    .merchant = Der Händler hatte schon geliefert.

story-lottery = Der Zufall entscheidet, wer den nächsten Block schürft. Die längste Kette zählt.
    .attacker = { CAPITALIZE($nodes) } ist der Angreifer. { story-lottery.power }
    .rivals =
        { CAPITALIZE($nodes) } sind Angreifer. Zusammen haben sie { $share } der Rechenleistung, aber
        jeder schürft für sich.
    .power =
        Er hat { $share } der Rechenleistung{ $strategy ->
            [private] {" "}und versucht, eine Münze zweimal auszugeben.
            [selfish] {" "}und hält seine Blöcke zurück, damit die der anderen verfallen.
           *[other] {"."}
        }
    .pool =
        { CAPITALIZE($nodes) } sind ein einziger Angreifer: ein Pool, in dem { $node } für alle
        schürft. { story-lottery.power }
story-status =
    Die längste öffentliche Kette hat { $height ->
        [one] 1 Block
       *[other] { $height } Blöcke
    }.
    .gossip = Die { story-honest }en Knoten haben { $share } der Zahlungen.
story-block = { CAPITALIZE($node) } gewann Block { $name }.
    .secret = { CAPITALIZE($node) } gewann Block { $name } und hielt ihn geheim.
    .given = { CAPITALIZE($node) } bekam einen Vorsprung: den geheimen Block { $name }.
story-fork =
    { CAPITALIZE($node) } gewann Block { $name }{ $isUnaware ->
        [true] , bevor er Block { $first } von { $rival } kannte.
       *[false] {" "}neben Block { $first } von { $rival }.
    } Die Kette gabelte sich.
story-publication =
    { CAPITALIZE($node) } veröffentlichte seine geheime Kette bis Block { $name }. { $isInvalid ->
        [true] Sie ist ungültig: Sie enthält eine Zahlung zweimal.
       *[false] Die öffentliche Kette hatte { $height ->
            [one] 1 Block.
           *[other] { $height } Blöcke.
        }
    }
story-switch =
    { CAPITALIZE($nodes) } { $count ->
        [one] gab
       *[other] gaben
    } { story-switch.change } auf.
    .change =
        für eine { $isLonger ->
            [true] längere
           *[false] gleich lange
        } Kette { $depth ->
            [one] Block { $name }
           *[other] { $depth } Blöcke
        }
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
    .same = Alle { story-honest }en Miner haben dieselbe Kette, bis Block { $name }.
    .confirmed = Die { story-honest }en Miner sind sich bis auf die neuesten Blöcke einig.
    .different =
        { $same ->
            [one] Jeder { story-honest }e Miner hat eine andere Kette.
           *[other] Von { $nodeCount } { story-honest }en Minern haben höchstens { $same } dieselbe Kette.
        }
    .secret =
        { $count ->
            [one] 1 Block blieb
           *[other] { $count } Blöcke blieben
        } geheim.
    .nobody = Es gibt keinen { story-honest }en Miner.
    .no-blocks = Kein Block wurde geschürft.
