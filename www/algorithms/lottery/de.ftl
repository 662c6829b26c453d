## Many runs

runs-question-forks = Wie viele Blöcke verwaisen, wenn das Netz langsam ist?
runs-question-settled = Nach wie vielen Blöcken bleiben alle Miner bei derselben Version einer
    Zahlung?
runs-question-attacker = Ist der Anteil des Angreifers an den Blöcken größer als sein Anteil an der
    Rechenleistung?
runs-question-merchant = Wie oft verliert der Händler sein Geld?
runs-confirmations =
    .safe =
        Hat der Angreifer { $power } der Rechenleistung, fällt das Risiko nach Rosenfelds Formel für
        ein ideales Netz ab { $count ->
            [one] 1 Bestätigung
           *[other] { $count } Bestätigungen
        } unter 1 %.
    .beyond = Hat der Angreifer { $power } der Rechenleistung, bleibt das Risiko nach Rosenfelds
        Formel für ein ideales Netz selbst mit { $count } Bestätigungen über 1 %.
    .never = Hat der Angreifer { $power } der Rechenleistung, genügen auch noch so viele
        Bestätigungen nicht: Ab 50 % holt ein Angreifer, der weiterschürft, früher oder später auf.
runs-without-chance = In diesem Lauf bestimmst du die Gewinner, also gibt es über viele Läufe nichts
    zu messen. Überlass die Wahl dem Zufall, um ein Diagramm zu erhalten.
runs-no-formula =
    .private = Die Formel wird nur gezeichnet, wo sie gilt. Dazu braucht es ein vollständiges Netz ohne
        Fehler, eine Verzögerung von höchstens 1 % der Blockzeit und Läufe, die lang genug sind, um das
        Rennen zu entscheiden.
    .selfish = Die Formel von Eyal und Sirer wird nur gezeichnet, wo sie gilt. Dazu braucht es ein
        vollständiges Netz ohne Fehler und eine Verzögerung von höchstens 1 % der Blockzeit. Hat der
        Angreifer mehr als 40 % der Rechenleistung, verfälscht die begrenzte Länge eines Laufs das
        Ergebnis.
runs-power-share = sein Anteil an der Rechenleistung
runs-setting-power = Rechenleistung des Angreifers
runs-setting-gamma = Zulauf bei Gleichstand (γ)
runs-setting-block_time = Blockzeit
runs-setting-confirmations = Bestätigungen
runs-fact-faulty_blocks = Blöcke des Angreifers in der Kette
runs-fact-faulty_pm = Anteil des Angreifers an der Kette, in Promille
runs-fact-blocks = gefundene Blöcke
runs-fact-height = Länge der längsten Kette
runs-fact-heads = verschiedene Kettenenden
runs-fact-shipped = Zahlungen, für die geliefert wurde
runs-fact-stale = verwaiste Blöcke
runs-fact-stale_pm = Anteil verwaister Blöcke, in Promille
runs-fact-forks = Forks
runs-fact-shipped_lost = ohne Zahlung gelieferte Ware
    .is-0 = der Händler verliert nichts
    .is-1 = der Händler verliert Geld
    .is-open = das Rennen wurde abgebrochen
runs-fact-settled_blocks = Blöcke, bis alle Miner bei einer Version bleiben
runs-formula-rosenfeld = Formel von Rosenfeld
    .note =
        Die exakte Wahrscheinlichkeit nach Rosenfelds Methode (2014). Der Angreifer hat denselben
        Vorsprung wie in diesen Läufen und genug Zeit aufzuholen.
runs-nakamoto = Näherung von Nakamoto
    .according = laut Nakamotos Näherung
runs-formula-eyal-sirer = Formel von Eyal und Sirer für eine endlose Kette
    .note = Eyal und Sirer (2014), Gleichung 8, mit derselben Rechenleistung und demselben Verhalten
        bei Gleichstand wie in diesen Läufen. Die Formel nimmt eine endlose Kette an, aber diese Läufe
        enden. Bei vielen Läufen kann sie deshalb außerhalb des Konfidenzintervalls liegen, vor allem
        bei einem starken Angreifer.
