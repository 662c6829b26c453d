## Many runs

runs-question-forks = Wie viele Blöcke verwaisen, wenn das Netz langsam ist?
runs-question-settled = Wie viele Blöcke dauert es, bis alle eine Version einer Zahlung behalten?
runs-question-attacker = Bekommt der Angreifer einen größeren Anteil an den Blöcken, als er an der Leistung hat?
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
runs-power-share = sein Anteil an der Leistung
runs-setting-power = Leistung des Angreifers
runs-setting-block_time = Zeit für einen Block
runs-setting-confirmations = Bestätigungen
runs-fact-faulty_blocks = Blöcke des Angreifers in der Kette
runs-fact-stale = verwaiste Blöcke
runs-fact-forks = Forks
runs-fact-shipped_lost = ohne Zahlung gelieferte Ware
    .is-0 = der Händler verliert nicht
    .is-1 = der Händler verliert
    .is-open = das Rennen wurde abgebrochen
runs-fact-settled_blocks = Blöcke, bis alle eine Version behalten
runs-formula-rosenfeld = Formel von Rosenfeld
    .note =
        Rosenfeld (2014). Wie in diesen Läufen beginnt der Angreifer mit einem Block Vorsprung und
        hat Zeit aufzuholen.
runs-formula-eyal-sirer = Formel von Eyal und Sirer
    .note =
        Eyal und Sirer (2014), Gleichung 8, mit der Rechenleistung und den Gleichständen dieser Läufe.
runs-formula-power = sein Anteil an der Rechenleistung
    .note = Der Anteil eines ehrlichen Miners an den Blöcken ist sein Anteil an der Rechenleistung.

## The controls above the stage

control-miners = Miner
param-lottery-strategy = Angreifer
    .none = keiner
    .selfish = eigennütziger Miner
    .private = gibt doppelt aus
    .withhold = behält seine Blöcke
    .silent = schweigt
    .honest = schürft ehrlich
control-power = Angreiferleistung
control-block-time = Zeit für einen Block
control-confirmations = Bestätigungen

## The tree of blocks. Texts inside a block have room for about ten letters.

blocks-genesis = Genesis
blocks-by = von { $name }
blocks-more = +{ $count }
    .long =
        { $count } { $count ->
            [one] weiterer Block
           *[other] weitere Blöcke
        }
blocks-version = Version { $letter }
    .only = Zahlung
blocks-pool = Pool
blocks-builds = baut auf
    .share = { $percent } bauen darauf
blocks-payment = Zahlung { $name }:
payments-view-tree = Blockbaum
worksheet-stale = Ist Block { $block } verwaist?
    .link = Block { $block } folgt auf Block { $parent }.
    .reason =
        Die längste Kette ist { $chain }, und Block { $block } gehört { $answer ->
            [stale] nicht dazu
           *[kept] dazu
        }.
    .large = Der Baum ist zu groß. Erlaubt: die Höhe { $height } und { $lanes } Zweige nebeneinander.
worksheet-stale-choice =
    .stale = verwaist
    .kept = nicht verwaist
exam-forks = Welche Blöcke sind verwaist?
    .long = Das ist keine faire Aufgabe: Die Abbildung hat nicht für alle Blöcke Platz. Bitte einen
        früheren Zeitpunkt wählen.
    .open = Das ist keine faire Aufgabe: Ein Fork ist noch offen, und der Baum zeigt nicht, welchem
        Zweig jeder Miner folgt. Bitte einen anderen Zeitpunkt wählen.
lottery-check-others = Mit deiner Wahl der Angreifer ging nichts schief, darum wählte die Suche selbst.
blocks-hint =
    .dice = Würfel drücken: Miner gewinnt
    .win = Einen Block gewinnen lassen
    .split = Das Netz hier teilen
    .heal = Das Netz wieder verbinden
