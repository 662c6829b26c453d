### A sentence for each code of the core. Its variables are the fields that come with the code.
### The command reads the English file, too.

# What is wrong with a scenario. $allowed is one of core-allowed.
core-errors =
    .missing = { $key }: a value is missing. Allowed: { $allowed }.
    .unknown = { $key }: “{ $got }” is unknown. Known: { $allowed }.
    .not_allowed = { $key }: “{ $got }” is not allowed. Allowed: { $allowed }.
    .unreadable = { $key }: “{ $got }” cannot be read. Allowed: { $allowed }.
    .too_long = { $key }: { $got } bytes are too long. Allowed: { $allowed }.
    .newer = { $key }: “{ $got }” needs a newer version of Bivouac. This version knows:
        { $allowed }.
    .damaged = { $key }: this link is damaged. Copy the whole link again. Allowed: { $allowed }.
    .too_many_messages = This run would send { $got } messages. Allowed: { $allowed }.
    .probably_too_many_messages = This run would usually send about { $got } messages. Allowed:
        { $allowed }.
    .fault = { $key ->
            [properties] Properties
           *[py] Program
        }, { $allowed }.

# Warnings about a scenario that can run.
core-notices =
    .UNKNOWN = { $key }: this key is unknown. The most similar key is { $nearest }.
    .E_CUT = This link was cut off or changed: its checksum is wrong.
    .REPAIRED = This link was repaired: another program had added or changed characters in it.
    .APART = { $key }: node { $peer } has no connection to most other nodes. The run ends at this
        height only when the chain of node { $peer } has reached it, too.
    .GROUPS = { $key }: the honest nodes form { $groups } groups with no connection between them, so
        they may not agree. Choose another graph or another topo_seed.
    .NO_BLOCKS = { $key }: node { $peer } can neither mine nor receive a block, so the run cannot
        end at this height.
    .MOSTLY_CHECKS = { $key }: about { $percent } % of the messages only make connections and check
        them. No node goes offline here. Runs with hello=off do without these messages and are
        faster.
    .UNUSED = { $key }: this setting changes nothing here. It needs one of these: { $needs }.
    .OVERRIDDEN = { $key }: this setting changes nothing with this value of { $by }.
    .TOO_LATE = { $key }: this setting changes nothing, because the run ends at tick { $until }.

# Why an intervention had no effect.
core-missed =
    .unreached = { $text } changed nothing, because the run ends before.
    .no_message = { $text } changed nothing, because no such message is sent.
    .no_field = { $text } changed nothing, because this message has no such field that can be
        altered.
    .not_injectable = { $text } changed nothing, because this algorithm has no such message that can
        be injected.
    .no_timer = { $text } changed nothing, because the node has no such timer at this moment.
    .no_requests = { $text } changed nothing, because the node takes no requests.
    .running = { $text } changed nothing, because the node had not crashed.
    .no_value = { $text } changed nothing, because this message carries no value.
    .already = { $text } changed nothing, because it was so already.
    .crashed = { $text } changed nothing, because the node had crashed before.

