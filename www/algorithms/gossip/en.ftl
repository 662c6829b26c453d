## Many runs.

runs-question-gossip = How long does it take until the last node has heard?
runs-fact-last_heard_ms = ms until the last node hears
runs-fact-coverage_pm = payments received, per mille
runs-fact-tampered_pm = forged versions, per mille
## These replace sentences of the same id without “payments-”.

payments-event-send = { CAPITALIZE($node) } sent { $message } to { $peer }.
payments-event-arrive = { CAPITALIZE($message) } from { $peer } arrived at { $node }.
payments-event-miss = { CAPITALIZE($node) } was down and missed { $message } from { $peer }.
payments-event-reject = { CAPITALIZE($node) } rejected { $message } from { $peer }, because it is not valid.
payments-event-withhold = { CAPITALIZE($node) } should have sent { $peer } { $message }, but sent nothing.
payments-event-decide = { CAPITALIZE($node) } stopped.
payments-event-message = { event-message }
    .hello = a hello
    .ping = a ping
    .pong = a pong
    .bye = a goodbye
    .item = { $value }
    .known = a list of { event-payments }
    .news =
        a list of { $count } new { $count ->
            [one] payment
           *[other] payments
        }
    .request = a request for { event-payments }
    .response = an answer with { event-payments }
    .block = { $block }
    .block_request = a request for { $block }
payments-event-handle =
    { $waited ->
        [none] { CAPITALIZE($node) } read { $message } from { $peer }.
       *[other]
            { CAPITALIZE($node) } read { $message } from { $peer }, { $waited } after it arrived.
    }
payments-event-refuse = { CAPITALIZE($node) } was not connected to { $peer } and ignored { $message }.
payments-event-link = { CAPITALIZE($node) } connected to { $peer }.
payments-event-unlink = { CAPITALIZE($node) } ended its connection to { $peer }.
payments-event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } made payment { $payment }.
       *[other] { CAPITALIZE($node) } made payment { $payment } and paid { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } cheated: it made payment { $payment } in two versions, { $a } and { $b }.
payments-event-skip = { CAPITALIZE($node) } did not pay, because it had too little money.
payments-event-store = { CAPITALIZE($node) } kept { $value } from { $peer }.
    .alone = { CAPITALIZE($node) } kept { $value }.
payments-view-diagram = Payments

## Sentences that only payments have.

details-holder =
    .payments = Payments
    .region = Place
    .inbox = Unread messages
    .part = { $count } of { $all }
details-content = Contains
    .block = Contains
    .block_request = Asks for
    .listed = Lists
    .hop = Hop
    .forged = Forged. A node has changed what the client sent.
stage-count =
    .payment = payment { $payment } at { stage-honest-nodes }
    .versions = versions of the payment at { stage-honest-nodes }
    .payments = all payments at { stage-honest-nodes }

## The table of payments

table-title = Which node has which version?
table-show-legend = What the table shows
table-show =
    .versions = Versions
    .balances = Balances
    .stores = Two nodes
table-stage-legend = Which versions the table shows
table-stage =
    .before = Received first
    .after = Confirmed
table-versions =
    True: the node has the same version as the client. False: it has another version. Empty: it does
    not have the payment.
table-legend =
    .balances =
        How much money the client has left after each payment, if the versions of this node are
        true.
    .stores = The payments of two nodes in the order in which they arrived.
table-node-head = Node
table-falses = False
table-record = Client’s record
table-balance = Balance
table-sum-false = False
table-sum-none = None
table-share = None, in percent
table-true = True
table-false = False
table-tampered = False, forged
table-empty = None
table-empty-key = none yet
table-overdraft-mark = overdraft
table-totals =
    Of { $cells } { $cells ->
        [one] cell
       *[other] cells
    }, { $falses } { $falses ->
        [one] is
       *[other] are
    } False and { $nones } { $nones ->
        [one] is
       *[other] are
    } empty.
table-page = { $what } { $from } to { $to } of { $all }
table-payments = Payments
table-nodes = Nodes
table-earlier = Previous
table-later = Next
table-payment = Payment { $name }, made at { $time }
table-version =
    Version { $version } pays { $amount }, new balance { $balance }{ $hasHash ->
        [true] , hash { $hash }
       *[false] { "" }
    }{ $recorded ->
        [true] , the client’s version.
       *[false] .
    }
table-overdrawn = An overdraft.
table-one-version = There is only one version.
table-cell-holds =
    { $who } received version { $version } of payment { $payment } { $hasSender ->
        [true] from { $sender } at { $since }.
       *[false] at { $since }.
    } That was { $delay } after the client made it.