runs-formula-power = sein Anteil an der Rechenleistung
    .note = Der Anteil eines ehrlichen Miners an den Blöcken entspricht seinem Anteil an der
        Rechenleistung.

## The controls above the stage

param-lottery-n = Miner
param-lottery-t = Zahl der Angreifer
param-lottery-faulty = IDs der Angreifer
param-lottery-strategy = Angreifer
    .none = keiner
    .selfish = eigennütziger Miner
    .private = gibt doppelt aus
    .withhold = hält Blöcke zurück
    .silent = schweigt
    .honest = schürft ehrlich
control-power = Angreiferanteil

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
blocks-payment = Zahlung { $name }:
payments-view-tree = Blockbaum
exam-forks = Welche Blöcke sind verwaist?
    .long = Diese Aufgabe ist nicht lösbar, weil nicht alle Blöcke in die Abbildung passen. Wähle
        einen früheren Zeitpunkt.
    .open = Diese Aufgabe ist nicht lösbar, weil ein Fork noch offen ist und der Baum nicht zeigt,
        welchem Zweig jeder Miner folgt. Wähle einen anderen Zeitpunkt.
lottery-check-others =
    { $count ->
        [0] In Läufen ohne Angreifer hat die Suche keine Verletzung gefunden. Deshalb hat sie es
            mit einem Angreifer versucht.
       *[other] Mit denselben Angreifern wie in deinem Lauf ließ sich keine Verletzung finden.
            Deshalb hat die Suche andere Miner zu Angreifern gemacht.
    }
blocks-fork = Fork
blocks-hint =
    .dice = per Würfel Gewinner wählen
    .win = Einen Block gewinnen lassen
    .fork = Zugleich mit dem letzten Gewinner gewinnen lassen
    .split = Das Netz hier teilen
    .heal = Das Netz wieder verbinden
blocks-legend = Die längste Kette gewinnt.
    .win = letzter Gewinner
    .split = Netz teilen
    .tile = schürft auf diesem Block
    .behind = ohne den neuesten Block
    .version = Version des Miners
    .secret = geheim
    .merchant = zahlt an Händler
    .attacker = zahlt an Angreifer
    .confirmation = Bestätigung
    .stale = verwaist
blocks-power = { $percent } Rechenleistung
blocks-miner =
    hat { $share } der Rechenleistung{ $isMining ->
        [true] , { blocks-miner.tip }
       *[false] { "" }
    }
    .tip =
        schürft auf { $secret ->
            [true] seinem geheimen Block { $name }
           *[false] Block { $name }
        }
    .relay = überlässt das Schürfen seinem Pool
blocks-share =
    Angreifer schürften { $count } von { $all } { $all ->
        [one] Block
       *[other] Blöcken
    } { $hasLonger ->
        [true] ihrer längeren Kette, die gewinnt, sobald alle sie kennen
       *[false] der öffentlichen Kette
    }
blocks-counts =
    { $count } { $count ->
        [one] Block
       *[other] Blöcke
    } in der Kette{ $stale ->
        [0] {""}
       *[other] , { $stale } verwaist
    }
blocks-bars =
    .power = Angreifer-Rechenleistung: { $percent }
    .chain = Ihr Anteil an der Kette: { $percent }
    .secret = mit geheimer Kette: { $percent }
blocks-race =
    .equal = Geheime Kette: so lang wie die öffentliche
    .ahead = Geheime Kette: Vorsprung { $count }
    .behind = Geheime Kette: Rückstand { $count }
    .past = Im Geheimen geschürft
blocks-twice = dieselbe Münze
blocks-merchant =
    .name = Der Händler ({ $miner })
    .waits = Wartet: { $depth } von { $needed }
    .shipped = Geliefert
    .down = Geschlossen
    .diverted = Kein Verkauf
    .lost = Geliefert, unbezahlt