# What a value may be, and mistakes in programs.
core-allowed =
    .int = a whole number from { $min } to { $max }
    .int_or = a whole number from { $min } to { $max }, or { $word }
    .int_up_to = a whole number from { $min } to { $max }, which is { $formula }
    .time = a whole number of ticks from { $min } to { $max }, or such a time with the unit us, ms,
        s or min; a tick is 1us
    .percentage = { $min }% to { $max }%, in steps of { $step }%
    .even_up_to = an even number from 0 to { $max }
    .choice = { $values }
    .one_of = { $values }
    .nearest = { $values }; the most similar is { $nearest }
    .ids = ids separated by dots, each only once, such as 5.6
    .ids_up_to = ids from 0 to { $max }
    .two_ids = two different ids from 0 to { $max }
    .not_all_ids = ids from 0 to { $max }, but not all of them
    .paths = lies separated by dots, such as 0-2-a: the ids of those who passed the message on, the
        receiver, and a, r, or x for silence
    .paths_up_to = a path that begins with 0, has at most { $hops } ids up to { $max }, and then the
        receiver; all ids are different
    .steps = lies separated by dots, such as 1-1-3-0-b: round, phase, sender, receiver, and the
        value, u for no proposal, or x for silence
    .of_the_faulty = lies of faulty nodes; node { $sender } is loyal
    .interventions = entries separated by dots, such as 5000-crash-2.drop-0-1-3. After a tick:
        crash, restart, turn, partition, cut, heal, inject, fire, request. Before sender, receiver
        and count of a message: drop, delay, duplicate, alter, crash
    .form = { $form }; counts and delays begin at 1, and parentheses contain only literals of Python
    .disks = a dictionary from ids between 0 and { $max } to literals of Python
    .edges = pairs of ids separated by dots, such as 0-1.1-2
    .round_trips = round trips separated by dots, such as 0-1-n-80000000-2000000: two places from 0
        to 15, then n, mean and standard deviation, or g, shape, location and scale, in millionths
    .place_pairs = one round trip for each two of the places 0 to { $max }, and one within each
        place
    .downtimes = times separated by dots, such as 3-1000000-2000000: the id, the first tick and a
        later tick
    .downtimes_up_to = ids from 0 to { $max }, each offline only once at a time
    .values = values from a to h separated by dots, such as a.b.a
    .literals = letters such as a.b.a, integers such as 3.7.5, a list of Python with numbers,
        strings and tuples such as [(1, 'x'), (2, 'y')], or shuffled; at most 250 different values
        of 200 characters each
    .one_value_each = { $count } values, one for each node
    .values_up_to = values from a to { $last }
    .numbers = numbers from 0 to { $max } separated by dots
    .one_each = { $count } entries from { $first } to { $last }, one for each node
    .shares = { $count } numbers, not all of them 0
    .text = at most { $max } characters, all of them visible
    .labels = names separated by dots, each with at most { $max } characters, all of them visible
    .checksum = 4 characters from 0 to 9 and a to f
    .digest = 8 to 16 characters from 0 to 9 and a to f
    .tokens = no features
    .pair = a key of lower-case letters, digits and _, then = and a value, such as n=4
    .first = v=1 at the start
    .once = each entry only once
    .either = either { $one } or { $other }
    .only_with = this key only together with { $needs }
    .after = a tick after { $key }
    .utf8 = UTF-8 text, with each percent sign written as %25
    .entries = at most { $max } entries
    .bytes = at most { $max } bytes
    .whole_link = the whole packed part of a link
    .unpacked_keys = v, c, e and req outside z, all other keys in it
    .messages = at most { $max } messages
    .messages_or = at most { $max } messages; these changes would help: { $nearest }
    .model = a fault model with faults, timing and problem. State it in the first line of the
        program, for example “# bivouac: n=3 f=1 faults=crash timing=async problem=consensus”
    .synchronous = sync, because this algorithm waits for the ends of rounds (end_round), which
        would detect failures
    .unchosen = a scenario without this key, because the checker chooses the faults
    .needs_model = the fault model allows { $feature } only with { $needs }
    .nothing = a scenario without this key
    .properties = functions whose names begin with invariant_ or eventually_, and those that they call
    .toml = valid TOML ({ $problem })
    .toml_string = a string in quotes that is not empty
    .cases = 1 to { $max } tables, each under the heading [[case]]
    .axis = n=4..16, n=4.7.10, commas as in bad=0.1,5.6 for values with dots, or n-t=9-3.4-2 for
        keys that change together
    .program = a program of at most { $max } characters, without control characters
    .fault = line { $line }, column { $column }: { $problem }
    .expected = SyntaxError: “{ $wanted }” belongs here, not “{ $found }”
    .needs_name = SyntaxError: a name belongs here, not “{ $found }”
    .needs_value = SyntaxError: a value belongs here, not “{ $found }”
    .unexpected = SyntaxError: “{ $found }” does not belong here
    .indentation = IndentationError: this line must begin in the same column as the lines above it
    .no_block = IndentationError: after a line that ends with “:”, the next line must be indented
    .tab = TabError: the indentation mixes tabs and spaces. Use only one of them
    .open_text = SyntaxError: this text has no closing quote
    .unsupported = Bivouac does not support “{ $feature }” here, although Python does. { $feature ->
            [yield] Write “y = yield x” as a statement before this one
            [GeneratorExit] A generator has paused in this statement and is no longer used. Call its method close before you drop it
            [next] Another generator has paused in “yield from” on this one. Resume that one, or replace “yield from” by a loop
            [sleep] Use me.wake_in instead
            [async] Use receive and me.wake_in, or a generator, instead
            [await] Use receive and me.wake_in, or a generator, instead
            [metaclass] Use __init_subclass__ or a decorator instead, or inherit from abc.ABC
            [register] Name the class instead, as in @handle.register(Prepare)
            [globals] Use a dictionary of your functions or variables instead
            [locals] Use a dictionary of your functions or variables instead
            [eval] Use a dictionary of your functions or variables instead
            [exec] Use a dictionary of your functions or variables instead
            [dir] Use vars or hasattr instead
            [id] Use “is” or a counter instead. The number of a node is me.id
            [open] Use me.disk instead
            [input] Use me.input instead
            [exit] Use return instead
            [breakpoint] Use print instead
            [ascii] Use repr instead
           *[other] The guide “Your own algorithm” lists what you can use
        }
    .unknown_module = Bivouac does not have the module “{ $name }”. { $name ->
            [asyncio] Use receive and me.wake_in instead
            [threading] Use receive and me.wake_in instead
            [pickle] Send and store objects as they are, or use copy.deepcopy
           *[other] You can import { $known }
        }
    .unknown_export = Bivouac does not have “{ $module }.{ $name }”. Its module { $module } has
        { $known }
    .exception = { $name }: { $message }
    .irrefutable_pattern = SyntaxError: this pattern matches everything, so it must be the last. To
        compare with a constant, write its value or a dotted name such as Kind.VOTE
    .not_assignable = SyntaxError: nothing can get a value here. To compare, write ==
    .outside_loop = SyntaxError: “{ $word }” is only possible in a loop
    .outside_function = SyntaxError: “{ $word }” is only possible in a function
    .too_deep = RecursionError: this is nested too deeply, or a function calls itself too often
    .unknown_name = NameError: name “{ $name }” is not defined
    .similar_name = NameError: name “{ $name }” is not defined. Perhaps you mean “{ $nearest }”
    .no_value = UnboundLocalError: “{ $name }” has no value yet
    .operation = TypeError: “{ $sign }” does not work with { $left } and { $right }
    .type = TypeError: “{ $function }” does not work with { $found }
    .not_callable = TypeError: { $found } cannot be called like a function
    .no_attribute = AttributeError: { $of } has no attribute “{ $name }”
    .not_a_key = TypeError: { $found } is unhashable, so it cannot be a key or an element of a set
    .no_key = KeyError: there is no key { $key }
    .no_index = IndexError: there is no index { $index }: the length is { $length }
    .not_found = ValueError: { $value } is not in it
    .missing_argument = TypeError: “{ $function }” needs another argument: { $name }
    .many_arguments = TypeError: “{ $function }” takes at most { $most } arguments
    .wrong_argument = TypeError: “{ $function }” cannot use the argument { $name }
    .unpack = ValueError: there are { $values } values for { $names } names
    .division = ZeroDivisionError: division by 0
    .not_a_number = ValueError: “{ $text }” is not a number
    .empty = ValueError: “{ $function }” found nothing that it could return
    .too_large = this number or text is too large
    .too_many_steps = this takes too many steps. Perhaps a loop never ends
    .too_much_memory = this node keeps too much
    .identity = “is” does not compare numbers and texts. Write ==
    .changed = RuntimeError: this changed while a loop was going through it
    .assertion = AssertionError: this is not true. { $message }
    .show_acts = show(me) may only read variables. It cannot call me.{ $name }
    .show_result = show(me) must return a dictionary, but returns { $found }
    .no_node_attribute = AttributeError: “me.{ $name }” does not exist. Give it a value first, or
        use one of these methods: { $known }
    .similar_attribute = AttributeError: { $of } has no attribute “{ $name }”. Perhaps you mean
        “{ $nearest }”
    .read_only = “me.{ $name }” cannot be changed. For your own data, use another name or a copy
    .not_called = “{ $name }” is a function. To call it, write { $name }(…)
    .unused_comparison = this comparison has no effect. To assign a value, write = in place of ==
    .handler_place = nodes call the function of this name. Define it only once and without
        indentation, with “def { $wanted }:”
    .handler_parameters = this function has the wrong number of parameters. Write “def { $wanted }:”
    .handler_yields = “{ $wanted }” cannot pause with yield. Return, and continue in
        receive, or in wake after me.wake_in
    .similar_handler = nobody calls “{ $name }”. Perhaps you mean “{ $nearest }”
    .unknown_handler = nobody calls “{ $name }”. Call it, rename it or remove it. Nodes call only
        { $known }
    .property_place = “{ $name }” is the name of a property. Define it only once and without
        indentation, with “def { $name }(nodes):”
    .property_parameters = a property has one parameter. Write “def { $name }(nodes):”
    .similar_property = nobody judges “{ $name }”. Perhaps you mean “{ $nearest }”
    .property_result = “{ $name }” must return True or False, but returns { $found }
    .not_storable = “me.{ $name }” cannot be saved: it is too large, or contains a function or
        itself
    .no_timer_handler = “wake_in” needs a function “wake(me, name)”, and the program has none
    .run_steps = the run takes more than { $millions } million steps. Perhaps the nodes never stop
        sending messages or setting timers
    .run_memory = the run needs more than { $megabytes } MB for messages, variables and output.
        Perhaps the nodes never stop sending, or there are too many nodes
    .not_a_node = { $found } is not a neighbour. Ids go from 0 to { $most }
    .not_signed = the nodes { $signers } have not signed { $value }. Nobody can invent or change a
        signature
    .value_type = a node cannot hold, decide or sign { $found }. Such a value has at most { $most }
        characters, and contains no message, signature or NaN. Use a hash in place of long data
    .too_many_values = nodes can hold, decide and sign at most { $most } different values in a run.
        Keep other data in another variable than me.value
    .not_a_value = { $found } is not one of the values { $values }
    .decided = this node has already decided “{ $before }” and cannot decide “{ $now }”
    .range = “{ $name }” needs a number from { $least } to { $most }

