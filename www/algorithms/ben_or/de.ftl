## Proposals, coins and bounds

runs-fact-tosses = Münzwürfe
runs-bound-n-5f-1 = mehr als fünfmal so viele Knoten wie byzantinische Knoten
runs-bound-n-2f-1 = mehr als doppelt so viele Knoten wie Abstürze

votes-key = Kreis: Münzwurf · Rahmen: entschieden · ohne Farbe: fehlerhaft
ben-or-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } schlug { $peer } { $value } vor.
    .no-proposal = { CAPITALIZE($node) } sendete einen leeren Vorschlag ({ $value }) an { $peer }.
reason-proposals = In Runde { $round } zählt er die Vorschläge: { $proposals }.
    .value = { $count } für { $value }
    .empty = { $count } leer
    .decides = Das reicht für eine Entscheidung, also entscheidet er sich für { $value }.
    .adopts = Das reicht, um { $value } zu übernehmen, aber nicht für eine Entscheidung.
    .tosses = Das reicht nicht, um einen Wert zu übernehmen, also wirft er eine Münze und erhält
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
    .summary = Wenn Nachrichten beliebig lange unterwegs sein können und auch nur ein Knoten
        ausfallen kann, kann kein deterministischer Algorithmus eine Entscheidung garantieren (das [flp:FLP]-Theorem).
        Der Ben-Or-Algorithmus ist deshalb randomisiert: Die Knoten werfen [coin:Münzen], wenn eine
        Abstimmung kein klares Ergebnis hat.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Wenn alle ehrlichen Knoten mit demselben Wert beginnen,
        entscheiden sich die korrekten Knoten in der ersten Runde für diesen Wert.
    .guarantee-3 = [termination:Terminierung]: Mit Wahrscheinlichkeit 1 entscheidet sich jeder
        korrekte Knoten irgendwann. Die Zahl der Runden ist zufällig.
    .assumption-1 = Protokoll B toleriert f byzantinische Knoten, die lügen oder ausfallen können,
        wenn n > 5f gilt. Protokoll A toleriert f Ausfälle, wenn n > 2f gilt.
    .assumption-2 = Jede Nachricht kommt irgendwann an, darf aber beliebig lange unterwegs sein.
    .step-report = Phase 1. Jeder Knoten sendet seinen Wert an alle und wartet auf n − f Werte. Sind
        mehr als (n + f) / 2 davon derselbe Wert v (in Protokoll A mehr als n / 2), lautet sein
        Vorschlag v. Andernfalls ist sein Vorschlag leer („?“).
    .step-propose = Phase 2. Jeder Knoten sendet seinen Vorschlag an alle und wartet auf n − f
        Vorschläge.
    .step-decide = Lauten mehr als (n + f) / 2 Vorschläge v (in Protokoll A mehr als f), entscheidet
        sich der Knoten für v.
    .step-adopt = Lauten mindestens f + 1 Vorschläge v (in Protokoll A mindestens einer), übernimmt
        der Knoten v für die nächste Runde.
    .step-toss = Andernfalls wirft der Knoten eine Münze und geht mit dem Ergebnis in die nächste
        Runde.

question-coins = Warum werfen die Knoten Münzen?
    .answer = Weil kein deterministischer Algorithmus eine Entscheidung garantieren kann, wenn
        Nachrichten beliebig lange unterwegs sein können und auch nur ein Knoten ausfallen kann
        (Fischer, Lynch und Paterson 1985).
    .see = Sehen, wie die Münzen entscheiden
