### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

gossip-help =
    .strategy = What faulty nodes do with the messages that they are supposed to forward.
    .signatures = Whether payments are signed. Signatures let nodes detect forged payments.
    .until = The time at which the run ends. By default, it ends when every correct node has all the
        payments, or when nothing is left to do.