core-traceback =
    .calls = Traceback (most recent call last): { $calls }.
    .call = line { $line } in { $function }

# The built-in algorithms.
core-algorithms =
    .om = Oral messages (OM)
    .majority = Majority of all nodes
    .neighbours = Majority of neighbours
    .benor = Ben-Or’s algorithm
    .program = Your own algorithm
    .gossip = Gossip
    .lottery = Blockchain

# What each key means. An algorithm can have its own sentence for a key, such as om-n.
core-help =
    .v = The version of this text format. It stands first.
    .c = A checksum of all that follows. It shows whether a link was cut off.
    .req = Features that a program must know to open this scenario.
    .alg = The algorithm that decides.
    .om-n = How many generals there are, the commander and the traitors included.
    .n = How many nodes there are, the faulty ones included.
    .neighbours-clients = How many clients there are. Each one has a connection to one node, and its
        value does not count.
    .clients = How many clients there are. They make payments and pass nothing on.
    .om-bad = The ids of the traitors. The commander has the id 0.
    .bad = The ids of the faulty nodes.
    .om-t = How many generals are traitors. With random, the number is random, too.
    .t = How many nodes are faulty. With random, the number is random, too.
    .om-t_pm = How many generals of a thousand are traitors. The result is rounded down.
    .t_pm = How many nodes of a thousand are faulty. The result is rounded down.
    .om-pick = Which generals are traitors if only their number is given: the last ones, or random
        ones.
    .pick = Which nodes are faulty if only their number is given: the last ones, or random ones.
    .m = How many times a message is passed on. OM(m) tolerates m traitors.
    .order = What the commander orders: attack, retreat, or one of them at random.
    .values = How many values there are to choose from: a, b, c and so on.
    .domain = The values of a program in place of letters, such as 0.1 or ['yes', 'no']. Random
        inputs, coins and Byzantine nodes choose among them.
    .inputs = The value of each node at the start, in the order of the ids. Without them, the values
        are random.
    .share_pm = How likely each value is at the start, in thousandths, beginning with a. Without
        them, all are equally likely.
    .mode = Which version of the algorithm runs: b tolerates lies, a tolerates crashes, seed is
        like b, but adopts a value with more than 5 proposals and decides it with more than 15.
    .f = How many faulty nodes the algorithm is built to tolerate. Each node waits for n - f
        messages.
    .coin = Whether each node tosses its own coin, or all nodes see the same coin.
    .om-rule = How generals decide: by OM(m), or by counting every message as a vote.
    .rule = How many votes a value needs to win: more than half, more than any other value, or two
        thirds.
    .om-tie = What generals do after a tie if every message counts: retreat, or obey what the
        commander told them.
    .tie = Which value wins a tie: the one that was heard first, the node's own, a random one, or
        the lowest.
    .update = Whether nodes change their values one after another, or all at the same time.
    .stop = Who ends the vote: an observer who sees all nodes, or each node for itself.
    .stable = How many rounds the value of a node must stay the same before the node stops.
    .after = How many rounds the run goes on after all honest nodes have the same value.
    .rounds = After this round the run ends, even without a decision.
    .om-adv = What traitors tell the others.
    .gossip-adv = What faulty nodes do with messages that they should pass on.
    .lottery-adv = What faulty nodes do when they mine a block.
    .adv = What faulty nodes tell the others.
    .om-say = Single lies. With 0-2-a, general 2 hears attack in the message from general 0.
    .say = Single lies. With 1-1-3-0-b, node 3 tells node 0 the value b in round 1, phase 1.
    .topo = Who has a connection to whom.
    .p_pm = How likely each two nodes have a connection, in thousandths.
    .p_ppm = The same as p_pm, but in millionths. It replaces p_pm.
    .links = How many connections there are between nodes.
    .degree = How many neighbours each node has.
    .rewire_pm = How likely a connection leads to a random node instead of a neighbour in the
        circle, in thousandths.
    .attach = How many connections each new node makes.
    .edges = The pairs of nodes that have a connection, such as 0-1.1-2.
    .topo_seed = The seed of the random connections.
    .order_seed = The seed of the order in which nodes take their turns.
    .messengers = Whether each general has one messenger, who must return first, or a new messenger
        for each message.
    .om-delay = How long a messenger needs to the general on the opposite side.
    .delay = How long a message needs.
    .jitter_pm = How much faster or slower a single message can be, in thousandths.
    .loss_pm = How likely a message is lost, in thousandths.
    .miss = How many of the n messages of each phase do not reach a node. They are chosen at random.
    .timeout = At this tick all generals stop waiting. Messages that are still on their way are
        lost.
    .gossip = How nodes spread news. With push they pass on every copy. With pull and ranged two nodes
        compare lists, and send what the other lacks. push_pull is push and pull. With flood they tell all
        neighbours, and with direct only the first sender does. With uniform_push, uniform_pull and
        uniform_push_pull, in each round every node tells one random node, asks it, or does both.
    .fanout = How many nodes a payment is passed on to, or how many nodes are asked at a time.
    .ttl = How many times a payment is passed on after its first hop.
    .pull_every = How often a node asks for what it does not have. With uniform services: how long a
        round is.
    .pull_after = How long a node waits at the start before it begins to ask, on average.
    .pull_after_sd = The standard deviation of this time.
    .known = What a list of known payments says when it arrives: what its sender knew when it sent
        it, or what its sender knows by then.
    .sign = Whether payments are signed. Nodes notice when a signed payment was forged.
    .validate = What nodes do with a payment that arrives: check it, only spend the time for a
        check, or neither.
    .client = Whether clients try to spend the same money twice, or are honest.
    .ties = How many times a client chooses a random node for a connection. It can choose the same
        node twice.
    .produce_from = When a client makes its first payment.
    .produce_every = How often a client pays.
    .produce_count = How many payments a client makes at most.
    .produce_fanout = How many nodes an honest client tells about a payment.
    .balance = How much money a client has at the start.
    .overdraft = Whether a client may spend money that it does not have in version B of a payment.
    .mine = When nodes mine blocks: at random moments, after normally distributed times, or in fixed
        slots.
    .mine_mean = How long it takes until a node mines the next block, on average. With normal, this
        is the time of each single node.
    .mine_sd = The standard deviation of this time.
    .power = The mining power of each node, in the order of the ids. Without them, all nodes have
        the same.
    .winners = How many nodes mine a block in each slot.
    .leader = Who can mine blocks: all nodes, or only the honest ones.
    .valid = Whether a chain may contain two versions of the same payment.
    .block_max = How many payments a block contains at most.
    .block_fanout = How many nodes a block is passed on to.
    .block_ttl = How many times a block is passed on after its first hop.
    .confirm = How many blocks a payment needs to be confirmed, its own block included.
    .shop = The id of the merchant. It is one of the nodes.
    .ship = How many blocks a payment needs before the merchant delivers the goods, its own block
        included.
    .lead = How many blocks the secret chain of the faulty nodes has at the start.
    .give_up = The faulty nodes give up when their secret chain is this many blocks shorter.
    .follow_pm = How many of 1,000 honest miners go on with a block of the faulty nodes when two
        chains are equally long.
    .blocks = The run ends when the chain of every honest node has this many blocks.
    .hello = Whether nodes greet each other to make connections and then check them, or have them
        from the start.
    .ping_every = How often a node checks its connections. It pings nodes that were silent for this
        time.
    .silence = A connection ends when nothing has arrived for this time.
    .loc = Where the nodes are: all in one place, in Ohio, Ireland and Tokyo (course), or in the
        places of lat.
    .lat = How long a message needs from one place to another and back, such as
        0-1-n-80000000-2000000.
    .places = The place of each node and client, in the order of the ids. Without them, the places
        are random.
    .bandwidth = How much data a node can send and receive, on average. With free, the size of a
        message does not matter.
    .bandwidth_sd = The standard deviation of the bandwidth.
    .downtime = When nodes are offline: never, at random times, or at the times in down_list.
    .down_after = How much longer than usual a node stays online at the start, on average.
    .down_after_sd = The standard deviation of this time.
    .up = How long a node stays online, on average.
    .up_sd = The standard deviation of this time.
    .down = How long a node stays offline, on average.
    .down_sd = The standard deviation of this time.
    .down_list = Which nodes are offline when. With 3-1000000-2000000, node 3 is offline between
        these two ticks.
    .part = These nodes have no connection to the other nodes for some time: the network is split.
    .part_from = When the network is split.
    .part_to = When the network is connected again.
    .gossip-until = When nodes stop spreading payments. If an algorithm decides afterwards, it
        begins now.
    .lottery-until = At this tick the run ends at the latest.
    .then = Which algorithm decides afterwards which version of each payment counts.
    .then_adv = What faulty nodes do while this algorithm runs.
    .then_m = How many times a message is passed on. Without it, as many times as there are faulty
        nodes.
    .then_f = How many faulty nodes the algorithm is built to tolerate. Without it, as many as
        there are.
    .then_rounds = After this round the algorithm ends, even without a decision.
    .seed = The seed of all random numbers. The same seed gives the same run.
    .disk = What me.disk is at the start: a dictionary of Python, by id. These nodes begin with
        recover.
    .do = The fault schedule. 5000-crash-2 crashes node 2 at tick 5000. drop-0-1-3 loses the third
        message from node 0 to node 1.
    .at = The moment that the page shows first. Links may name it, as in at=last-decision.
    .title = The title of this scenario.
    .om-names = The names of the generals, in the order of the ids.
    .names = The names of the nodes and clients, in the order of the ids.
    .d = The digest that the run should have.
    .py = The program that each node runs, in Python.
    .faults = How nodes may fail in a check: they crash, they crash and may restart, or they are
        Byzantine.
    .t_max = The most faulty nodes in a check. By default it is t, or else f.
    .trusted = The nodes that are never faulty in a check.
    .timing = Whether in a check every message arrives in time (sync), or may take any time until
        the network stabilises (async).
    .channels = Whether in a check messages may be lost and duplicated until the network stabilises
        (lossy).
    .signatures = Whether the program may use me.sign and messages inside messages. By default a run
        allows it, and a check does not.
    .problem = The problem that the program must solve. It says which properties a run has. By
        default it is that of the program's first line, or else consensus.
    .requests = Whether a client requests commands, and retries until they are committed.
    .deadline = The time after which all must hold that must hold eventually. Four times the
        stabilisation time is added. A check measures the program and chooses it.
    .steps_max = The most steps of a run, in millions. By default 50.
    .properties = Functions invariant_NAME and eventually_NAME in Python. They count in place of
        those of the program, and its first line is ignored.
    .assignment = The assignment that the page shows beside the program. It does not change the run.
    .end = When the run ends: when all honest nodes have decided, when nothing is left to do, or
        when all honest nodes hold the same me.value after a round.
    .program-messengers = Whether messengers carry the messages. They need more time to reach
        distant nodes. A node with one messenger waits for its return before it sends again.
    .program-timeout = At this tick the run ends at the latest. A property that must hold eventually
        and does not hold yet stays open.
    .program-f = How many faulty nodes the program should tolerate. The program reads it as me.f.

