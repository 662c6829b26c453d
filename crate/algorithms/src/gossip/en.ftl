### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

gossip-help =
    .strategy = What faulty nodes do with messages that they should pass on.
    .signatures = Whether payments are signed. Nodes notice when a signed payment was forged.
    .until = When the run ends. Without it, the run ends when all correct nodes have all
        payments, or when nothing is left to do.
