## The execution graph.

graph-commander = C
graph-title = Execution graph: one arrow for each pair of generals and each round
graph-caption =
    .labelled = { $sent } of { $all } messages sent. Each label shows the round and the value.
    .unlabelled = { $sent } of { $all } messages sent. Select a general to see the labels of its arrows.

## Space-time.

spacetime-title =
    Space-time: one line for each node, one arrow for each message, time from top to bottom
spacetime-by = Show time in
spacetime-scale =
    .events = events
    .rounds = rounds
    .time = milliseconds
spacetime-zoom-in = Zoom in
spacetime-zoom-out = Zoom out
spacetime-whole = The whole run
spacetime-keys = Up and down go from message to message. Plus and minus change the size.
spacetime-each =
    { $seen } of { $all } { $all ->
        [one] message
       *[other] messages
    } shown
spacetime-too-many =
    About { $seen } { $seen ->
        [one] message
       *[other] messages
    }, too many to draw. Zoom in to see arrows.
spacetime-lanes =
    About { $seen } { $seen ->
        [one] message
       *[other] messages
    }, not drawn: there are too many nodes.
spacetime-failures =
    .lost = lost
    .cut = too late
    .refused = ignored
    .missed = missed, its receiver is offline
    .rejected = not valid
spacetime-lie = should say { $held }, says { $value }
spacetime-round = round { $round }

## The report tree.

tree-title = The tree of messages.
tree-legend = A flag is a message. Each circle is the majority of its flag and the circles to its right.
    .flat = Each circle is a message, with the number of its sender. Each is one vote.

## The table of payments.

table-title = Which node has which version?
table-show-legend = What the table shows
table-show =
    .versions = Versions
    .balances = Balances
    .stores = Two nodes
table-stage-legend = Before or after the decision
table-stage =
    .before = Received first
    .after = After the decision
table-legend =
    .versions =
        True: the node has the same version as the client. False: it has another version. Empty: it
        does not have the payment.
    .balances =
        How much money the client has left after each payment, if the versions of this node are
        true.
    .stores = The payments of two nodes in the order in which they arrived.
table-after = The version that each node decided.
table-caption = Nodes and payments: { $what }
table-peer = Node
table-falses = False
table-record = Client’s version
table-balance = Balance
table-sum-false = False
table-sum-none = None
table-share = None, in percent
table-true = True
table-false = False
table-tampered = False, forged
table-empty = None
table-empty-key = none yet
table-faulty = faulty
table-overdraft-mark = overdraft
table-totals =
    Of { $cells } cells, { $falses } { $falses ->
        [one] is
       *[other] are
    } False and { $nones } { $nones ->
        [one] is
       *[other] are
    } empty.
table-page = { $what } { $from } to { $to } of { $all }
table-items = Payments
table-peers = Nodes
table-earlier = Previous
table-later = Next
table-item = Payment { $name }, made at { $time }
table-version =
    Version { $version } pays { $diff }, new balance { $balance }{ $hasHash ->
        [true] , hash { $hash }
       *[false] { "" }
    }{ $recorded ->
        [true] , the client’s version.
       *[false] .
    }
table-overdrawn = An overdraft.
table-one-version = There is only one version.
table-cell-holds =
    { $who } received version { $version } of payment { $item } { $hasSender ->
        [true] from { $sender } at { $since }.
       *[false] at { $since }.
    } That was { $delay } after the client made it.
table-cell-none = { $who } does not have payment { $item } yet.
table-cell-settled = { $who } decided version { $version } of payment { $item } at { $since }.
table-node = Node { $name }
table-left = First node
table-right = Second node
table-store-of = Node { $name }
table-other-version = version
table-missing = missing
table-elsewhere = place { $rank }
table-same = same
table-marks = Other node
table-version-head = Version
table-since = Since
table-stores-sum =
    Both nodes have { $both } { $both ->
        [one] payment
       *[other] payments
    }: { $versions } in different versions, { $places } in a different order. Only one of them has
    { $missing } { $missing ->
        [one] payment
       *[other] payments
    }.
table-balances =
    For node { $one } the client has { $left } left, for node { $other } { $same ->
        [true] the same.
       *[false] { $right }.
    }
table-empty-stores = Both nodes have no payments yet.
table-verdicts = The decision about each payment
table-verdict-columns =
    .item = Payment
    .before = Received first
    .verdict = Decision
table-verdict-sum =
    The nodes agree on { $agreed } of { $all } { $all ->
        [one] payment
       *[other] payments
    }, { $good } of them in the client’s version.{ $open ->
        [0] { "" }
       *[other] { " " }{ $open } { $open ->
            [one] is
           *[other] are
        } not decided yet.
    }
table-agreed =
    All { $count } decided version { $version }, { $recorded ->
        [true] the client’s version
       *[false] not the client’s version
    }{ $heldBy ->
        [nobody] . No node had this version before.
        [few] . Fewer nodes had this version before.
       *[most] .
    }
table-split = No agreement: { $counts }.
table-open =
    { $left } { $left ->
        [one] node
       *[other] nodes
    } { $left ->
        [one] has
       *[other] have
    } not decided yet.
table-end-open =
    No agreement: { $left } { $left ->
        [one] node
       *[other] nodes
    } did not decide.
table-no-version = none