core-units =
    .generals = generals
    .peers = nodes
    .clients = clients
    .faulty = faulty
    .per_mille = per mille
    .per_million = per million
    .rounds = rounds
    .values = values
    .connections = connections
    .neighbours = neighbours
    .ticks = ticks
    .messages = messages
    .hops = hops
    .draws = attempts
    .payments = payments
    .coins = coins
    .blocks = blocks
    .mebibits_per_second = mebibits per second
    .nodes = nodes
    .bytes = bytes
    .thousandths = thousandths
    .heights = heights
    .interventions = interventions

core-measures =
    .heard_attack = How many messages with attack arrived, at all generals together.
    .heard_retreat = How many messages with retreat arrived, at all generals together.
    .lost_rounds = After all honest nodes had the same value: in how many later rounds they did not.
    .stuck_period = If the nodes never agree: after how many rounds the same values return. 1 means
        that no value changes any more.
    .stuck_since = The round after which these values came up first. 0 means that they are the
        values at the start.
    .wrong_stops = How many honest nodes stopped with another value than most honest nodes had in
        the end.
    .tosses = How many coins honest nodes tossed.
    .received = How many messages honest nodes received.
    .bytes = How many bytes these messages had.
    .payments = How many payments clients made.
    .overdraft = How much money a client spent that it did not have, at most.
    .true_pm = How much of all payments the honest nodes have in the version that the client
        recorded.
    .false_pm = How much of all payments the honest nodes have in another version.
    .none_pm = How much of all payments the honest nodes do not have.
    .coverage_pm = Of the payments made at least two seconds before the end: how much the honest
        nodes have.
    .full_pm = How many of these payments every honest node has.
    .unanimous_pm = For how many of these payments all nodes that have it have the same version.
    .holders_true_pm = Of the honest nodes that have such a payment: how many have the version that
        the client recorded.
    .tampered_pm = Of the honest nodes that have such a payment: how many have a forged version.
    .seen_pm = How many copies of a payment a node receives, on average.
    .delay = How long a payment needs to reach a node, on average.
    .delay_p95 = In 95 of 100 cases a payment needs at most this long to reach a node.
    .contested = For how many payments not all honest nodes had the same version when spreading
        ended.
    .then_messages = How many messages were needed to decide about these payments.
    .blocks = How many blocks were mined.
    .height = How many blocks the longest chain has.
    .forks = At how many heights there are two or more blocks, the last height excluded.
    .stale = How many blocks are not part of the longest chain, the last height excluded.
    .heads = In how many different blocks the chains of the honest nodes end.
    .faulty_blocks = How many blocks of the longest chain faulty nodes mined.
    .contradictions = How many payments are in the longest chain in more than one version.
    .shipped = For how many payments the merchant delivered the goods.
    .shipped_lost = How many of these payments are not in the merchant's chain in the end.
    .decided_about = How many payments the nodes had to decide about.
    .settled = For how many of these payments all honest nodes decided the same version.
    .settled_valid = For how many of these payments an honest node had that version before.
    .missed_interventions = How many interventions changed nothing.
    .last_heard = How long a payment needs to reach the last honest node. Only payments that reach
        all of them count, and of these the slowest one.

