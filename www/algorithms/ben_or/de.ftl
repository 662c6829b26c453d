## Proposals, coins and bounds

runs-fact-tosses = Münzwürfe
runs-bound-n-5f-1 = weniger als ein Fünftel der Knoten ist byzantinisch
runs-bound-n-2f-1 = weniger als die Hälfte der Knoten stürzt ab

votes-key = Kreis: Münzwurf · Rahmen: entschieden · ohne Farbe: fehlerhaft
ben-or-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } sendete den Vorschlag { $value } an { $peer }.
    .no-proposal = { CAPITALIZE($node) } sendete einen leeren Vorschlag ({ $value }) an { $peer }.
reason-proposals = In Runde { $round } zählt er die Vorschläge: { $proposals }.
    .value = { $count } für { $value }
    .empty = { $count } leer
    .decides = Das reicht für eine Entscheidung: Er wählt { $value }.
    .adopts = Das reicht, um { $value } zu übernehmen, aber nicht für eine Entscheidung.
    .tosses = Das reicht nicht, um einen Wert zu übernehmen. Also wirft er eine Münze und erhält
        { $value }.

## The names of settings and of their values

param-variant = Protokoll
    .byzantine = Ben-Or B (Lügen)
    .crash = Ben-Or A (Ausfälle)
    .course = feste Schwellen (5 und 15)
param-coin = Münze
    .local = eine je Knoten
    .common = eine für alle
param-miss = Nachrichten, die nie ankommen

## How it works. A word in brackets links to the glossary.

about-ben-or = { core-algorithms.ben-or }
    .summary = Kein deterministischer Algorithmus kann eine Entscheidung garantieren, wenn
        Nachrichten beliebig lange unterwegs sein dürfen und auch nur ein Knoten ausfallen kann (das [flp:FLP]-Theorem).
        Der Ben-Or-Algorithmus ist deshalb randomisiert: Die Knoten werfen [coin:Münzen], wenn eine
        Abstimmung kein klares Ergebnis hat.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Wenn alle ehrlichen Knoten mit demselben Wert beginnen,
        entscheiden sich die korrekten Knoten in der ersten Runde für diesen Wert.
    .guarantee-3 = [termination:Terminierung]: Mit Wahrscheinlichkeit 1 entscheidet sich jeder
        korrekte Knoten irgendwann. Die Zahl der Runden ist zufällig.
    .assumption-1 = Protokoll B toleriert f byzantinische Knoten, die lügen oder ausfallen können,
        wenn n > 5f gilt. Protokoll A toleriert f Ausfälle, wenn n > 2f gilt.
    .assumption-2 = Jede Nachricht kommt irgendwann an, darf aber beliebig lange unterwegs sein.
    .step-report = Phase 1. Jeder Knoten sendet seinen Wert an alle und wartet auf n − f Werte.
        Kommt ein Wert v darunter mehr als (n + f) / 2 Mal vor (in Protokoll A mehr als n / 2 Mal),
        schlägt er v vor. Andernfalls ist sein Vorschlag leer („?“).
    .step-propose = Phase 2. Jeder Knoten sendet seinen Vorschlag an alle und wartet auf n − f
        Vorschläge.
    .step-decide = Erhält der Knoten mehr als (n + f) / 2 Vorschläge für v (in Protokoll A mehr als
        f), entscheidet er sich für v.
    .step-adopt = Erhält der Knoten mindestens f + 1 Vorschläge für v (in Protokoll A mindestens
        einen), übernimmt er v für die nächste Runde.
    .step-toss = Andernfalls wirft der Knoten eine Münze und geht mit dem Ergebnis in die nächste
        Runde.

question-coins = Warum werfen die Knoten Münzen?
    .answer = Weil kein deterministischer Algorithmus eine Entscheidung garantieren kann, wenn
        Nachrichten beliebig lange unterwegs sein können und auch nur ein Knoten ausfallen kann
        (Fischer, Lynch und Paterson 1985).
    .see = Sehen, wie die Münzen entscheiden