blocks-legend = Die längste Kette zählt.
    .summary = Rote Blöcke sind vom Angreifer. Die unteren gehören nicht zur Kette.
    .win = letzter Gewinner
    .dice = mehr Leistung, mehr Würfel
    .split = Netz teilen
    .dot = Miner, nach Zweig gefärbt
    .secret = geheim
    .merchant = zahlt an Händler
    .attacker = zahlt an Angreifer
    .confirmation = Bestätigung
    .stale = verwaist
    .hidden = Nachrichten sind nicht gezeichnet.
blocks-power = { $percent } Leistung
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
    } { $hasLonger ->
        [true] ihrer längeren Kette, die gewinnt, sobald alle sie kennen
       *[false] der öffentlichen Kette
    }
blocks-strip =
    Die ganze Kette: { $count } { $count ->
        [one] Block
       *[other] Blöcke
    }
    .newest = Nur die neuesten Blöcke, ab Höhe { $first }
blocks-stale = Verwaiste Blöcke: { $count }
    .whose = Verwaist: { $honest } von Ehrlichen, { $attackers } von Angreifern
blocks-bars =
    .power = Leistung der Angreifer: { $percent }
    .chain = Ihr Teil der Kette: { $percent }
    .secret = mit geheimer Kette: { $percent }
blocks-race =
    .equal = Geheime Kette: so lang wie die öffentliche
    .ahead = Geheime Kette: Vorsprung { $count }
    .behind = Geheime Kette: Rückstand { $count }
    .past = Im Geheimen geschürft
blocks-twice = dasselbe Geld
blocks-merchant =
    .name = Der Händler ({ $miner })
    .waits = Wartet: { $depth } von { $needed }
    .shipped = Geliefert
    .down = Geschlossen
    .diverted = Kein Verkauf
    .lost = Geliefert, unbezahlt

stage-merchant = Händler

## The view “Blocks”

hashes-about =
    Der Hash eines Blocks ist der SHA-256 seines Inhalts und muss mit 000 beginnen. Um Zeit zu
    sparen, lost der Lauf seine Gewinner aus, sofern sie nicht vorgegeben sind. Diese Nonces
    werden nachträglich gesucht.
    .copy = Du änderst eine Kopie, der Lauf bleibt also, wie er ist.
hashes-editing = Du bearbeitest eine Kopie der Blöcke dieses Laufs.
hashes-none = Bisher wurde kein Block geschürft.
hashes-limit = Hashes werden nur bis zur Höhe { $max } berechnet.
hashes-around = Bei Block
hashes-newest = neuester
hashes-block =
    Block { $name }{ $isSecret ->
        [true] , geheim
       *[false] { "" }
    }
hashes-origin = Höhe { $height } · { $miner } · { $time }
hashes-parent =
    { $height ->
        [1] Kettenanfang
       *[other] Hash von { $name }
    }
hashes-field =
    .payments = Zahlungen
    .nonce = Nonce
    .hash = Eigener Hash
hashes-verdict =
    .valid = ✓ Beginnt mit 000.
    .target = ✗ Beginnt nicht mit 000.
    .link = ✗ Kette gerissen: Block { $name } wurde geändert.
    .ancestor = ✗ Folgt auf einen ungültigen Block.
    .nonce = ✗ Die Nonce muss eine ganze Zahl von 0 bis { $max } sein.
hashes-mine = Schürfen
hashes-tries =
    Nach { $tries ->
        [one] 1 Versuch
       *[other] { $tries } Versuchen
    } gefunden.
hashes-invalid =
    In deiner Kopie { $count ->
        [0] sind alle Blöcke gültig.
        [one] ist 1 Block ungültig.
       *[other] sind { $count } Blöcke ungültig.
    }
hashes-reset = Zurücksetzen
hashes-verify = Prüfen
hashes-copy = Befehl kopieren
hashes-copied =
    { $isCopied ->
        [true] Der Befehl ist kopiert. Füge ihn in ein Terminal ein.
       *[false] Der Browser erlaubt das Kopieren nicht. Markiere den Befehl und kopiere ihn selbst.
    }
hashes-progress = Frühere Blöcke
hashes-continue = Fortsetzen

