about-raft = Raft
    .summary = Die Knoten wählen einen Leader, der die Befehle der Clients an ein Log anhängt und
        dieses Log repliziert. Ein Eintrag aus seinem aktuellen Term ist festgeschrieben, sobald
        eine Mehrheit der Knoten ihn gespeichert hat.
    .guarantee-1 = Election Safety: In jedem Term gibt es höchstens einen Leader.
    .guarantee-2 = Leader Completeness: Das Log eines Leaders enthält alle Einträge, die in früheren
        Terms festgeschrieben wurden.
    .guarantee-3 = State Machine Safety: Zwei Knoten schreiben nie verschiedene Einträge am selben
        Index fest.
    .guarantee-4 = [termination:Terminierung]: Ein Befehl wird festgeschrieben, wenn ein Leader ihn
        erhält und lange genug mit einer Mehrheit der Knoten in Kontakt bleibt.
    .assumption-1 = Knoten dürfen ausfallen und neu starten, aber keiner ist byzantinisch. Term,
        Stimme und Log liegen auf der Festplatte.
    .assumption-2 = Nachrichten dürfen sich verspäten, verloren gehen oder doppelt ankommen.

example-raft-requests = Raft
    .text = Fünf Knoten wählen einen Leader, der drei Befehle repliziert. Sobald der Leader
        feststeht, kannst du ihn auswählen und ausfallen lassen.

example-raft-leader-crashes = Raft: Der Leader fällt aus
    .text = Knoten 0 wird gewählt, repliziert einen Befehl und fällt aus. Die anderen wählen einen
        neuen Leader, der den nächsten Befehl repliziert.

example-raft-holds = Raft: Ausfälle und verlorene Nachrichten
    .text = Fünf Knoten wählen einen Leader und replizieren sein Log. Bis zu zwei von ihnen können
        ausfallen, und manche Nachrichten gehen verloren.
