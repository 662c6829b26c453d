## The controls above the stage.

control-delay =
    .regions = by region
control-step =
    .less = { $label }: one fewer
    .more = { $label }: one more
control-range = The range here is { $min } to { $max }.
control-clamped = { $got } is out of range, so { $used } was used instead. { control-range }
    .settings = You can choose a larger value in “All settings”.
number-problem =
    .whole = “{ $got }” is not a whole number.
    .decimal = “{ $got }” is not a number.
    .ambiguous = “{ $got }” is ambiguous. Write either { $whole } or { $decimal }.
control-removed = This change removed { $what }. You can undo it.
    .setting = the setting “{ $label }”
    .schedule =
        { $count ->
            [one] one entry
           *[other] { $count } entries
        } from the fault schedule
control-followed = “{ $label }” was changed to “{ $value }”.
control-seed = Seed { $seed }
control-another-run = Another run
control-more = More controls
control-examples = Examples

## All settings.

settings-title = All settings
settings-text = The scenario as text
settings-repair = Change the settings
settings-run = Run
settings-run-again = Run again
settings-run-anyway = Run anyway
settings-new-seed = Random seed
settings-group =
    .size = Size
    .faulty = Adversary
    .algorithm = Algorithm
    .graph = Graph
    .network = Network
    .model = Model
    .fault = Other faults
    .seed = Randomness
    .label = Labels

## How many messages a run needs.

cost-refused-exact = This run needs up to { $count } messages, but the limit in the browser is
    { $limit }.
cost-refused-estimate = This run usually needs about { $count } messages, but the limit in the
    browser is { $limit }.
cost-offers = Try this instead:
cost-too-many = That is too many messages to simulate in the browser.
cost-slow = This may take several seconds and use a lot of memory.
cost-exact =
    { $single ->
        [true] Without faults, a complete run sends 1 message.
       *[false] Without faults, a complete run sends { $count } messages.
    }
cost-estimate = A run usually sends about { $count } messages.
cost-offer =
    { $single ->
        [true] { $setting } { $value }: 1 message
       *[false] { $setting } { $value }: { $count } messages
    }

## The conditions of an algorithm: $left is at least $right, and so more than $below.

# A condition that fails does not mean that a run can fail, so these speak only of the proof.
condition-generals =
    The correctness proof requires at least { $formula } = { $right } { $right ->
        [one] general
       *[other] generals
    }
    .holds = { condition-generals }, and this run has { $left }.
    .broken = { condition-generals }, but this run has only { $left }.
condition-depth =
    The correctness proof of { $algorithm }({ $left }) allows { $left ->
        [0] no traitors
        [one] at most one traitor
       *[other] at most { $left } traitors
    }
    .holds = { condition-depth }, and this run has { $right }.
    .broken = { condition-depth }, but this run has { $right }.
condition-rule =
    .broken = The correctness proof of OM(m) does not cover the rule that counts every message as a
        vote.
condition-nodes =
    The correctness proof requires at least { $formula } = { $right } { $right ->
        [one] node
       *[other] nodes
    }
    .holds = { condition-nodes }, and this run has { $left }.
    .broken = { condition-nodes }, but this run has only { $left }.
condition-faults =
    The correctness proof allows at most f = { $left } faulty { $left ->
        [one] node
       *[other] nodes
    }
    .holds = { condition-faults }, and this run has { $right }.
    .broken = { condition-faults }, but this run has { $right }.
condition-program =
    The program is meant to tolerate { $left ->
        [one] 1 faulty node
       *[other] { $left } faulty nodes
    } (f). In this run, { $right ->
        [one] 1 node is
       *[other] { $right } nodes are
    } faulty.
condition-power =
    .holds = The honest nodes, including any that crash, have the majority of the hash power. The
        ratio of honest to faulty hash power is { $left } to { $below }.
    .broken = The honest nodes do not have the majority of the hash power, so the faulty nodes can
        build the longest chain. The ratio of honest to faulty hash power is { $left } to
        { $below }.
condition-block-gap =
    .holds = The time between blocks is { $leftMs } ms. To keep forks rare, it should be at least
        { $rightMs } ms, which is ten times the longest message delay.
    .broken = The time between blocks is only { $leftMs } ms, so forks may be frequent. It should be
        at least { $rightMs } ms, which is ten times the longest message delay.

## The name of each setting, and of its options. A family may have param-FAMILY-KEY.

param-n = Nodes
param-rule = Votes needed
    .strict = more than half
    .plurality = more than any other
    .two_thirds = two thirds
param-tie = In a tie
    .first = first neighbour
    .own = keep own value
    .random = toss a coin
    .lowest = first letter
param-strategy = What faulty nodes do
    .tamper = forge half of the payments
    .honest = stay honest
    .stubborn = always send their initial value
    .same = stick to one random value
    .random = send everyone the same random value
    .equivocate = send each node a separate random value
    .flip = always send a wrong value
    .alternate = lie to every second node
    .split = send even and odd nodes different values
    .crash = crash
    .silent = stay silent
    .course = keep one value, but propose at random
param-messengers = Messengers
    .none = none
    .own = one per node
    .each = one per message
param-delay = Network delay
param-jitter = Jitter
param-loss = Lost messages
param-seed = Seed
param-title = Title
param-names = Names
param-faulty = IDs of the faulty nodes
param-t = Faulty at the start
param-schedule = Fault schedule
param-signatures = Signatures
    .on = signed
    .off = not signed
param-network = Network
    .ideal = ideal
    .p2psimpy = Ohio, Ireland, Tokyo
param-latency = Delays between regions
param-regions = Region of each node
param-churn = Time offline
param-deadline = Deadline
param-requests = A client sends commands
    .on = yes
    .off = no
param-until = Time limit
param-values = Values
param-inputs = Initial values
param-shares = Share of each value
param-counts = Nodes with each value
param-f = Tolerated faults (f)
param-stop = The run ends
    .agreed = when all nodes hold the same value
    .decided = when all nodes have decided
    .quiet = when nothing is left to do
param-rounds = Round limit
param-graph = Graph
    .complete = fully connected
    .ring = ring
    .star = star
    .grid = grid
    .random = random (Erdős–Rényi)
    .regular = random, same number of neighbours
    .torus = torus (a grid with joined borders)
    .scale_free = scale-free (Barabási–Albert)
    .small_world = small world (Watts–Strogatz)
param-p = Connection or rewiring probability
param-degree = Neighbours per node
param-edges = List of connections
param-graph_seed = Seed of the graph
param-py = Program
param-clients = Clients
param-commands = Commands per client
param-operations = Operations
param-retry = Clients retry
    .on = on
    .off = off
param-constants = Constants
param-disk = Initial disk contents
