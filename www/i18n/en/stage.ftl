## For screen readers. $generals is false where the nodes are nodes.

stage-label = Animation
    .keys = Animation: the arrow keys select a node, Escape leaves it
stage-node =
    .decided = decided: { $value }
    .holds = holds { $value }
    .empty = holds no value yet
    .queued = { $count } waiting for its messenger

## Names in the picture and entries of the legend. A narrow stage takes .short.

stage-city = the enemy city
stage-lost = lost
stage-receipt =
    { $number ->
        [0] order
       *[other] receipt { $number }
    }
    .lost = { $name }: lost
stage-army =
    .a = attacks
    .r = retreats
stage-commander = Commander
stage-byzantine = Byzantine
stage-crashed = crashed
stage-may-crash = may crash
stage-offline = offline
stage-merchant = merchant
    .loss = loses { $amount }
stage-client = client
stage-decided = decided
stage-final = final
stage-lie = a lie: not what the node should say
    .short = a lie
stage-ways = Arrows: what General { $name } says, and how it is passed on
stage-mixed = several messages, with both orders
    .short = several messages
stage-missing = a missing message
    .short = missing
stage-undelivered = lost, ignored or missed
    .short = lost, missed
stage-rejected = rejected
stage-payment = payment { $letter }
    .forged = forged payment
    .signature = signature for { $letter }
stage-partition = network split
stage-cut = connection cut
stage-queued = waits for the messenger
stage-returning = rides back
stage-signatures = signatures
stage-forged = forged
stage-request = connects or asks
stage-block = block
stage-behind = another chain than most
stage-pie = how many payments it has
stage-height = length of its chain

## Cards. $count of $n nodes are on one side of a partition.

stage-card =
    .holds = holds { $value }
    .decided = decided { $value }
stage-event =
    .request = request { $command }
    .fire_early = timed out
    .restart = restarted
stage-command =
    .open = client’s { $command }: not committed
    .committed = client’s { $command }: committed
    .lost = client’s { $command }: lost
stage-quorum = { $counted }, needs { $quorum }
    .earlier = { $counted }, but { $epoch }
stage-quorums =
    .other = any other { $count }
    .shared = in both
    .liar = may lie
    .honest = honest
stage-proof = with proof of { $value }
stage-invitation = Select a node to act on it.
stage-group = partition: { $count } of { $n }
    .named = partition: { $nodes }
stage-reaches =
    { $count ->
        [0] isolated
       *[other] in a partition with { $nodes }
    }
stage-log =
    { $count ->
        [0] empty log
       *[other] log: { $entries }, { $committed } of { $count } committed
    }
    .title = log
    .entry = entry: { $epoch }, command
    .committed = committed
    .uncommitted = not committed
stage-timer = time left
    .named = time left until { $name }
stage-no-answers = none
stage-lost-or-withheld = lost or withheld

## Labels of messages. $held is what an honest node would say, $before the label so far.

stage-lie-label = should say { $held }, says { $value }
    .short = should say { $held }
stage-signed = { $before }, signed by { $signer }
    .next = { $before }, then by { $signer }
stage-fault =
    .drop = will be lost
    .delay = delayed
    .alter = changed
    .duplicate = a copy
    .inject = injected

## Captions

stage-messages =
    { $count ->
        [one] { $count } message
       *[other] { $count } messages
    }
stage-links =
    { $links ->
        [one] { $links } connection
       *[other] { $links } connections
    }
stage-bricks = 1 block = { stage-messages }
    .each = blocks: messages heard
    .deep = blocks: messages heard, then votes
stage-many =
    .dots = { stage-messages } on the way, one dot each
    .counted = { stage-messages } on the way, too many to draw
stage-many-links = { stage-links }: select a node to see its own
stage-squares = { $count } nodes, one square each
stage-hidden =
    .links = not drawn: { stage-links }
    .messages = not drawn: { stage-messages }
    .both = not drawn: { stage-links }, { stage-messages }
stage-complete = all nodes are connected to all

## The tally

stage-peers =
    { $count ->
        [one] { $count } node
       *[other] { $count } nodes
    }
stage-honest-peers =
    { $count ->
        [one] { $count } honest node
       *[other] { $count } honest nodes
    }
stage-tally =
    .honest = values of the { stage-honest-peers }
    .none = none { $count }

## The toolbar

stage-layout = Blocks or network
stage-layout-blocks = Blocks
    .title = The block tree: which chain is the longest, and who mines where?
stage-layout-network = Network
    .title = The nodes and their messages
stage-follow = Show
    .all = all payments
