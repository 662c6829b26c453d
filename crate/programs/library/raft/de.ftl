about-raft = Raft
    .summary = Die Knoten wählen einen Leader, der die Befehle von Clients in einem Log repliziert.
        Ein Eintrag aus seinem Term ist festgeschrieben, wenn eine Mehrheit ihn hat.
    .guarantee-1 = Election Safety: Ein Term hat höchstens einen Leader.
    .guarantee-2 = Leader Completeness: Ein Leader hat alle Einträge, die in früheren Terms
        festgeschrieben wurden.
    .guarantee-3 = State Machine Safety: Keine zwei Knoten bestätigen verschiedene Einträge am
        selben Index.
    .guarantee-4 = [termination:Terminierung]: Ein Befehl wird festgeschrieben, wenn ein Leader ihn erhält
        und lange genug eine Mehrheit erreicht.
    .assumption-1 = Knoten dürfen ausfallen und neu starten, aber keiner ist byzantinisch. Term,
        Stimme und Log liegen auf der Festplatte.
    .assumption-2 = Nachrichten dürfen sich verspäten, verloren gehen oder doppelt ankommen.

example-raft-requests = Raft
    .text = Fünf Knoten wählen einen Leader, und er repliziert drei Befehle. Sobald es einen
        Leader gibt, wähle ihn aus und lass ihn ausfallen.

example-raft-leader-crashes = Raft: Der Leader fällt aus
    .text = Knoten 0 wird gewählt, repliziert einen Befehl und fällt aus. Die anderen wählen einen
        neuen Leader, der den nächsten Befehl repliziert.

example-raft-holds = Raft: Ausfälle und verlorene Nachrichten
    .text = Fünf Knoten wählen einen Leader und replizieren sein Log. Zwei von ihnen können
        ausfallen, und Nachrichten gehen verloren.