stage-merchant = Händler

## The view “Blocks”

hashes-about = Der Hash eines Blocks ist der SHA-256-Wert seines Inhalts. Als Proof of Work muss er
    mit 000 beginnen. Um Zeit zu sparen, lost die Simulation die Gewinner aus (sofern du sie nicht
    selbst gewählt hast) und sucht erst danach eine Nonce, also eine Zahl, mit der der Block einen
    solchen Hash erhält.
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
    .link = ✗ Verkettung ungültig: Block { $name } wurde geändert.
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
        [true] Der Befehl wurde kopiert. Füge ihn in eine Unix-Shell wie Bash ein. Verwende unter
            Windows Git Bash oder WSL.
       *[false] Der Browser erlaubt das Kopieren nicht. Markiere den Befehl und kopiere ihn selbst.
            Er braucht eine Unix-Shell wie Bash.
    }
hashes-progress = Frühere Blöcke
hashes-continue = Fortsetzen

blocks-winners = Den nächsten Block bekommt
    .hint = Nach der Lieferung wird deine geheime Kette automatisch veröffentlicht, sobald sie
        länger ist. Du kannst sie auch früher veröffentlichen.
    .diverted = Zu früh! Der Händler hat noch nicht geliefert und sieht jetzt, dass die Münze an
        jemand anderen geht. Nimm den Zug zurück oder beginne von vorn.

## These override the translations that have the same key without “lottery-”.

lottery-table-title = Welcher Miner hat welche Version?
lottery-table-note = { table-note } Ein ausgefülltes Feld zeigt die Version, die der Miner bestätigt
    hat, ein blasses die Version, die er zuerst erhalten hat. Version A geht an den Händler,
    Version B an jemand anderen.
lottery-table-missing = Miner ohne die Zahlung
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
lottery-reason-faulty = Er wird von einem Angreifer gesteuert.
lottery-event-heal = { event-heal } Miner senden alte Blöcke nicht ungefragt noch einmal, deshalb
    erfahren die Seiten erst mit dem nächsten Block von der Kette der anderen.
lottery-event-corrupt = { CAPITALIZE($node) } wurde zum Angreifer.
lottery-fault-edited =
    .corrupt = { CAPITALIZE($node) } wird zum Angreifer
    .win = { CAPITALIZE($node) } gewinnt einen Block
    .publish = { CAPITALIZE($node) } veröffentlicht seine geheime Kette
lottery-fault-make =
    .faulty = Zum Angreifer machen
lottery-story-undelivered = Zahlung { $payment } erreichte keinen Miner.
lottery-story-wrong =
    .no_double_spend = Der Händler wurde betrogen, weil dieselbe Münze zweimal ausgegeben wurde.
lottery-violation =
    .fork = { CAPITALIZE($first) } und { $last } bestätigten nicht dieselben Blöcke.
    .reversed = { CAPITALIZE($first) } entfernte diesen Block aus seiner Kette.
    .merchant = Der Händler hatte schon geliefert.

## Events and messages about blocks

event-win = { CAPITALIZE($node) } wurde zum Gewinner bestimmt und bekam { $block } für den Pool
    { INFLECT($peer, "von") }.
    .alone = { CAPITALIZE($node) } wurde zum Gewinner bestimmt und bekam { $block }.
event-publish = Der Pool { INFLECT($node, "von") } wurde angewiesen, seine geheime Kette zu veröffentlichen.
    .alone = { CAPITALIZE($node) } wurde angewiesen, seine geheime Kette zu veröffentlichen.
payments-event-mine = { CAPITALIZE($node) } schürfte { $block }.
payments-event-head = { CAPITALIZE($node) } verlängerte seine Kette bis { $block }.
payments-event-reorganise =
    { CAPITALIZE($node) } wechselte zu einer anderen Kette. { $round ->
        [one] 1 Block seiner alten Kette zählt nicht mehr.
       *[other] { $round } Blöcke seiner alten Kette zählen nicht mehr.
    }