blocks-winners = Den nächsten Block bekommt
    .hint = Nach der Lieferung wird eine längere geheime Kette für dich veröffentlicht. Du darfst es auch früher tun.
    .diverted =
        Zu früh! Der Händler hat nicht geliefert und sieht jetzt, dass die Münze an jemand anderen geht.
        Nimm den Zug zurück oder beginne von vorn.

## These override the translations that have the same key without “lottery-”.

lottery-table-title = Welcher Miner hat welche Version?
lottery-table-versions =
    Die Version, die jeder Miner { $stage ->
        [after] bestätigt
       *[before] zuerst erhalten
    } hat. A geht an den Händler, B an jemand anderen. Wahr: Der Client hat sich diese Version
    notiert, gleich welche er gesendet hat.
lottery-table-node-head = Miner
lottery-node-name = Miner { $name }
lottery-node-list = die Miner { $list }
    .many = { $count } Miner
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
    .win = { CAPITALIZE($node) } gewinnt einen Block
    .publish = { CAPITALIZE($node) } veröffentlicht seine geheime Kette
lottery-fault-make =
    .faulty = Zum Angreifer machen
lottery-story-undelivered = Zahlung { $payment } verbreitete sich zu keinem Miner.
lottery-story-wrong =
    .no_double_spend = Der Händler wurde betrogen: Eine Münze wurde zweimal ausgegeben.
lottery-violation =
    .fork = { CAPITALIZE($first) } und { $last } bestätigten nicht dieselben Blöcke.
    .reversed = { CAPITALIZE($first) } gab ihn auf.
    .merchant = Der Händler hatte schon geliefert.

## Events and messages about blocks

event-win = { CAPITALIZE($node) } wurde ausgewählt, { $block } für den Pool { INFLECT($peer, "von") } zu gewinnen.
    .alone = { CAPITALIZE($node) } wurde ausgewählt, { $block } zu gewinnen.
event-publish = Der Pool { INFLECT($node, "von") } wurde angewiesen, seine geheime Kette zu veröffentlichen.
    .alone = { CAPITALIZE($node) } wurde angewiesen, seine geheime Kette zu veröffentlichen.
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
details-type-block = Ein Block
details-type-block_request = Eine Anfrage nach einem Block

event-block = Block { $name }
    .unknown = einen Block

## Why a miner has its chain

reason-chain =
    Er folgt der längsten gültigen Kette, die er bekommen hat. Sie endet mit Block { $name } von
    { $miner }.
    .empty = Seine Kette ist leer: Er hat keinen Block bekommen, den er anfügen könnte.
    .secret = Seine Kette ist noch geheim und endet mit Block { $name }.
    .switch = Bei { $time } wechselte er { story-switch.change }
        Der Zweig ab Block { $winner } von { $miner } { $isLonger ->
            [true] bis Block { $tip } von { $tipMiner } ersetzte
           *[false] ersetzte
        } { $depth ->
            [one] Block { $name }
           *[other] { $depth } Blöcke
        }.
    .relay = Er leitet Blöcke nur weiter. Seine Rechenleistung gehört seinem Pool.
    .own-branch = Aber er schürft einen eigenen Zweig, auf Block { $name }.
    .picked = Er schürft noch auf Block { $name }, den er beim letzten Gewinn oder zu Beginn des Wartens wählte.
reason-payment =
    Seine Kette enthält { $version }, mit { $depth ->
        [one] 1 Bestätigung
       *[other] { $depth } Bestätigungen
    }.
    .missing = Zahlung { $payment } ist nicht in seiner Kette.
reason-merchant =
    Als Händler lieferte er die Ware bei { $time }, als { $version } genug Bestätigungen hatte.
    .waits =
        Als Händler liefert er die Ware nur, wenn Version A, die an ihn geht, mit { $count ->
            [one] 1 Bestätigung
           *[other] { $count } Bestätigungen
        } in seiner Kette steht.
    .unpaid = Diese Version ist nicht mehr in seiner Kette. Also ist die Ware nicht bezahlt.

## The Story