# Only the command says these.
core-sweep =
    .shares = Verdicts: the share of the runs in which the property is not vacuous, and in brackets
        the range of the true share with 95 % confidence.
    .spreads = Numbers: the average, and in brackets the number that 90 % of the runs do not exceed.
    .more = --measures chooses other columns. --format csv prints all.
    .judged = of { $count }
    .unknown_measure = --measures: “{ $got }” is unknown. Allowed are rounds, messages, the measures
        that “bivouac describe” lists, and these verdicts: { $shares }.
    .measures_of_runs = --measures chooses columns of cells. A table of runs has all columns.
    .table_of_runs = A table for people has a row for each cell. For runs choose csv or json.
    .shard_of_cells = A shard has a row for each run. Leave out --each cell.

# The result of a check, and its fault model.
core-check =
    .not_found = No violation was found. Runs: { $runs }. That is no proof.
    .violated = Violated: { $property }. Runs: { $runs }.
    .property_error = The property “{ $property }” has an error. Runs: { $runs }.
    .model = Model: up to { $t } of { $n } nodes may { $faults ->
            [crash] crash
            [restart] crash and restart
           *[byzantine] be Byzantine
        }, timing is { $timing ->
            [sync] synchronous
           *[async] asynchronous
        }, and channels are { $channels ->
            [lossy] lossy
           *[reliable] reliable
        }.
    .trusted = Nodes that are never faulty: { $trusted }.
    .inputs = The inputs of all runs are { $inputs }.
    .problem = Problem: { $problem }. Signatures: { $signatures }.
    .properties = Properties: { $properties }.
    .deadline = Deadline: { $deadline } ms plus four times the stabilisation time. A run goes on for
        { $grace } ms after termination.
    .rounds = A run has at most { $rounds } rounds.
    .chance = The algorithm uses chance, so the deadline is only a bound: it might terminate later.

