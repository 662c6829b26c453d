settings-algorithm = Algorithmus
    .help = Der Algorithmus, mit dem die Generäle oder Knoten sich einigen wollen.
settings-traitors = Wer ist ein Verräter?
    .box = { $node } ist ein Verräter
settings-faulty = Welche Knoten sind fehlerhaft?
    .box = { $node } ist fehlerhaft
settings-text = Als Text
settings-title = Einstellungen
settings-close = Schließen
settings-more = Weitere Einstellungen
settings-run-anyway = Trotzdem starten
settings-run = Starten
settings-new-seed = Neuer zufälliger Seed
settings-group =
    .generals = Teilnehmer
    .algorithm = Algorithmus
    .network = Netz
    .run = Lauf

cost-refused-exact =
    Dieser Lauf braucht { $count } Nachrichten. Die Seite kann { $limit } berechnen.
cost-refused-estimate =
    Dieser Lauf braucht meist etwa { $count } Nachrichten. Die Seite kann { $limit } berechnen.
cost-offers = Das würde gehen:
cost-too-many = Das sind zu viele Nachrichten für diese Seite.
cost-slow = Das kann einige Sekunden dauern und viel Speicher brauchen.
cost-no-theorem = Hier zählt jede Nachricht als eine Stimme. Die Regel n ≥ 3m + 1 gilt nur für OM.
cost-exact =
    { $single ->
        [true] Genau 1 Nachricht.
       *[false] Genau { $count } Nachrichten.
    }
cost-estimate = Meist etwa { $count } Nachrichten.
cost-offer =
    { $single ->
        [true] { $key } = { $value }: 1 Nachricht
       *[false] { $key } = { $value }: { $count } Nachrichten
    }
cost-forecast =
    Eine Formel liefert das Ergebnis. Ein loyaler General würde { $attack }-mal Angriff und
    { $retreat }-mal Rückzug hören. Wenn jede Nachricht als Stimme zählte, wäre seine Entscheidung
    { $flat }.
    .om = Mit OM wäre sie { $om }.

condition-generals =
    .holds = { $left } Generäle reichen für OM: n ≥ 3m + 1 = { $right }.
    .broken = { $left } Generäle sind zu wenige: 3m + 1 = { $right }. Nichts ist garantiert.
condition-depth =
    .holds = OM({ $left }) toleriert { $right } Verräter.
    .broken = OM({ $left }) toleriert { $right } Verräter nicht. Nichts ist garantiert.
condition-2f =
    .holds =
        { $left ->
            [one] 1 Knoten reicht
           *[other] { $left } Knoten reichen
        }, um Ausfälle zu tolerieren: n ≥ 2f + 1 = { $right }.
    .broken =
        { $left ->
            [one] 1 Knoten ist
           *[other] { $left } Knoten sind
        } zu wenig: 2f + 1 = { $right }. Sie können verschieden entscheiden oder für immer warten.
condition-3f =
    .holds =
        { $left ->
            [one] 1 Knoten reicht
           *[other] { $left } Knoten reichen
        }: n ≥ 3f + 1 = { $right }.
    .broken =
        { $left ->
            [one] 1 Knoten ist
           *[other] { $left } Knoten sind
        } zu wenig: 3f + 1 = { $right }. Nichts ist garantiert.
condition-5f =
    .holds =
        { $left ->
            [one] 1 Knoten reicht
           *[other] { $left } Knoten reichen
        }, um Lügen zu tolerieren: n ≥ 5f + 1 = { $right }.
    .broken =
        { $left ->
            [one] 1 Knoten ist
           *[other] { $left } Knoten sind
        } zu wenig: 5f + 1 = { $right }. Sie können verschieden entscheiden oder für immer warten.
condition-faults =
    .holds =
        Das Protokoll toleriert { $left ->
            [one] 1 fehlerhaften Knoten
           *[other] { $left } fehlerhafte Knoten
        }. Es { $right ->
            [one] ist 1
           *[other] sind { $right }
        }.
    .broken =
        Das Protokoll toleriert { $left ->
            [one] 1 fehlerhaften Knoten
           *[other] { $left } fehlerhafte Knoten
        }, aber es { $right ->
            [one] ist 1
           *[other] sind { $right }
        }. Nichts ist garantiert.
condition-program =
    Das Programm soll { $left ->
        [one] 1 fehlerhaften Knoten
       *[other] { $left } fehlerhafte Knoten
    } tolerieren (f). In diesem Lauf { $right ->
        [one] ist 1 Knoten
       *[other] sind { $right } Knoten
    } fehlerhaft.
condition-no-equivocation =
    .holds =
        Jeder Knoten stimmt gegenüber allen anderen gleich ab. Darum zählen alle dieselben Stimmen.
    .broken =
        Fehlerhafte Knoten können jedem etwas anderes sagen. Darum können Knoten verschiedene
        Mehrheiten zählen.