payments-event-confirm =
    { CAPITALIZE($node) } betrachtete { $value } als bestätigt, und zwar mit { $round } { $round ->
        [one] Bestätigung
       *[other] Bestätigungen
    }.
payments-event-reverse =
    { CAPITALIZE($node) } hatte { $value } bestätigt, doch in seiner neuen Kette ist sie nicht
    enthalten.
payments-event-ship = Der Händler ({ $node }) lieferte die Ware für { $value }.
details-type-block = Ein Block
details-type-block_request = Eine Anfrage nach einem Block

event-block = Block { $name }
    .unknown = einen Block

## Why a miner has its chain

reason-chain = Er folgt der längsten gültigen Kette, die er kennt. Sie endet mit Block { $name } von
    { $miner }.
    .empty = Seine Kette ist leer, weil er noch keinen Block erhalten hat, den er anfügen könnte.
    .secret = Seine Kette ist noch geheim und endet mit Block { $name }.
    .switch = Zum Zeitpunkt { $time } wechselte er { story-switch.change }
    .relay = Ein anderes Mitglied seines Pools schürft für ihn, deshalb leitet er Blöcke nur weiter.
    .own-branch = Allerdings schürft er einen eigenen Zweig, der auf Block { $name } aufbaut.
    .picked = Er schürft noch auf Block { $name }, den er zu Beginn seines aktuellen Versuchs
        gewählt hat.
reason-payment =
    Seine Kette enthält { $version } mit { $depth ->
        [one] 1 Bestätigung
       *[other] { $depth } Bestätigungen
    }.
    .missing = Zahlung { $payment } ist nicht in seiner Kette.
reason-merchant = Als Händler lieferte er die Ware zum Zeitpunkt { $time }, als { $version } genug
    Bestätigungen hatte.
    .waits =
        Als Händler liefert er die Ware nur, wenn Version A, die an ihn geht, mit { $count ->
            [one] 1 Bestätigung
           *[other] { $count } Bestätigungen
        } in seiner Kette steht.
    .unpaid = Diese Version steht nicht mehr in seiner Kette. Soweit er weiß, ist die Ware also nicht
        bezahlt.

## The Story

story-lottery = Eine Lotterie bestimmt, wer den nächsten Block schürft, und die längste Kette gewinnt.
    .manual = Du bestimmst, wer den nächsten Block schürft, und die längste Kette gewinnt.
    .attacker = { story-lottery.opening } Er steuert { $nodes }.
    .rivals =
        { CAPITALIZE($nodes) } sind Angreifer. { $isManual ->
            [true] Jeder schürft für sich.
           *[false] Zusammen haben sie { $share } der Rechenleistung, aber jeder schürft für sich.
        }
    .opening =
        { $isManual ->
            [true] { story-lottery.aim }
           *[false] { story-lottery.power }
        }
    .aim =
        { $strategy ->
            [private] Der Angreifer versucht, eine Münze zweimal auszugeben.
            [selfish] Der Angreifer hält Blöcke zurück, damit andere verwaisen.
           *[other] In diesem Lauf gibt es einen Angreifer.
        }
    .power =
        Der Angreifer hat { $share } der Rechenleistung{ $strategy ->
            [private] {" "}und versucht, eine Münze zweimal auszugeben.
            [selfish] {" "}und hält Blöcke zurück, damit andere verwaisen.
           *[other] {"."}
        }
    .pool =
        { story-lottery.opening } Er steuert einen Pool ({ $nodes }), in dem { $node } für alle
        schürft.
    .luck = Auch wenn alle Annahmen gelten, kann ein Angreifer mit weniger als der Hälfte der
        Rechenleistung Glück haben und gewinnen.
    .threat = Sollte ein Angreifer seine längere Kette veröffentlichen, würde sie Blöcke der
        öffentlichen Kette verdrängen.
    .never = Ein solcher Angreifer veröffentlicht seine Blöcke nie.
