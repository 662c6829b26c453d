
## Many runs.

runs-question-votes = How many rounds do the nodes need to agree?
runs-setting-values = values
runs-setting-degree = neighbours
runs-fact-tosses = coins tossed
runs-bound-n-5f-1 = more than five nodes for each liar
runs-bound-n-2f-1 = more than two nodes for each crash

## The table of nodes by rounds.

votes-key = circle: from a coin · frame: decided · no colour: faulty
votes-diagram = The value of each node after each round
    .note =
        The value of each node after each round, and how many honest nodes hold the most common
        values. Click a cell to go there.

## The controls above the stage.

control-liars = Liars
control-strategy = What they do
control-graph = Graph
    .ring = ring
    .grid = grid
    .random = random
    .regular = random, regular
    .complete = all connected
    .edges = chosen by hand

## The messages of phase 2.

votes-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } proposes { $value } to { $peer }.
    .no-proposal = { CAPITALIZE($node) } proposes nothing ({ $value }) to { $peer }.
votes-view-diagram = Votes
details-vote =
    .observer = an observer ends the vote
    .proposal = Proposes
    .coin = Coin of the last round
    .faulty =
        This node is faulty, so its value does not count. An honest node would hold this value.
    .heard = Heard last