table-cell-none = { $who } does not have payment { $payment } yet.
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
table-payment-head = Payment
table-no-version = none

## Details

details-type-hello = A hello: it opens a connection
details-type-ping = A ping: are you online?
details-type-pong = A pong: the answer to a ping
details-type-bye = A goodbye: it ends a connection
details-type-item = A payment
details-type-known = A list of the payments that the sender has
details-type-news = A list of payments that the receiver does not have
details-type-request = A request for payments
details-type-response = An answer with payments
## The stage

stage-client = client
stage-undelivered = lost, ignored or missed
stage-payment = payment { $letter }
    .forged = forged payment
    .signature = signature for { $letter }
stage-request = connects or asks
stage-pie = how many payments it has
stage-complete = all nodes are connected to all
stage-follow = Show
    .all = all payments

## The story and events

narration-decide = Decide this payment (no. { $payment }):
    .om = OM
    .majority = Majority
    .neighbours = Neighbours
    .ben-or = Ben-Or
    .lottery = Lottery
    .program = Your program
event-version =
    { $letter ->
        [u] no version
        [t] a forged version
       *[other] version { $value }
    } of { $payment ->
        [none] a payment
       *[other] payment { $payment }
    }
event-payments =
    { $count ->
        [one] 1 payment
       *[other] { $count } payments
    }
payments-word =
    .t = { stage-forged }

## Why a node has its version of a payment, or its chain

payments-reason-faulty = It is faulty: it may forge messages, send nothing, or keep blocks secret.
reason-version = version { $version } of payment { $payment }
    .forged = a forged version of payment { $payment }
reason-gossip =
    It has { $version }, because that reached it first: from { $node }, at { $time }. A node keeps
    the first version that it gets.
    .missing = It has not got payment { $payment } yet.
    .none = It has not got any payment yet.
story-gossip = Each node keeps the first version of a payment that it accepts.
    .status = The correct nodes have { $share } of the payments.
    .none = There were no payments.
    .end =
        The correct nodes received { $share } of the payments. They agreed on { $agreed } of
        { event-payments }.
story-undelivered = Payment { $payment } did not spread to any node.
story-spread = Payment { $payment } had reached { $count } of { $n } nodes: { $counts }.

## The names of settings and of their values

param-gossip = Payments spread by
    .push = push: tell a few
    .pull = pull: ask a few
    .ranged = pull by ranges
    .push_pull = push and pull
    .flood = flooding: tell all
    .direct = the client only
    .uniform_push = textbook push: tell one in each round
    .uniform_pull = textbook pull: ask one in each round
    .uniform_push_pull = textbook push-pull: do both
param-fanout = Nodes told at a time
param-ttl = Most hops
param-interval = Interval
param-client = The client
    .conflicting = spends twice
    .honest = is honest
    .none = there is none
param-payments = Most payments

## How it works. A word in brackets links to the glossary.

about-gossip = { core-algorithms.gossip }
    .summary = Each node passes new payments on to a few others, who do the same. If a client spends
        twice, the nodes can end with different versions.
    .guarantee-1 = On a complete graph without faults, the textbook’s push or pull very likely
        brings a payment to all nodes in O(log n) rounds.
    .guarantee-2 = Gossip does not give [agreement]. If a payment has two [version:versions], each
        node keeps the one that arrived first.
    .assumption-1 = The connections join all nodes, and the nodes are online often enough.
    .assumption-2 = Payments are signed. Without signatures a faulty node can pass on a forged
        payment.
    .step-link = The nodes connect with hello messages and check their connections with pings. A
        node ends a connection if no answer comes.
    .step-make = A client makes a payment. A client that spends twice makes two versions of it.
    .step-pass = Push: a node passes on each copy of a payment that it receives, also if it has the
        payment already. This stops after some hops. (Textbook: in each round every node tells one
        random node.)
    .step-ask = Pull: from time to time a node compares its list of payments with a few others. Then
        each sends what the other does not have. (Textbook: in each round every node asks one random
        node.)
    .step-keep = A node checks each payment that it receives. It keeps the first valid version.

question-versions = A payment has two valid versions. Which one should the nodes choose?
    .answer = Any of them, if all choose the same. Gossip alone cannot do this. A majority, oral
        messages, Ben-Or’s algorithm or a blockchain can, each under its own assumptions.
    .see = See gossip, then decide a payment

question-order = What if the order of the payments matters?
    .answer = Then it is not enough to agree on each payment. All nodes must agree on one list of
        payments. A blockchain is such a list.
    .see = See a blockchain decide