story-lottery = Der Zufall entscheidet, wer den nächsten Block schürft, und die längste Kette zählt.
    .attacker = { story-lottery.power } Es ist { $nodes }.
    .rivals =
        { CAPITALIZE($nodes) } sind Angreifer. Zusammen haben sie { $share } der Rechenleistung, aber
        jeder schürft für sich.
    .power =
        Der Angreifer hat { $share } der Rechenleistung{ $strategy ->
            [private] {" "}und versucht, eine Münze zweimal auszugeben.
            [selfish] {" "}und hält Blöcke zurück, damit andere verfallen.
           *[other] {"."}
        }
    .pool =
        { story-lottery.power } Er ist ein Pool ({ $nodes }), in dem { $node } für alle schürft.
    .luck = Auch wenn alle Annahmen gelten, kann eine Minderheit mit Glück gewinnen.
    .threat = Gäbe ein Angreifer seine längere Kette bekannt, würde sie öffentliche Blöcke ersetzen.
    .never = Ein solcher Angreifer veröffentlicht nie.
story-status =
    Die längste öffentliche Kette hat { $height ->
        [one] 1 Block
       *[other] { $height } Blöcke
    }.
story-block = { CAPITALIZE($node) } gewann Block { $name }.
    .secret = { CAPITALIZE($node) } gewann Block { $name } und hielt ihn geheim.
    .given = { CAPITALIZE($node) } bekam einen Vorsprung: den geheimen Block { $name }.
story-fork =
    { CAPITALIZE($node) } gewann Block { $name }{ $isUnaware ->
        [true] , bevor er Block { $first } kannte:
       *[false] {" "}neben Block { $first }:
    } Die Kette gabelte sich.
story-publication =
    { CAPITALIZE($node) } veröffentlichte seine geheime Kette bis Block { $name }.
story-switch =
    { CAPITALIZE($nodes) } { $count ->
        [one] wechselte
       *[other] wechselten
    } { story-switch.change }{ $depth ->
        [one] { "" }
       *[other] { " " }Das ersetzte { $depth } Blöcke.
    }
    .change =
        zu einer { $isLonger ->
            [true] längeren Kette: { $height } Blöcke statt { $oldHeight }
           *[false] gleich langen Kette
        }.
story-payment =
    { $payment ->
        [only] die Zahlung
       *[other] Zahlung { $payment }
    }
    .block = Block { $name } enthält { story-payment } an den Händler.
    .shipped =
        Der Händler lieferte nach { $confirmations ->
            [one] 1 Bestätigung
           *[other] { $confirmations } Bestätigungen
        }{ $payment ->
            [only] {"."}
           *[other] {" "}für Zahlung { $payment }.
        }
    .reversed = Der Händler verlor { story-payment }.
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
    .diverted =
        Für { $count ->
            [one] 1 Zahlung, die an jemand anderen ging,
           *[other] { $count } Zahlungen, die an jemand anderen gingen,
        } lieferte der Händler nichts; das ist keine Verletzung.
    .stranded = Zahlung { $payment } fehlt in der Kette des Händlers. Per Gossip erreichte sie nur { $nodes }.
    .back = Der Händler bekam { story-payment } zurück.
    .settled =
        Es dauerte { $count ->
            [one] 1 geschürften Block
           *[other] { $count } geschürfte Blöcke
        }, bis alle { story-honest }en Miner { story-payment } in Version { $version } behielten.
story-chains =
    .same = Alle { story-honest }en Miner haben dieselbe Kette, bis Block { $name }.
    .confirmed = Die { story-honest }en Miner sind sich bis auf die neuesten Blöcke einig.
    .behind = Die { story-honest }en Miner sind auf demselben Zweig, doch manche liegen zurück.
    .different =
        { $same ->
            [one] Jeder { story-honest }e Miner hat eine andere Kette.
           *[other] Von { $nodeCount } { story-honest }en Minern haben höchstens { $same } dieselbe Kette.
        }
    .secret =
        Am Ende { $count ->
            [one] blieb 1 Block
           *[other] blieben { $count } Blöcke
        } geheim.
    .nobody = Es gibt keinen { story-honest }en Miner.
    .no-blocks = Kein Block wurde geschürft.