condition-power =
    .holds = Die ehrlichen Knoten haben die meiste Rechenleistung: { $left } zu { $below }.
    .broken =
        Die ehrlichen Knoten haben nicht die meiste Rechenleistung: { $left } zu { $below }. Die
        fehlerhaften Knoten können die längste Kette machen.
condition-block-gap =
    .holds =
        Zwischen zwei Blöcken liegen { $leftMs } ms. Das ist mindestens das Zehnfache der längsten
        Laufzeit ({ $rightMs } ms).
    .broken =
        Zwischen zwei Blöcken liegen nur { $leftMs } ms. Das ist weniger als das Zehnfache der
        längsten Laufzeit ({ $rightMs } ms). Darum wird es Forks geben.

param-n = Knoten
param-m = Tiefe m
param-order = Befehl
param-rule = Nötige Stimmen
    .strict = mehr als die Hälfte
    .plurality = mehr als jeder andere
    .two_thirds = zwei Drittel
param-tie = Nach einem Gleichstand
    .first = der zuerst gehörte Wert
    .own = der eigene Wert
    .random = ein zufälliger Wert
    .lowest = der erste Wert im Alphabet
param-adv = Fehlerhafte Knoten
    .tamper = fälschen die Hälfte der Zahlungen
    .withhold = behalten ihre Blöcke
    .two_blocks = machen zwei Blöcke
    .censor = lassen Zahlungen weg
    .private = schürfen eine eigene Kette
    .selfish = veröffentlichen Blöcke spät
    .honest = bleiben ehrlich
    .same = sagen allen immer dasselbe
    .random = sagen allen denselben zufälligen Wert
    .equivocate = sagen jedem Knoten etwas anderes
    .flip = sagen einen anderen Wert
    .alternate = sagen jedem zweiten Knoten einen anderen Wert
    .split = sagen geraden und ungeraden Knoten verschiedene Werte
    .crash = fallen aus
    .silent = schweigen
    .scripted = sagen, was in der Liste steht
    .cell = bleiben bei einem Wert, schlagen aber zufällig vor
param-messengers = Boten
    .none = keine
    .own = einer pro Knoten
    .each = einer pro Nachricht
param-delay = Laufzeit
param-jitter_pm = Schwankung
param-loss_pm = Verlorene Nachrichten
param-timeout = Zeitlimit
param-seed = Seed
param-title = Titel
param-names = Namen
param-bad = Verräter
param-t = Zahl der fehlerhaften Knoten
param-t_pm = Anteil der fehlerhaften Knoten
param-say = Liste der Lügen
param-pick = Fehlerhaft sind
    .last = die letzten Knoten
    .random = zufällige Knoten
param-gossip = Zahlungen verbreiten sich durch
    .push = Push: einigen sagen
    .pull = Pull: einige fragen
    .ranged = Pull in Bereichen
    .push_pull = Push und Pull
    .flood = Flooding: allen sagen
    .direct = nur den Client
    .uniform_push = Push im Lehrbuch: je Runde einem sagen
    .uniform_pull = Pull im Lehrbuch: je Runde einen fragen
    .uniform_push_pull = Push-Pull im Lehrbuch: beides tun
param-fanout = Knoten auf einmal informiert
param-ttl = Höchstzahl der Hops
param-pull_every = Zeit zwischen Pulls
param-pull_after = Erster Pull nach
param-pull_after_sd = Standardabweichung
param-known = Liste der bekannten Zahlungen
    .sent = wie gesendet
    .live = unterwegs aktualisiert
param-sign = Signaturen
    .on = signiert
    .off = nicht signiert
param-validate = Ein Empfänger wird
    .on = Zahlungen prüfen
    .off = nur so lange warten
    .skip = keines von beiden tun
param-client = Der Client
    .conflicting = gibt doppelt aus
    .plain = ist ehrlich
param-ties = Verbindungen eines Clients
param-produce_from = Erste Zahlung bei
param-produce_every = Zeit zwischen Zahlungen
param-produce_count = Höchstzahl der Zahlungen
param-produce_fanout = Der Client informiert
param-balance = Geld am Anfang
param-overdraft = Überziehen
    .refused = nicht erlaubt
    .original = in Version B erlaubt
param-mine = Blöcke werden geschürft
    .exponential = jederzeit
    .normal = nach normalverteilter Zeit
    .slot = in Zeitfenstern
param-mine_mean = Zeit zwischen Blöcken
param-mine_sd = Standardabweichung
param-power = Rechenleistung
param-winners = Blöcke je Zeitfenster
param-leader = Wer schürfen darf
    .any = alle Knoten
    .honest = nur ehrliche Knoten
param-valid = Eine Kette darf enthalten
    .one = eine Version einer Zahlung
    .any = beide Versionen