story-status =
    Die längste öffentliche Kette hat { $height ->
        [one] 1 Block
       *[other] { $height } Blöcke
    }.
story-block = { CAPITALIZE($node) } gewann Block { $name }.
    .secret = { CAPITALIZE($node) } hielt seinen neuen Block { $name } geheim.
    .given =
        { CAPITALIZE($node) } startete mit { $count ->
            [one] dem geheimen Block { $name }
           *[other] { $count } geheimen Blöcken
        } als Vorsprung.
story-fork =
    { CAPITALIZE($node) } { $isUnaware ->
        [true] kannte Block { $first } noch nicht, daher gabelte sein Block { $name } die Kette.
       *[false] setzte seinen Block { $name } auf dieselbe Höhe wie Block { $first }: Die Kette gabelte sich.
    }
story-publication =
    { CAPITALIZE($node) } veröffentlichte seine geheime Kette bis Block { $name }.
story-switch =
    { CAPITALIZE($nodes) } { $count ->
        [one] wechselte
       *[other] wechselten
    } { story-switch.change }{ $depth ->
        [one] { "" }
       *[other] { " " }Dabei wurden { $depth } Blöcke ersetzt.
    }
    .change =
        zu einer { $isLonger ->
            [true] längeren Kette ({ $height } statt { $oldHeight } Blöcke)
           *[false] anderen, gleich langen Kette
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
                [true] Dem Händler fehlte zeitweise eine Zahlung, aber am Ende bekam er sein Geld.
               *[false] Der Händler bekam sein Geld.
            }
           *[other] Der Händler bekam für { $shipped ->
                [one] seine Ware
               *[other] { $unpaid } von { $shipped } Lieferungen
            } kein Geld.
        }
    .diverted =
        Für { $count ->
            [one] 1 Zahlung
           *[other] { $count } Zahlungen
        } lieferte der Händler nichts, weil das Geld laut seiner Kette an jemand anderen ging. Ein
        entgangener Verkauf ist keine Verletzung.
    .stranded = Zahlung { $payment } fehlt in der Kette des Händlers. Sie erreichte nur { $nodes }.
    .back = Der Händler bekam { story-payment } zurück.
    .settled =
        Nach { $count ->
            [one] 1 Block
           *[other] { $count } Blöcken
        } blieben alle { story-honest }en Miner{ $payment ->
            [only] { "" }
           *[other] { " " }für Zahlung { $payment }
        } bei Version { $version }.
story-dispute =
    .spent = In der längsten Kette der korrekten Miner geht { story-payment } an jemand anderen als
        den Händler. In seiner eigenen Kette hat der Händler diesen Double Spend nicht gesehen.
    .missing = Laut seiner Kette erhielt der Händler { story-payment }, laut der längsten Kette
        korrekter Miner nicht.
    .restored = Laut der längsten Kette korrekter Miner erhielt der Händler { story-payment }, laut
        seiner eigenen nicht.
    .tie = Die längsten Ketten korrekter Miner widersprechen sich darin, ob der Händler
        { story-payment } erhält.
story-chains =
    .same = Alle { story-honest }en Miner haben dieselbe Kette bis Block { $name }.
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
    .nobody = Es gibt keine { story-honest }en Miner.
    .no-blocks = Es wurde kein Block geschürft.
    .no-winner = Noch hat niemand einen Block gewonnen. Wähle den ersten Gewinner.

## The names of settings and of their values

param-draw = Schürfen
    .exponential = zu zufälligen Zeiten
    .normal = in normalverteilten Abständen
    .slots = in Zeitfenstern
    .manual = nur ich wähle die Gewinner
param-block_time = Blockzeit
param-power = Rechenleistung
param-winners = Blöcke je Zeitfenster
param-leader = Wer schürfen darf
    .any = alle Knoten
    .honest = nur ehrliche Knoten