## The names of settings and of their values

param-draw = Blöcke werden geschürft
    .exponential = jederzeit
    .normal = nach normalverteilter Zeit
    .slots = in Zeitfenstern
param-block_time = Zeit zwischen Blöcken
param-power = Rechenleistung
param-winners = Blöcke je Zeitfenster
param-leader = Wer schürfen darf
    .any = alle Knoten
    .honest = nur ehrliche Knoten
param-confirmations = Endgültig nach
param-gamma = Miner, die dem Angreifer folgen
param-blocks = Endet bei Kettenlänge

## How it works. A word in brackets links to the glossary.

about-lottery = { core-algorithms.lottery }
    .summary = Die Knoten stimmen nicht ab. Der Zufall entscheidet, welcher Knoten den
        nächsten [block:Block] an die Kette hängt, und jeder Knoten folgt der längsten Kette.
    .guarantee-1 = Mit jedem Block nach einer Zahlung wird es unwahrscheinlicher, dass sie
        rückgängig wird. Unmöglich ist es nie.
    .guarantee-2 = Eine Kette bringt ihre Zahlungen in eine Reihenfolge und enthält von jeder nur
        eine [version:Version].
    .assumption-1 = Die ehrlichen Knoten haben mehr als die Hälfte der Rechenleistung.
    .assumption-2 = Zwischen zwei Blöcken vergeht viel mehr Zeit, als ein Block zu allen Knoten
        braucht. Sonst gibt es viele [fork:Forks].
    .assumption-3 = Dieses Modell lässt Bitcoins Anpassung der Schwierigkeit, Merkle-Bäume,
        Transaktionsausgänge und Gebühren weg. Es lost die Gewinner aus und sucht die Nonces
        nachträglich.
    .step-mine = Ein Knoten schürft einen Block: Er hängt die Zahlungen, die er hat, in einem neuen
        Block an das Ende seiner Kette.
    .step-spread = Die Knoten geben den Block weiter. Wem die Blöcke davor fehlen, der fragt den
        Absender danach. So holt ein Knoten nach einer Partition oder einem Absturz auf.
    .step-choose = Jeder Knoten setzt die längste Kette fort, die er hat. Wenn ein Knoten einen
        Block schürft, bevor er vom letzten hört, gibt es einen [fork:Fork]. Wenn ein Knoten zu
        einer längeren Kette wechselt, ist das eine Reorganisation.
    .step-pay = Wenn ein Client zahlt, verbreiten sich seine Zahlungen durch [gossip:Gossip].
    .step-confirm = Nach einigen [confirmation:Bestätigungen] gilt eine Zahlung als endgültig. Dann
        liefert der Händler die Ware, aber nur für Version A, denn Version B geht an jemand anderen.
        Ein Angreifer, der doppelt ausgibt, schürft B im Geheimen und veröffentlicht sie erst nach
        der Lieferung.
    .step-link = Nur mit network=p2psimpy: Die Knoten verbinden sich mit Hello-Nachrichten und prüfen
        ihre Verbindungen mit Pings. Solange keine Antwort kommt, bleibt eine Verbindung beendet.

question-confirmations = Wie viele Bestätigungen reichen?
    .answer = Das hängt vom Anteil des Angreifers an der Rechenleistung ab. Wenn er ein Zehntel hat,
        bleibt nach sechs Bestätigungen eine Chance von weniger als eins zu tausend. Wenn er die
        Hälfte hat, reicht keine Zahl. Die Tabelle in Nakamotos Artikel ist eine Näherung und kann
        zu niedrig sein: Bei 30 % der Leistung und 10 Bestätigungen steht dort 4,2 %. Genau sind es
        6,5 % (Rosenfeld). Wie in diesen Läufen hat der Angreifer bei Rosenfeld einen Block
        Vorsprung. Bei Nakamoto hat er keinen, gewinnt aber schon, wenn er gleichzieht.
    .see = Einen Double Spend sehen
