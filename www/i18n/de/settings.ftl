## The controls above the stage.

control-delay =
    .regions = nach Region
control-step =
    .less = { $label }: eins weniger
    .more = { $label }: eins mehr
control-range = Hier sind { $min } bis { $max } möglich.
control-clamped = { $got } liegt außerhalb des Bereichs, deshalb gilt { $used }. { control-range }
    .settings = Einen größeren Wert kannst du unter „Alle Einstellungen“ wählen.
number-problem =
    .whole = „{ $got }“ ist keine ganze Zahl.
    .decimal = „{ $got }“ ist keine Zahl.
    .ambiguous = „{ $got }“ ist mehrdeutig. Schreibe entweder { $whole } oder { $decimal }.
control-removed = Mit dieser Änderung hast du { $what } entfernt. Du kannst das rückgängig machen.
    .setting = die Einstellung „{ $label }“
    .schedule =
        { $count ->
            [one] einen Eintrag
           *[other] { $count } Einträge
        } aus dem Fehlerplan
control-followed = „{ $label }“ wurde auf „{ $value }“ geändert.
control-seed = Seed { $seed }
control-another-run = Anderer Lauf
control-more = Mehr Regler
control-examples = Beispiele

## All settings.

settings-title = Alle Einstellungen
settings-text = Das Szenario als Text
settings-repair = Einstellungen ändern
settings-run = Starten
settings-run-again = Noch einmal starten
settings-run-anyway = Trotzdem starten
settings-new-seed = Zufälliger Seed
settings-group =
    .size = Größe
    .faulty = Gegner
    .algorithm = Algorithmus
    .graph = Graph
    .network = Netz
    .model = Modell
    .fault = Weitere Fehler
    .seed = Zufall
    .label = Beschriftung

cost-refused-exact = Dieser Lauf braucht bis zu { $count } Nachrichten, im Browser sind aber
    höchstens { $limit } möglich.
cost-refused-estimate = Dieser Lauf braucht meist etwa { $count } Nachrichten, im Browser sind aber
    höchstens { $limit } möglich.
cost-offers = Versuche stattdessen:
cost-too-many = So viele Nachrichten lassen sich im Browser nicht simulieren.
cost-slow = Das kann einige Sekunden dauern und viel Speicher brauchen.
cost-exact =
    { $single ->
        [true] Ohne Fehler wird in einem vollständigen Lauf 1 Nachricht gesendet.
       *[false] Ohne Fehler werden in einem vollständigen Lauf { $count } Nachrichten gesendet.
    }
cost-estimate = In einem Lauf werden meist etwa { $count } Nachrichten gesendet.
cost-offer =
    { $single ->
        [true] { $setting } { $value }: 1 Nachricht
       *[false] { $setting } { $value }: { $count } Nachrichten
    }

condition-generals =
    Der Korrektheitsbeweis setzt mindestens { $formula } = { $right } { $right ->
        [one] General
       *[other] Generäle
    } voraus
    .holds = { condition-generals }. In diesem Lauf sind es { $left }.
    .broken = { condition-generals }, aber in diesem Lauf sind es nur { $left }.
condition-depth =
    Der Korrektheitsbeweis für { $algorithm }({ $left }) erlaubt { $left ->
        [0] keine Verräter
        [one] höchstens einen Verräter
       *[other] höchstens { $left } Verräter
    }
    .holds = { condition-depth }. In diesem Lauf gibt es { $right } Verräter.
    .broken = { condition-depth }, aber in diesem Lauf gibt es { $right } Verräter.
condition-rule =
    .broken = Der Korrektheitsbeweis für OM(m) gilt nicht für die Regel, die jede Nachricht als
        Stimme zählt.
condition-nodes = Der Korrektheitsbeweis setzt mindestens { $formula } = { $right } Knoten voraus
    .holds = { condition-nodes }. In diesem Lauf sind es { $left }.
    .broken = { condition-nodes }, aber in diesem Lauf sind es nur { $left }.
condition-faults =
    Der Korrektheitsbeweis erlaubt höchstens f = { $left } { $left ->
        [one] fehlerhaften
       *[other] fehlerhafte
    } Knoten
    .holds = { condition-faults }. In diesem Lauf gibt es { $right } davon.
    .broken = { condition-faults }, aber in diesem Lauf gibt es { $right } davon.