# The result of an exhaustive search.
core-exhaustive =
    .holds = { $is_safety_only ->
            [true] Safety holds
           *[false] Holds
        } in every run within the bounds below.
    .not_found = No violation was found, but not every run was tried. That is no proof.
    .violated = Violated: { $property }.
    .property_error = The property “{ $property }” has an error.
    .states = States of the system: { $states }. States of single nodes: { $node_states }.
    .variable = The variable with the most values is me.{ $variable }.
    .properties = Judged: { $properties }.
    .unjudged_lossy = Termination was not judged, because channels may lose every message.
    .unjudged_cut = Termination was not judged, because a bound has ended some runs.
    .unjudged_endless = Termination was not judged, because nodes might answer each other for ever.
    .covered = Tried: all faults of the model, all orders of delivery and all coins.
    .values = Inputs: all combinations of { $values }.
    .rounds = Bound: a run in which a node is not done is followed for { $rounds } rounds.
    .timers = Bound on the timers that fire in a run, at all nodes together: { $timers }.
    .lies = Bound: Byzantine nodes send only these messages, to any neighbour at any time: { $lies }.
    .no_lies = Bound: Byzantine nodes send nothing, because honest nodes never do.
    .stamps = Each may claim the current round or one of { $lie_rounds }, and one of the phases
        { $lie_phases }.
    .repeats = Bound on the lies from one node to another in a round, and on how often a message
        arrives: { $repeats }.
    .assumed = A node receives its own messages before any others. Limits on the time and the steps of
        a whole run were not judged.
    .unused_lines = Lines that no handler ever ran: { $unused_lines }.