param-confirmations = Bestätigungen
param-head_start = Vorsprung
param-early_end = Vorzeitiges Ende
    .on = sobald der Double Spend entschieden ist
    .off = nie
param-gamma = Anteil der Miner, die bei Gleichstand dem Angreifer folgen
param-blocks = Ende bei Kettenlänge

## How it works. A word in brackets links to the glossary.

about-lottery = { core-algorithms.lottery }
    .summary = Statt abzustimmen, nehmen die Knoten an einer Lotterie teil, dem Proof of Work. Der
        Gewinner hängt den nächsten [block:Block] an die Kette, und jeder Knoten folgt der längsten
        Kette.
    .guarantee-1 = Mit jedem Block, der auf eine Zahlung folgt, wird es unwahrscheinlicher, dass sie
        rückgängig gemacht wird. Ausgeschlossen ist es aber nie.
    .guarantee-2 = Eine Kette bringt ihre Zahlungen in eine Reihenfolge und enthält von jeder nur
        eine [version:Version].
    .assumption-1 = Die ehrlichen Knoten haben mehr als die Hälfte der Rechenleistung.
    .assumption-2 = Zwischen zwei Blöcken vergeht viel mehr Zeit, als ein Block braucht, um alle
        Knoten zu erreichen. Sonst gibt es viele [fork:Forks].
    .assumption-3 = Anders als Bitcoin kennt dieses Modell keine Anpassung der Schwierigkeit, keine
        Merkle-Bäume, keine Transaktions-Outputs und keine Gebühren. Wer den nächsten Block findet,
        wird ausgelost, sofern du es nicht selbst bestimmst. Die passende Nonce wird erst danach
        gesucht.
    .step-mine = Ein Knoten schürft einen Block: Er fasst die Zahlungen, die er kennt, in einem
        neuen Block zusammen und hängt ihn an seine Kette an.
    .step-spread = Die Knoten geben den Block weiter. Fehlen einem Knoten frühere Blöcke, fordert er
        sie beim Absender an. So holt er nach einer Partition oder einem Absturz auf.
    .step-choose = Jeder Knoten baut auf der längsten Kette auf, die er kennt. Schürft ein Knoten
        einen Block, bevor er vom neuesten erfahren hat, entsteht ein [fork:Fork]. Der Wechsel zu
        einem längeren Zweig heißt Reorganisation.
    .step-pay = Die Zahlungen eines Clients verbreiten sich per [gossip:Gossip] im Netz.
    .step-confirm = Nach einer festgelegten Zahl von [confirmation:Bestätigungen] gilt eine Zahlung
        als endgültig. Dann liefert der Händler die Ware, aber nur für Version A, denn Version B
        geht an jemand anderen. Bei einem Double Spend schürft der Angreifer heimlich eine Kette mit
        Version B und veröffentlicht sie erst nach der Lieferung.
    .step-link = Im Netz „Ohio, Irland, Tokio“ bauen die Knoten außerdem Verbindungen mit
        Hello-Nachrichten auf und prüfen sie mit Pings. Solange keine Antwort kommt, bleibt eine
        Verbindung getrennt.

question-confirmations = Wie viele Bestätigungen reichen?
    .answer = Das hängt vom Anteil des Angreifers an der Rechenleistung ab. Hat er ein Zehntel
        davon, bleibt nach sechs Bestätigungen ein Risiko von weniger als eins zu tausend. Hat er
        die Hälfte, reicht keine Zahl von Bestätigungen. Die Tabelle in Nakamotos Artikel ist eine
        Näherung und kann das Risiko unterschätzen: Bei 30 % der Rechenleistung und 10 Bestätigungen
        steht dort 4,2 %. Der exakte Wert ist 6,5 % (Rosenfeld). Bei Rosenfeld hat der Angreifer
        einen Block Vorsprung, wie standardmäßig auch in Bivouac. Bei Nakamoto gewinnt er schon, wenn
        er gleichzieht, was auf dasselbe hinausläuft.
    .see = Einen Double Spend ansehen
