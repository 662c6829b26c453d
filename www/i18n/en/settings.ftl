## The settings panel.

settings-algorithm = Algorithm
    .help = The algorithm with which the generals or nodes try to agree.
settings-traitors = Who is a traitor?
    .box = { $node } is a traitor
settings-faulty = Which nodes are faulty?
    .box = { $node } is faulty
settings-text = As text
settings-title = Settings
settings-close = Close
settings-more = More settings
settings-run-anyway = Run anyway
settings-run = Run
settings-new-seed = New random seed
settings-group =
    .generals = Participants
    .algorithm = Algorithm
    .network = Network
    .run = Run

## How many messages a run needs.

cost-refused-exact = This run needs { $count } messages. The page can compute { $limit }.
cost-refused-estimate =
    This run usually needs about { $count } messages. The page can compute { $limit }.
cost-offers = This would work:
cost-too-many = These are too many messages for this page.
cost-slow = This may take some seconds and much memory.
cost-no-theorem = Every message counts as a vote here. The rule n ≥ 3m + 1 is only true for OM.
cost-exact =
    { $single ->
        [true] Exactly 1 message.
       *[false] Exactly { $count } messages.
    }
cost-estimate = Usually about { $count } messages.
cost-offer =
    { $single ->
        [true] { $key } = { $value }: 1 message
       *[false] { $key } = { $value }: { $count } messages
    }
cost-forecast =
    A formula gives the result. A loyal general would hear attack { $attack } times and retreat
    { $retreat } times. If every message counted as a vote, its decision would be { $flat }.
    .om = With OM it would be { $om }.

## The conditions of an algorithm: $left is at least $right, and so more than $below.

condition-generals =
    .holds = { $left } generals are enough for OM: n ≥ 3m + 1 = { $right }.
    .broken = { $left } generals are too few: 3m + 1 = { $right }. Nothing is guaranteed.
condition-depth =
    .holds =
        OM({ $left }) tolerates { $right ->
            [one] 1 traitor
           *[other] { $right } traitors
        }.
    .broken =
        OM({ $left }) does not tolerate { $right ->
            [one] 1 traitor
           *[other] { $right } traitors
        }. Nothing is guaranteed.
condition-2f =
    .holds =
        { $left ->
            [one] 1 node is
           *[other] { $left } nodes are
        } enough to tolerate crashes: n ≥ 2f + 1 = { $right }.
    .broken =
        { $left ->
            [one] 1 node is
           *[other] { $left } nodes are
        } too few: 2f + 1 = { $right }. They may decide different values or wait for ever.
condition-3f =
    .holds =
        { $left ->
            [one] 1 node is
           *[other] { $left } nodes are
        } enough: n ≥ 3f + 1 = { $right }.
    .broken =
        { $left ->
            [one] 1 node is
           *[other] { $left } nodes are
        } too few: 3f + 1 = { $right }. Nothing is guaranteed.
condition-5f =
    .holds =
        { $left ->
            [one] 1 node is
           *[other] { $left } nodes are
        } enough to tolerate lies: n ≥ 5f + 1 = { $right }.
    .broken =
        { $left ->
            [one] 1 node is
           *[other] { $left } nodes are
        } too few: 5f + 1 = { $right }. They may decide different values or wait for ever.
condition-faults =
    .holds =
        The protocol tolerates { $left ->
            [one] 1 faulty node
           *[other] { $left } faulty nodes
        }. There { $right ->
            [one] is 1
           *[other] are { $right }
        }.
    .broken =
        The protocol tolerates { $left ->
            [one] 1 faulty node
           *[other] { $left } faulty nodes
        }, but there { $right ->
            [one] is 1
           *[other] are { $right }
        }. Nothing is guaranteed.
condition-program =
    The program should tolerate { $left ->
        [one] 1 faulty node
       *[other] { $left } faulty nodes
    } (f). In this run { $right ->
        [one] 1 node is
       *[other] { $right } nodes are
    } faulty.
condition-no-equivocation =
    .holds = Every node votes the same towards all others. So all count the same votes.
    .broken =
        Faulty nodes may tell every node something else. So nodes may count different majorities.
condition-power =
    .holds = The honest nodes have most of the computing power: { $left } to { $below }.
    .broken =
        The honest nodes do not have most of the computing power: { $left } to { $below }. The
        faulty nodes can make the longest chain.
condition-block-gap =
    .holds =
        There are { $leftMs } ms between two blocks. That is at least ten times the longest delay
        ({ $rightMs } ms).
    .broken =
        There are only { $leftMs } ms between two blocks. That is less than ten times the longest
        delay ({ $rightMs } ms), so there will be forks.

## The name of each setting, and of its options. Generals use param-generals-KEY where it exists.

param-n = Nodes
param-m = Depth m
param-order = Order
param-rule = Votes needed
    .strict = more than half
    .plurality = more than any other
    .two_thirds = two thirds
param-tie = After a tie
    .first = the value heard first
    .own = the node’s own value
    .random = a random value
    .lowest = the first value in the alphabet
param-adv = Faulty nodes
    .tamper = forge half of the payments
    .withhold = keep their blocks
    .two_blocks = make two blocks
    .censor = leave payments out
    .private = mine a chain of their own
    .selfish = publish blocks late
    .honest = stay honest
    .same = always say the same to all
    .random = tell all the same random value
    .equivocate = tell every node something else
    .flip = say another value
    .alternate = say another value to every second node
    .split = tell even and odd nodes different values
    .crash = crash
    .silent = stay silent
    .scripted = say what the list says
    .cell = keep one value, but propose at random