# Why an exhaustive search has not tried every run.
core-unfinished =
    .built_in = The exhaustive search applies only to programs.
    .uses = The exhaustive search does not apply to { $name }.
    .sync_timers = The exhaustive search applies to timers only if timing is asynchronous.
    .too_large = There are too many nodes or inputs for the exhaustive search.
    .too_many_lies = Byzantine nodes could send more than { $most } different messages.
    .grows = Each repeated message leads to a new state, so the exhaustive search cannot finish.
    .memory = The exhaustive search has used up its { $megabytes } MB.
    .unconfirmed = The exhaustive search found an order of events that violates a property, but could
        not repeat it in the simulation. The delays of messages may rule it out.

# The result of a case of an assignment.
core-grade =
    .passed = Passed. Runs: { $runs }.
    .violated = Violated: { $property }.
    .property_error = The property “{ $property }” has an error. The property or the program may
        have caused it, so the lecturer should look at this case.
    .too_slow = The program has used up the { $budget } million steps of this case. Runs: { $runs }.
    .refused = The program could not be checked.

# The titles of the built-in properties. One in Python has the name of its function.
core-property =
    .agreement = agreement
    .validity = validity
    .termination = termination
    .log_agreement = log agreement
    .convergence = convergence
    .delivery = delivery
    .same_chain = same chain
    .finality = finality
    .no_double_spend = no double spend
    .error = absence of errors