param-block_max = Zahlungen in einem Block
param-block_fanout = Knoten über einen Block informiert
param-block_ttl = Höchstzahl der Hops eines Blocks
param-confirm = Endgültig nach
param-shop = Der Händler ist Knoten
param-ship = Ware geliefert nach
param-lead = Vorsprung des Angreifers
param-give_up = Der Angreifer hört auf bei Rückstand
param-follow_pm = Miner, die dem Angreifer folgen
param-blocks = Endet bei Kettenlänge
param-hello = Verbindungen
    .on = durch Hellos
    .off = immer da
param-ping_every = Zeit zwischen Pings
param-silence = Verbindung endet nach
param-loc = Orte
    .none = alle gleich
    .course = Ohio, Irland, Tokio
    .list = wie aufgelistet
param-lat = Umlaufzeiten
param-places = Ort jedes Knotens
param-bandwidth = Bandbreite
param-bandwidth_sd = Standardabweichung
param-downtime = Knoten sind offline
    .none = nie
    .random = manchmal
    .list = wie aufgelistet
param-down_after = Zum ersten Mal offline nach
param-down_after_sd = Standardabweichung
param-up = Online für
param-up_sd = Standardabweichung
param-down = Offline für
param-down_sd = Standardabweichung
param-down_list = Wer wann offline ist
param-part = Knoten im getrennten Teil
param-part_from = Netz geteilt ab
param-part_to = Netz geteilt bis
param-until = Endet bei
param-then = Danach entscheidet
    .none = nichts
    .majority = die Mehrheit aller Knoten
    .neighbours = die Mehrheit der Nachbarn
    .benor = der Ben-Or-Algorithmus
    .om = mündliche Nachrichten (OM)
    .lottery = eine Blockchain
    .program = dein eigener Algorithmus
param-then_adv = Fehlerhafte Knoten dann
param-then_m = Tiefe m
param-then_f = Tolerierte Fehler (f)
param-then_rounds = Endet nach
param-clients = Clients
param-values = Werte
param-inputs = Werte am Anfang
param-share_pm = Anteile der Werte
param-mode = Protokoll
    .b = Ben-Or B (Lügen)
    .a = Ben-Or A (Ausfälle)
    .seed = feste Schwellen (5 und 15)
param-f = Tolerierte Fehler (f)
param-coin = Münze
    .local = eine je Knoten
    .common = eine für alle
param-update = Knoten stimmen ab
    .in_place = nacheinander
    .sync = gleichzeitig
param-stop = Wer die Abstimmung beendet
    .oracle = ein Beobachter
    .local = jeder Knoten
param-stable = Runden ohne Änderung
param-after = Runden danach
param-rounds = Höchstzahl der Runden
param-topo = Netz
    .complete = alle mit allen verbunden
    .ring = Ring
    .grid = Gitter
    .star = Stern
    .er = zufällig (Erdős–Rényi)
    .gnm = zufällig, feste Zahl von Verbindungen
    .ws = kleine Welt (Watts–Strogatz)
    .ba = skalenfrei (Barabási–Albert)
    .regular = zufällig, gleich viele Nachbarn
    .edges = wie aufgelistet
param-p_pm = Chance einer Verbindung
param-p_ppm = Dasselbe, genauer
param-links = Zahl der Verbindungen
param-degree = Nachbarn eines Knotens
param-rewire_pm = Abkürzungen
param-attach = Verbindungen eines neuen Knotens
param-edges = Liste der Verbindungen
param-topo_seed = Seed des Netzes
param-order_seed = Seed der Reihenfolge
param-miss = Nachrichten, die nie ankommen
param-domain = Mögliche Werte
param-end = Der Lauf endet
    .decided = wenn alle sich entschieden haben
    .quiet = wenn nichts mehr zu tun ist
    .agreed = wenn alle denselben Wert halten
param-py = Programm
param-disk = Festplatten am Anfang
param-generals-n = Generäle
param-generals-t = Zahl der Verräter
param-generals-t_pm = Anteil der Verräter
param-generals-pick = Verräter sind
    .last = die letzten Generäle
    .random = zufällig
param-generals-order =
    .a = Angriff
    .r = Rückzug
    .random = zufällig
param-generals-rule = Entscheiden durch
    .recursive = OM
    .flat = jede Nachricht zählt
param-generals-tie =
    .retreat = Rückzug
    .first = der gehörte Befehl
param-generals-adv = Verräter
    .honest = bleiben ehrlich
    .retreat = sagen immer Rückzug
    .attack = sagen immer Angriff
    .flip = sagen das Gegenteil
    .alternate = jedem Zweiten das Gegenteil
    .split = Angriff an gerade, Rückzug an ungerade
    .random = sagen zufällige Werte
    .silent = schweigen
    .scripted = sagen, was in der Liste steht
param-generals-messengers =
    .own = einer je General
    .each = einer je Nachricht