param-messengers = Messengers
    .none = none
    .own = one per node
    .each = one per message
param-delay = Delay
param-jitter_pm = Jitter
param-loss_pm = Lost messages
param-timeout = Time limit
param-seed = Seed
param-title = Title
param-names = Names
param-bad = Traitors
param-t = Number of faulty nodes
param-t_pm = Share of faulty nodes
param-say = List of lies
param-pick = Faulty are
    .last = the last nodes
    .random = random nodes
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
param-pull_every = Time between pulls
param-pull_after = First pull after
param-pull_after_sd = Standard deviation
param-known = List of known payments
    .sent = as it was sent
    .live = updated on the way
param-sign = Signatures
    .on = signed
    .off = not signed
param-validate = A receiver will
    .on = check payments
    .off = only wait as long
    .skip = do neither
param-client = The client
    .conflicting = spends twice
    .plain = is honest
param-ties = Connections of a client
param-produce_from = First payment at
param-produce_every = Time between payments
param-produce_count = Most payments
param-produce_fanout = The client tells
param-balance = Money at the start
param-overdraft = Overdrafts
    .refused = not allowed
    .original = allowed in version B
param-mine = Blocks are mined
    .exponential = at any time
    .normal = after normally distributed times
    .slot = in time slots
param-mine_mean = Time between blocks
param-mine_sd = Standard deviation
param-power = Computing power
param-winners = Blocks per time slot
param-leader = Who may mine
    .any = all nodes
    .honest = honest nodes only
param-valid = A chain may contain
    .one = one version of a payment
    .any = both versions
param-block_max = Payments in a block
param-block_fanout = Nodes told about a block
param-block_ttl = Most hops of a block
param-confirm = Final after
param-shop = The merchant is node
param-ship = Goods delivered after
param-lead = Head start of the attacker
param-give_up = The attacker stops when behind by
param-follow_pm = Miners who follow the attacker
param-blocks = Ends at chain length
param-hello = Connections
    .on = made with hellos
    .off = always there
param-ping_every = Time between pings
param-silence = Connection ends after
param-loc = Places
    .none = all the same
    .course = Ohio, Ireland, Tokyo
    .list = as listed
param-lat = Round-trip times
param-places = Place of each node
param-bandwidth = Bandwidth
param-bandwidth_sd = Standard deviation
param-downtime = Nodes are offline
    .none = never
    .random = sometimes
    .list = as listed
param-down_after = First time offline after
param-down_after_sd = Standard deviation
param-up = Online for
param-up_sd = Standard deviation
param-down = Offline for
param-down_sd = Standard deviation
param-down_list = Who is offline when
param-part = Nodes in the separate part
param-part_from = Network split from
param-part_to = Network split until
param-until = Ends at
param-then = Then decide with
    .none = nothing
    .majority = majority of all nodes
    .neighbours = majority of neighbours
    .benor = Ben-Or’s algorithm
    .om = oral messages (OM)
    .lottery = a blockchain
    .program = your own algorithm
param-then_adv = Faulty nodes then
param-then_m = Depth m
param-then_f = Tolerated faults (f)
param-then_rounds = Stops after
param-clients = Clients
param-values = Values
param-inputs = Values at the start
param-share_pm = Shares of the values
param-mode = Protocol
    .b = Ben-Or B (lies)
    .a = Ben-Or A (crashes)
    .seed = fixed thresholds (5 and 15)
param-f = Tolerated faults (f)
param-coin = Coin
    .local = one for each node
    .common = one for all
param-update = Nodes vote
    .in_place = one by one
    .sync = at the same time
param-stop = Who ends the vote
    .oracle = an observer
    .local = each node
param-stable = Rounds without a change
param-after = Rounds after that
param-rounds = Most rounds
param-topo = Network
    .complete = all connected to all
    .ring = ring
    .grid = grid
    .star = star
    .er = random (Erdős–Rényi)
    .gnm = random, fixed number of connections
    .ws = small world (Watts–Strogatz)
    .ba = scale-free (Barabási–Albert)
    .regular = random, same number of neighbours
    .edges = as listed
param-p_pm = Chance of a connection
param-p_ppm = The same, more exactly
param-links = Number of connections
param-degree = Neighbours of a node
param-rewire_pm = Shortcuts
param-attach = Connections of a new node
param-edges = List of connections
param-topo_seed = Seed of the network
param-order_seed = Seed of the order
param-miss = Messages that never arrive
param-domain = Possible values
param-end = The run ends
    .decided = when all have decided
    .quiet = when nothing is left to do
    .agreed = when all hold one value
param-py = Program
param-disk = Disks at the start
param-generals-n = Generals
param-generals-t = Number of traitors
param-generals-t_pm = Share of traitors
param-generals-pick = Traitors are
    .last = the last generals
    .random = random
param-generals-order =
    .a = attack
    .r = retreat
    .random = random
param-generals-rule = Decide with
    .recursive = OM
    .flat = every message counts
param-generals-tie =
    .retreat = retreat
    .first = the order that it heard
param-generals-adv = Traitors
    .honest = stay honest
    .retreat = always say retreat
    .attack = always say attack
    .flip = say the opposite
    .alternate = the opposite to every second one
    .split = attack to even, retreat to odd
    .random = say random values
    .silent = stay silent
    .scripted = say what the list says
param-generals-messengers =
    .own = one per general
    .each = one per message
