about-pbft = PBFT
    .summary = Der Primary schlägt einen Wert vor. Ein Knoten entscheidet sich, sobald er von je
        einem Quorum Prepare- und Commit-Nachrichten erhalten hat. Dauert das zu lange, wird der
        Primary durch einen View-Wechsel abgelöst.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [termination:Terminierung]: Die korrekten Knoten entscheiden sich in einer View
        mit korrektem Primary, wenn alle ihre Nachrichten rechtzeitig ankommen.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch, und es gilt n > 3f.
        Niemand kann die Signatur eines ehrlichen Knotens fälschen.
    .assumption-2 = Jede Nachricht kommt irgendwann an, kann sich aber beliebig verspäten.

example-pbft-holds = PBFT
    .text = Vier Knoten können einen Lügner tolerieren. Sie einigen sich in drei Phasen:
        Pre-Prepare, Prepare und Commit.
