## For screen readers.

stage-label = Animation
    .keys = Animation. Use the arrow keys to select a node, and Escape to leave.
stage-node =
    .decided = decided: { $value }
    .holds = holds { $value }
    .empty = has no value yet
    .queued =
        { $count ->
            [one] { $count } message
           *[other] { $count } messages
        } waiting for its messenger
    .group =
        { $count ->
            [one] isolated
           *[other] in a partition: { $nodes }
        }

## Names in the picture and entries of the legend. The screen takes .short, and a figure the full text.

stage-lost = lost
stage-late = too late
stage-rejected = rejected
stage-byzantine = Byzantine
stage-crashed = crashed
stage-may-crash = may crash
stage-offline = offline
stage-decided = decided
stage-lie = a lie: not what the node should say
    .short = a lie
stage-false = a lie, or changed in transit
    .short = a lie, or changed
stage-conflict = conflicting orders
stage-conflict-or-lie = a lie or conflicting orders
    .short = a lie or conflict
stage-conflict-or-false = a lie, conflicting orders, or changed
    .short = { stage-false.short }
stage-missing = a missing message
    .short = missing
stage-cut = connection cut
stage-target = yours to change
stage-group = partition: messages stay within each group
    .short = partition
stage-forged = forged
stage-first-copy = first copy to arrive

## Labels of messages. $held is what an honest node would say, $before the label so far.

stage-lie-label = should say { $held }, says { $value }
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
stage-many =
    .dots = { stage-messages } in transit, one dot each
stage-many-links = { stage-links }: select a node to see its links
stage-selected-only = only the selected node’s messages are drawn
    .hint = select a node to see its messages
stage-torus = opposite borders are joined
stage-squares = { $count } nodes, one square each
stage-hidden =
    .links = not drawn: { stage-links }
    .messages = not drawn: { stage-messages }
    .both = not drawn: { stage-links }, { stage-messages }

## The tally

stage-honest-nodes =
    { $count ->
        [one] { $count } honest node
       *[other] { $count } honest nodes
    }
stage-tally =
    .honest =
        values of the { stage-honest-nodes }{ $hasCrash ->
            [true] { " " }still running
           *[false] { "" }
        }
    .end = at the start { $counts }, and at the end:
    .none = none { $count }

## The control for the graph

control-graph =
    .ring = ring
    .star = star
    .grid = grid
    .torus = torus
    .scale_free = scale-free
    .small_world = small world
    .random = random
    .regular = random, regular
    .complete = fully connected
    .edges = edge list