# The steps of a counterexample.
core-story =
    .input = Node { $node } starts with { $value }.
    .inputs = The nodes start with { $value }.
    .no_faults = No fault is needed.
    .byzantine = Node { $node } is Byzantine.
    .strategy = Node { $node } is Byzantine, with the strategy { $value }.
    .crash = At { $ms } ms, node { $node } crashes.
    .crash_before = At { $ms } ms, node { $node } crashes just before it sends to node { $peer }.
    .crash_within = At { $ms } ms, node { $node } crashes while it sends. Its message to node
        { $peer } and its later ones are not sent, except to: { $value }.
    .restart = At { $ms } ms, node { $node } restarts.
    .fire = At { $ms } ms, the timer { $value } of node { $node } fires early.
    .inject = At { $ms } ms, node { $node } sends an extra { $message } to node { $peer }.
    .alter = At { $ms } ms, node { $node } lies to node { $peer }: it sends { $message }.
    .duplicate = At { $ms } ms, { $message } from node { $node } to node { $peer } is duplicated.
    .delay = At { $ms } ms, { $message } from node { $node } to node { $peer } is delayed by
        { $late } ms.
    .drop = At { $ms } ms, { $message } from node { $node } to node { $peer } is lost.
    .withhold = At { $ms } ms, node { $node } withholds { $message } from node { $peer }.
    .receive = At { $ms } ms, node { $node } receives { $message } from node { $peer }.
    .request = At { $ms } ms, a client requests { $value } at node { $node }.
    .decide = At { $ms } ms, node { $node } decides { $value }.
    .decide_on = At { $ms } ms, node { $node } receives { $message } from node { $peer } and decides
        { $value }.

# How a property is violated. For one that must hold eventually, one of core-end follows.
core-violation =
    .disagreement = Node { $first } has decided { $one }, and node { $last } has decided { $other }.
    .not_order = Node { $first } has decided { $one }, but node 0 is correct and has ordered
        { $other }.
    .not_unanimous = Node { $first } has decided { $one }, but all honest nodes have started with
        { $other }.
    .not_a_value = Node { $first } has decided { $one }, which is not one of me.values.
    .commit = Node { $first } has decided { $one }, which commits, but node { $last } has started
        with { $other }.
    .abort = Node { $first } has decided { $one }, but all nodes have started with { $other }, and
        nothing has failed.
    .not_largest = Node { $first } has decided { $one }. The leader must be an input, and no less
        than { $other }.
    .not_most_common = The correct nodes hold { $one }, but { $other } was more common among them at
        the start.
    .not_held = Node { $first } has decided the version { $one }, which no correct node had received.
    .undecided = Correct nodes that have not decided: { $nodes }.
    .different = Node { $first } holds { $one }, and node { $last } holds { $other }.
    .missing = Correct nodes that lack a payment: { $nodes }.
    .fork = The chains of nodes { $first } and { $last } differ in a confirmed block.
    .reversed = Node { $first } has replaced a confirmed block.
    .both_versions = The chain of node { $first } has both versions of a payment.
    .merchant = The merchant has shipped the goods, but its chain has the other version of the
        payment.
    .unrequested = At { $ms } ms, node { $first } commits { $one }, which no client has requested.
    .logs_differ = At { $ms } ms, node { $last } commits { $other } at the index where node
        { $first } committed { $one }.
    .removed = At { $ms } ms, node { $first } removes the committed entry { $one } from its log.
    .uncommitted = Correct nodes that have not committed all commands: { $nodes }.
    .false = At { $ms } ms, “{ $name }” does not hold. { $error }
    .error = At { $ms } ms, the program fails in node { $first }. { $error }
    .property_error = At { $ms } ms, the property “{ $name }” has an error. { $error }
    .state = Node { $node } then has { $fields }.

# By when a property should have held. $period and $rounds are numbers, not texts.
core-end =
    .rest = The run ends at { $ms } ms, because nothing is left to do.
    .cycle = { $period ->
            [1] No value changes any more.
           *[other] The values repeat every { $period } rounds.
        }
    .rounds = Not within { $rounds ->
            [1] 1 round
           *[other] { $rounds } rounds
        }.{ $chance ->
            [true] {" "}The run uses chance, so that is only a bound.
           *[false] {""}
        }
    .deadline = The run ends at its deadline, at { $ms } ms.{ $chance ->
            [true] {" "}It uses chance, so that is only a bound.
           *[false] {""}
        }
    .stop = The algorithm stops at { $ms } ms.
