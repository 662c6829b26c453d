### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

om-help =
    .n = How many generals there are, the commander and the traitors included.
    .faulty = The ids of the traitors. The commander has the id 0. With random, t random generals
        are traitors.
    .t = How many generals are traitors: a number, a share such as 0.25, or random. By default
        they are the last ones.
    .m = How many times a message is passed on. OM(m) tolerates m traitors among 3m + 1 or more
        generals.
    .order = What the commander orders: attack, retreat, or one of them at random.
    .rule = How generals decide: by OM(m), or by counting every message as a vote.
    .tie = What generals do after a tie if every message counts: retreat, or obey what the
        commander told them.
    .strategy = What traitors tell the others.
    .delay = How long a messenger needs to the general on the opposite side.
    .until = At this time all generals stop waiting. Messages that are still on their way are
        lost.
    .names = The names of the generals, in the order of the ids.

sm-help =
    .m = How many lieutenants sign and pass on one message, at most. SM(m) tolerates m traitors.
    .messengers = SM(m) always runs in lockstep: all messages of a round leave together.
    .n = { om-help.n }
    .faulty = { om-help.faulty }
    .t = { om-help.t }
    .order = { om-help.order }
    .strategy = { om-help.strategy }
    .delay = { om-help.delay }
    .until = { om-help.until }
    .names = { om-help.names }
