## What a node hears in a majority among neighbours. The votes follow, such as "2 × A, 1 × B".

neighbours-hears = In round { $round }, node { $name } hears
neighbours-nothing = nothing
neighbours-was = was { $was }
neighbours-keeps = keeps { $is }
neighbours-changes = changes from { $was } to { $is }
neighbours-tie =
    .first = a tie: the neighbour with the lowest number wins
    .own = a tie: the node keeps its value
    .random = a tie: chance decides
    .lowest = a tie: the first letter wins
neighbours-too-few = no value has enough votes

## The table of nodes by rounds

neighbours-peer = node
neighbours-start = start
neighbours-round = round { $round }
neighbours-agreement = Agreement
    .note = All honest nodes hold one value.
neighbours-fixed-point = Fixed point
    .note = They disagree, and nobody changes.
neighbours-cycle = Cycle of period 2
    .note = Two rounds repeat for ever.

## The buttons over the stage

neighbours-select = Select a node to change its value or its edges.
neighbours-input = Node { $name } starts with
neighbours-edge = Change an edge
    .other = Add or remove an edge from { $name }: click a node, or use arrows and Enter.
    .cancel = Cancel