condition-program =
    Das Programm soll { $left ->
        [one] 1 fehlerhaften Knoten
       *[other] { $left } fehlerhafte Knoten
    } tolerieren (f). In diesem Lauf { $right ->
        [one] ist 1 Knoten
       *[other] sind { $right } Knoten
    } fehlerhaft.
condition-power =
    .holds = Die ehrlichen Knoten, abgestürzte mitgezählt, haben die Mehrheit der Rechenleistung.
        Gegenüber den fehlerhaften Knoten beträgt das Verhältnis { $left } zu { $below }.
    .broken = Die ehrlichen Knoten haben nicht die Mehrheit der Rechenleistung, sodass die
        fehlerhaften Knoten die längste Kette bauen können. Das Verhältnis ist { $left } zu
        { $below }.
condition-block-gap =
    .holds = Zwischen zwei Blöcken liegen { $leftMs } ms. Damit Forks selten bleiben, sollten es
        mindestens { $rightMs } ms sein, also das Zehnfache der längsten Nachrichtenlaufzeit.
    .broken = Zwischen zwei Blöcken liegen nur { $leftMs } ms, sodass es häufig Forks geben kann. Es
        sollten mindestens { $rightMs } ms sein, also das Zehnfache der längsten
        Nachrichtenlaufzeit.

param-n = Knoten
param-rule = Nötige Stimmen
    .strict = mehr als die Hälfte
    .plurality = mehr als jeder andere
    .two_thirds = zwei Drittel
param-tie = Bei Gleichstand
    .first = erster Nachbar
    .own = Wert behalten
    .random = Münze werfen
    .lowest = erster Buchstabe
param-strategy = Was fehlerhafte Knoten tun
    .tamper = fälschen die Hälfte der Zahlungen
    .honest = bleiben ehrlich
    .stubborn = senden immer ihren Anfangswert
    .same = bleiben bei einem zufälligen Wert
    .random = senden allen denselben zufälligen Wert
    .equivocate = senden jedem einen eigenen Zufallswert
    .flip = senden immer einen falschen Wert
    .alternate = belügen jeden zweiten Knoten
    .split = senden geraden und ungeraden Knoten verschiedene Werte
    .crash = fallen aus
    .silent = schweigen
    .course = bleiben bei einem Wert, schlagen aber zufällig vor
param-messengers = Boten
    .none = keine
    .own = einer pro Knoten
    .each = einer pro Nachricht
param-delay = Laufzeit im Netz
param-jitter = Schwankung
param-loss = Verlorene Nachrichten
param-seed = Seed
param-title = Titel
param-names = Namen
param-faulty = IDs der fehlerhaften Knoten
param-t = Anfangs fehlerhaft
param-schedule = Fehlerplan
param-signatures = Signaturen
    .on = signiert
    .off = nicht signiert
param-network = Netz
    .ideal = ideal
    .p2psimpy = Ohio, Irland, Tokio
param-latency = Laufzeiten zwischen Regionen
param-regions = Region jedes Knotens
param-churn = Zeit offline
param-deadline = Frist
param-requests = Ein Client sendet Befehle
    .on = ja
    .off = nein
param-until = Zeitlimit
param-values = Werte
param-inputs = Anfangswerte
param-shares = Anteile der Werte
param-counts = Knoten je Wert
param-f = Tolerierte Fehler (f)
param-stop = Der Lauf endet
    .agreed = wenn alle denselben Wert haben
    .decided = wenn alle sich entschieden haben
    .quiet = wenn nichts mehr zu tun ist
param-rounds = Rundenlimit
param-graph = Graph
    .complete = vollständig verbunden
    .ring = Ring
    .star = Stern
    .grid = Gitter
    .random = zufällig (Erdős–Rényi)
    .regular = zufällig, gleich viele Nachbarn
    .torus = Torus (Gitter mit verbundenen Rändern)
    .scale_free = skalenfrei (Barabási–Albert)
    .small_world = kleine Welt (Watts–Strogatz)
param-p = Wahrscheinlichkeit einer Kante oder Umverdrahtung
param-degree = Nachbarn pro Knoten
param-edges = Liste der Verbindungen
param-graph_seed = Seed des Graphen
param-py = Programm
param-clients = Clients
param-commands = Befehle je Client
param-operations = Operationen
param-retry = Clients wiederholen Anfragen
    .on = an
    .off = aus
param-constants = Konstanten
param-disk = Anfangsinhalt der Festplatten
