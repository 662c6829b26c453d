### A sentence for each code of the core. Its variables are the fields that come with the code.
### The command reads the English file, too.

# What is wrong with a scenario. $allowed is one of core-allowed.
core-errors =
    .missing = { $key }: a value is missing. Allowed: { $allowed }.
    .unknown = { $key }: “{ $got }” is unknown. Known: { $allowed }.
    .not_allowed = { $key }: “{ $got }” is not allowed. Allowed: { $allowed }.
    .unreadable = { $key }: “{ $got }” cannot be read. Allowed: { $allowed }.
    .too_long = { $key }: { $got } bytes are too long. Allowed: { $allowed }.
    .older = { $key }: this scenario is in an old format (v=1) that Bivouac can no longer open.
        Please set up the run again.
    .newer = { $key }: “{ $got }” needs a newer version of Bivouac. This version knows:
        { $allowed }.
    .damaged = { $key }: this link is damaged. Copy the whole link again. Allowed: { $allowed }.
    .too_many_messages = This run needs room for { $got } messages. Allowed: { $allowed }.
    .probably_too_many_messages = This run would usually send about { $got } messages. Allowed:
        { $allowed }.
    .program_error = { $key ->
            [properties] Properties
           *[py] Program
        }, { $allowed }.

# Warnings about a scenario that can run.
core-notices =
    .UNKNOWN = { $key }: this key is unknown.
    .MISSPELT = { $key }: this key is unknown. The most similar key is { $nearest }.
    .DECIMAL_COMMA = { $key }: “{ $got }” is read as a list of two numbers. If you meant a decimal
        number, write { $meant }.{ $key ->
            [shares] {" "}Each value needs a number of its own, as in 0.7,0.3.
           *[power] {""}
        }
    .E_CUT = This link was cut off or changed: its checksum is wrong.
    .REPAIRED = This link was repaired: another program had added or changed characters in it.
    .GROUPS = { $key }: the honest nodes form { $groups } groups with no connection between them, so
        they may not agree.{ $key ->
            [edges] {""}
           *[graph] {" "}Choose another graph or another graph_seed.
        }
    .UNUSED = { $key }: this setting changes nothing here. It needs one of these: { $needs }.
    .OVERRIDDEN = { $key }: this setting changes nothing with this value of { $by }.
    .INEFFECTIVE = { $key }: this setting changes nothing here, because { $reason ->
        [one_round] all correct nodes count the same votes, and agree in round 1.
        [one_vote] a node counts only one vote.
        [no_forgery] nobody forges a payment. A faulty node with strategy=tamper does that only when
            it relays a payment to several nodes at once, as with gossip=push or gossip=flood.
        [warm_up] the last round ends before nodes of this network begin to go offline.
        [no_relay] no node relays a payment.
       *[no_payment] no payment is made.
    }
    .NO_PAYMENT = No payment is made, so the nodes have nothing to spread. Check client and payments.
    .ATTACK_OBSTACLE = { $obstacle ->
        [no_power] The attacker has no mining power, so its attack cannot work. Check power and
            leader.
        [no_honest_power] No honest miner has mining power, so the payment is never confirmed and
            the attacker cannot spend it twice. Check power, t and faulty.
        [merchant] The only attacker is the merchant, so there is nobody to cheat. Corrupt another
            miner.
       *[late_fork] The attacker is corrupted only after the last payment, and its secret chain
            begins at the newest block that it has then. Whatever its power, it cannot replace a
            payment that is already in its chain. Use t or faulty to let it attack from the start.
    }

# The sentences of the notice about an edge list, and its errors.
core-edge-list =
    .size = The network has { $n } nodes and { $edges ->
        [one] one undirected edge.
       *[other] { $edges } undirected edges.
    }
    .named = The nodes were renumbered from 0, and keep their labels as names.
    .unnamed = The nodes were renumbered from 0. Their labels do not fit as names.
    .shortened = Labels shortened to fit: { $shortened }.
    .parts = Disconnected parts: { $parts }.
    .loops = Loops dropped: { $loops }.
    .repeats = Repeated or reversed edges dropped: { $repeats }.
    .header = The line “{ $header }” was skipped as a header.
    .first_columns = The first two columns were read as the edges.
    .first_edge = The first edge joins “{ $source }” and “{ $target }”.
    .comments = Lines skipped as comments: { $comments }.
    .columns = Lines whose further columns were dropped: { $columns }.
    .zeros = Lines with a 0 in a further column: { $zeros }. They count as edges, so delete them if 0
        means “no edge”.
    .no_edges = There are no edges between different nodes.
    .not_text = Line { $line } is not text in UTF-8. Save the file in that encoding, or unpack it
        if it is compressed.
    .no_pair = Line { $line } is “{ $got }”. Delete it if it is no edge. Allowed: lines like a,b, all
        with the same separator: spaces, a tab, a comma, a semicolon or |.
    .missing_value = Line { $line } is “{ $got }”, which seems to lack a node. Delete the line, or put
        its labels in double quotes if both are nodes.
    .uneven = Line { $line } is “{ $got }”. Its columns do not match those of the other lines.
        Allowed: one edge in each line, such as a,b, or a header that names every column. A label that
        contains the separator needs double quotes.
    .open_quote = Line { $line } is “{ $got }”. A field that begins with a double quote must end with
        one.
    .unclear_header = Line { $line } is “{ $got }”, which could be a header or an edge. If it is a
        header, delete it. Otherwise, add a first line that names the columns source and target.
    .unclear_columns = Line { $line } is “{ $got }”. It is unclear which columns have the nodes.
        Allowed: lines like a,b, or a header that names every column, two of them source and target.
    .unclear_comment = Line { $line } is “{ $got }”, which could be a comment or an edge. If it is a
        comment, delete it. Otherwise, put its first label in double quotes.
    .unclear_separator = Line { $line } is “{ $got }”, which has several possible separators. Put its
        labels in double quotes.
    .matrix = Line { $line } is “{ $got }”, which seems to begin a matrix. Allowed: one edge in each
        line. If these are edges, name their columns source and target in the first line.
    .bipartite = Line { $line } is “{ $got }”, so the same number means different nodes in the two
        columns. Give each node a label of its own, and delete this line.
    .other_format = Line { $line } belongs to the format { $format }. Allowed: one edge in each line, as
        write_edgelist of networkx writes it.
    .too_many_lines = The file has too many lines. Allowed: at most { $max }.
    .too_many_bytes = The file is too large. Allowed: at most { $max } bytes.
    .too_many_nodes = There are too many nodes. Allowed: at most { $max }.
    .too_many_edges = { $edges } edges do not fit into a scenario. Allowed: at most { $max } bytes.

# Why an entry of the schedule had no effect.
core-missed =
    .unreached = { $text } changed nothing, because the run ends before.
    .no_message = { $text } changed nothing, because no such message is sent.
    .no_field = { $text } changed nothing, because this message has no such field that can be
        altered.
    .not_injectable = { $text } changed nothing, because this algorithm has no such message that can
        be injected.
    .no_timer = { $text } changed nothing, because the node has no such timer at this moment.
    .no_requests = { $text } changed nothing, because the node takes no requests.
    .no_miner = { $text } changed nothing, because the node is no miner.
    .no_secret = { $text } changed nothing, because the miner had no secret chain of a double spend
        or of selfish mining.
    .pool_crashed = { $text } changed nothing, because the miner of the node’s pool had crashed.
    .running = { $text } changed nothing, because the node had not crashed.
    .no_value = { $text } changed nothing, because this message carries no value.
    .already = { $text } changed nothing, because it was so already.
    .crashed = { $text } changed nothing, because the node had crashed before.

# What a value may be, and mistakes in programs.
core-allowed =
    .int = a whole number from { $min } to { $max }
    .int_up_to = a whole number from { $min } to { $max }, which is { $formula }
    .signed_depth = a whole number from 0 to { $max }. Unless you set m, it follows the number of traitors
    .time = a time from { $min } to { $max } in steps of 1us, with the unit us, ms, s or min
    .share = a share from 0 to { $max } in steps of { $step }, such as 0.05 or 5%
    .count = a whole number from 0 to { $max }, a share such as 0.2 or 20% in steps of 0.000001,
        or random
    .even_up_to = an even number from 0 to { $max }
    .choice = { $values }
    .one_of = { $values }
    .nearest = { $values }; the most similar is { $nearest }
    .ids = ids separated by commas, each only once, such as 5,6
    .ids_or_random = ids separated by commas, each only once, such as 5,6; or random, together
        with t
    .ids_up_to = ids from 0 to { $max }
    .two_ids = two different ids from 0 to { $max }
    .not_all_ids = ids from 0 to { $max }, but not all of them
    .paths_up_to = a path of at most { $hops } different ids up to { $max } that begins with 0,
        ends with the sender, and does not have the receiver
    .schedule = entries separated by commas, such as crash-2-at-5ms,drop-0-to-1-msg-3
    .form = entries such as { $form }; each time has a unit and is in steps of 1us, messages and
        rounds count from 1, and parentheses contain only literals of Python
    .disks = a dictionary from ids between 0 and { $max } to literals of Python
    .constants = pairs of a name and a number separated by commas, such as TIMEOUT:200. The program
        has these constants: { $names }
    .no_constants = this key only for a program with a line such as TIMEOUT = 200 at its top level
    .operation_function = clients with problem=custom only if a function operation(client, number)
        stands beside the properties
    .edges = pairs of different ids separated by commas, such as 0-1,1-2
    .times = times from 1us to 1000s in steps of 1us, separated by commas, such as 2ms,90ms,90ms,2ms
    .square = one time from each region to each, row by row: 1, 4, 9 or more times, for at most
        { $max } regions
    .weights = numbers from 0 to 1000000 with up to six decimals,
        separated by commas, such as 35,35,30 or 0.7,0.3
    .values = values from a to h separated by commas, such as a,b,a
    .literals = letters such as a,b,a, integers such as 3,7,5, a list of Python with numbers,
        strings and tuples such as [(1, 'x'), (2, 'y')], or shuffled; at most 250 different values
        of 200 characters each
    .count_or_literals = a number of letters from 2 to 8, or the values themselves, such as
        3,7,5 or a list of Python
    .one_value_each = { $count } values, one for each node
    .values_up_to = values from a to { $last }
    .numbers = numbers from 0 to { $max } separated by commas
    .one_each = { $count } entries from { $first } to { $last }, one for each node
    .points = an x and a y for each of the { $count } nodes, in a network of at most { $max } nodes
    .shares = { $count } numbers, not all of them 0
    .text = at most { $max } characters, all of them visible
    .labels = names separated by commas, each with at most { $max } characters, all of them
        visible
    .checksum = 4 characters from 0 to 9 and a to f
    .digest = 8 to 16 characters from 0 to 9 and a to f
    .pair = a key of lower-case letters, digits and _, then = and a value, such as n=4
    .first = v=2 at the start
    .once = each entry only once
    .either = either { $one } or { $other }
    .only_with = this key only together with { $needs }
    .all_links = only graph=complete, because in this algorithm each node sends to all others
    .utf8 = UTF-8 text, with each percent sign written as %25
    .entries = at most { $max } entries
    .bytes = at most { $max } bytes
    .whole_link = the whole packed part of a link
    .unpacked_keys = v and c outside z, all other keys in it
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
    .axis = n=4..16, n=4,7,10, lists in brackets as in faulty=[0,1],[5,6], or n-t=9-3,4-2 for
        keys that change together
    .program = a program of at most { $max } characters, without control characters
    .program_error = line { $line }, column { $column }: { $problem }
    .expected = SyntaxError: “{ $wanted }” belongs here, not “{ $found }”
    .needs_name = SyntaxError: a name belongs here, not “{ $found }”
    .needs_value = SyntaxError: a value belongs here, not “{ $found }”
    .unexpected = SyntaxError: “{ $found }” does not belong here
    .indentation = IndentationError: this line must begin in the same column as the lines above it
    .no_block = IndentationError: after a line that ends with “:”, the next line must be indented
    .tab = TabError: the indentation mixes tabs and spaces. Use only one of them
    .lookalike = SyntaxError: the character { $code } is { $like ->
            [space] a special space. Write an ordinary space
            [invisible] invisible. Delete it
            [quote] a curly quote. Write ' or "
           *[minus] a dash. Write the minus sign -
        }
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
           *[other] The guide “Programs” lists what you can use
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
    .too_many_steps = this call reaches the limit of { $most } steps for one call. Use fewer
        nodes, or let the call do less
    .too_much_memory = this node keeps more than { $megabytes } MB
    .too_many_attributes = an object may have at most { $most } attributes. Use a dictionary
    .identity = “is” does not compare numbers and texts. Write ==
    .changed = RuntimeError: this changed while a loop was going through it
    .assertion = AssertionError: { $form ->
            [bare] this is not true
           *[message] { $message }
        }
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
    .not_copyable = a property reads “me.{ $name }”, which cannot be copied: it is too large, or
        contains itself, a function, an iterator or a class that is not defined at the top level
    .changed_by_handler = a property cannot read “{ $name }”, because nodes have their own values of
        it. Keep it in a field of me
    .copy_identity = a property gets copies, so it cannot tell whether two values of the type
        { $found } are the same object. Compare their fields, or use a string, an Enum or a dataclass
    .not_storable = “me.{ $name }” cannot be saved: it is too large, or contains a function or
        itself
    .no_timer_handler = “wake_in” needs a function “wake(me, name)”, and the program has none
    .run_steps = the run takes more than { $millions } million steps. Perhaps the nodes never stop
        sending messages or setting timers
    .run_memory = the run needs more than { $megabytes } MB for messages, variables and output.
        Perhaps the nodes never stop sending, or there are too many nodes
    .not_a_node = { $found } is not a neighbour. Ids go from 0 to { $most }. Write
        me.send(to, value), or me.broadcast(value) to send to all
    .not_a_command = me.reply needs a command that a client has sent, but gets { $found }. Give it
        the command as request(me, command) has got it in a run with clients
    .apply_result = “apply” must return the next state and a result, but returns { $found }
    .measure_result = “{ $name }” must return a whole number from 0 or None, but returns { $found }.
        Choose a small unit, and use round
    .not_signed = the nodes { $signers } have not signed { $value }. Nobody can invent or change a
        signature
    .value_type = a node cannot hold, decide or sign { $found }. Such a value has at most { $most }
        characters, and contains no message, signature or NaN. Use a hash in place of long data
    .too_many_values = nodes can hold, decide and sign at most { $most } different values in a run.
        Keep other data in another variable than me.value
    .decided = this node has already decided “{ $before }” and cannot decide “{ $now }”
    .range = “{ $name }” needs a number from { $least } to { $most }
    .no_path = a message without “via”. The messages of this algorithm have no path
    .within_model = only faults that the model allows. A cut needs channels=lossy, and must heal

core-traceback =
    .calls = Traceback (most recent call last): { $calls }.
    .call = line { $line } in { $function }

# The built-in algorithms.
core-algorithms =
    .om = Oral messages (OM)
    .sm = Signed messages (SM)
    .majority = Majority of all nodes
    .neighbours = Majority of neighbours
    .ben-or = Ben-Or’s algorithm
    .program = Your own algorithm
    .gossip = Gossip
    .lottery = Blockchain

# What each key means. An algorithm can have its own sentence for a key, such as om-n.
core-help =
    .v = The version of this text format. It stands first.
    .c = A checksum of the other settings. It shows whether a link was cut off.
    .alg = The algorithm that decides.
    .n = How many nodes there are, the faulty ones included.
    .faulty = The ids of the faulty nodes. With random, t random nodes are faulty.
    .t = How many nodes are faulty: a number, a share such as 0.25, or random. By default they are
        the last ones.
    .values = How many values there are to choose from: a, b, c and so on.
    .inputs = The value of each node at the start, in the order of the ids. Without them, the values
        are random.
    .shares = How likely each value is at the start, beginning with a, such as 70,30. Without them,
        all are equally likely.
    .f = How many faulty nodes the algorithm is built to tolerate. Each node waits for n - f
        messages.
    .rule = How many votes a value needs to win: more than half, more than any other value, or two
        thirds.
    .tie = Which value wins a tie: that of the neighbour with the lowest id (first), the node's own, a
        random one, or the earliest letter (lowest).
    .stop = Who ends the vote: an observer who sees that all nodes agree (agreed), or each node for
        itself (decided).
    .stable = With stop=decided: how many rounds the value of a node must stay the same before it
        stops. With stop=agreed: how many rounds the run goes on after all correct nodes agree.
    .rounds = After this round the run ends, even without a decision.
    .strategy = What faulty nodes tell the others.
    .graph = Who has a connection to whom.
    .p = How likely each two nodes have a connection.
    .degree = How many neighbours each node has.
    .edges = The pairs of nodes that have a connection, such as 0-1,1-2. They replace graph.
    .graph_seed = The seed of the random connections.
    .messengers = Whether each general has one messenger, who must return first, or a new messenger
        for each message. With lockstep, all messages of a round leave together, and all rounds are
        equally long.
    .delay = How long a message needs.
    .jitter = By which share a single message can be faster or slower.
    .loss = How likely a message is lost, such as 0.05 or 5%.
    .gossip = How nodes spread news. With push they pass on every copy. With pull and ranged two nodes
        compare lists, and send what the other lacks. push_pull is push and pull. With flood they tell all
        neighbours, and with direct only the first sender does. With uniform_push, uniform_pull and
        uniform_push_pull, in each round every node tells one random node, asks it, or does both.
    .fanout = How many nodes a payment is passed on to, or how many nodes are asked at a time.
    .ttl = How many times a payment is passed on after its first hop.
    .interval = How often a node asks for what it does not have. With uniform services: how long a
        round is.
    .client = Whether a client makes payments, and whether it is honest or gives each payment two
        versions (conflicting). It has the id n.
    .payments = How many payments the client makes at most: one every 200 ms.
    .network = ideal has the same delay everywhere. p2psimpy has measured delays between Ohio,
        Ireland and Tokyo. With it, the nodes of gossip and of a blockchain also greet each other,
        ping, and need time to check payments.
    .latency = How long a message needs from each region to each region, row by row. For two
        regions: 5ms,80ms,80ms,5ms.
    .regions = The region of each node, in the order of the ids, such as 0,0,1. Without them, the
        regions are random.
    .churn = The share of the time for which a node is offline, at random moments.
    .seed = The seed of all random numbers. The same seed gives the same run.
    .disk = What me.disk is at the start: a dictionary of Python, by id. These nodes begin with
        recover.
    .schedule = The fault schedule. crash-2-at-5ms crashes node 2 after 5 ms. drop-0-to-1-msg-3
        loses the third message from node 0 to node 1.
    .at = The moment that the page shows first. Links may name it, as in at=last-decision.
    .title = The title of this scenario.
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
        (lossy). With fifo they are reliable and keep their order, also in a run.
    .signatures = Whether the program may use me.sign and messages inside messages. By default a run
        allows it, and a check does not.
    .problem = The problem that the program must solve. It says which properties a run has. By
        default it is that of the program's first line, or else consensus.
    .requests = Whether a client requests commands, and retries until they are committed.
    .clients = How many clients send commands. By default a store has 3, and problem=custom none.
    .commands = How many commands each client sends, one after the other.
    .operations = Which of get, put and append the clients of a store use.
    .retry = Whether a client repeats an unanswered command at another node. If not, the command
        stays open, and the client goes on.
    .constants = Other numbers for constants of the program, such as TIMEOUT:200. A constant is a
        line NAME = number at its top level.
    .deadline = The time after which all must hold that must hold eventually. Four times the
        stabilisation time is added. A check measures the program and chooses it.
    .steps_max = The most steps of a run, in millions. By default 50.
    .properties = Functions invariant_NAME and eventually_NAME in Python. They count in place of
        those of the program, and its first line is ignored.
    .assignment = The assignment that the page shows beside the program. It does not change the run.
    .until = At this time the run ends at the latest. A property that must hold eventually and does
        not hold yet stays open.

program-help =
    .values = How many letters there are as values, or a list of values such as 0,1
        or ['yes', 'no']. Random inputs, coins and Byzantine nodes choose among them.
    .stop = When the run ends: when all honest nodes have decided, when nothing is left to
        do, or when all honest nodes hold the same me.value after a round.
    .messengers = Whether messengers carry the messages. They need more time to reach
        distant nodes. A node with one messenger waits for its return before it sends again.
    .f = How many faulty nodes the program should tolerate. The program reads it as me.f.

core-units =
    .generals = generals
    .faulty = faulty
    .per_mille = per mille
    .rounds = rounds
    .values = values
    .value = letter
    .neighbours = neighbours
    .milliseconds = milliseconds
    .messages = messages
    .hops = hops
    .payments = payments
    .coins = coins
    .blocks = blocks
    .nodes = nodes
    .bytes = bytes
    .thousandths = thousandths
    .heights = heights
    .entries = entries

core-measures =
    .heard_attack = How many messages with attack arrived, at all generals together.
    .heard_retreat = How many messages with retreat arrived, at all generals together.
    .winner = The value that most correct nodes hold at the end. There is none if several are
        equally common, or if a vote with “sample” is unfinished.
    .winner_pm = The share of the correct nodes that hold the most common value at the end.
    .lost_rounds = After all correct nodes had the same value: in how many later rounds they did not.
    .stuck_period = If the nodes never agree: after how many rounds the same values return. 1 means
        that no value changes any more.
    .stuck_since = The round after which these values came up first. 0 means that they are the
        values at the start.
    .wrong_stops = How many correct nodes stopped with another value than most correct nodes had in
        the end.
    .tosses = How many coins correct nodes tossed.
    .received = How many messages correct nodes received.
    .bytes = How many bytes these messages had.
    .payments = How many payments clients made.
    .overdraft = How much money a client spent that it did not have, at most.
    .true_pm = How much of all payments the correct nodes have in the version that the client
        recorded.
    .false_pm = How much of all payments the correct nodes have in another version.
    .none_pm = How much of all payments the correct nodes do not have.
    .coverage_pm = Of the payments made at least two seconds before the end: how much the correct
        nodes have.
    .full_pm = How many of these payments every correct node has.
    .unanimous_pm = For how many of these payments all nodes that have it have the same version.
    .holders_true_pm = Of the correct nodes that have such a payment: how many have the version that
        the client recorded.
    .tampered_pm = Of the copies of all payments that correct nodes hold: how many are forged.
    .seen_pm = How many copies of a payment a node receives, on average.
    .duration_ms = When the last event of the run happened, rounded. A sweep of om, majority or
        neighbours has it only if --measures names it.
    .delay_ms = How long a payment needs to reach a node, on average.
    .delay_p95_ms = In 95 of 100 cases a payment needs at most this long to reach a node.
    .contested = Of how many payments correct nodes received different versions first.
    .blocks = How many blocks were mined.
    .height = How many blocks the longest chain has.
    .forks = At how many heights there are two or more blocks, the last height excluded.
    .stale = How many blocks are not part of the longest chain, the last height excluded.
    .heads = In how many different blocks the chains of the correct nodes end.
    .faulty_blocks = How many blocks of the longest chain faulty nodes mined. If a selfish miner
        is ahead in the end, its chain counts, up to the height of the public one.
    .shipped = For how many payments the merchant shipped the goods.
    .shipped_lost = How many of these payments are not in the merchant's chain in the end.
    .settled = For how many payments all correct nodes end with the same version.
    .missed_entries = How many entries of the schedule changed nothing.
    .last_heard_ms = How long a payment needs to reach the last correct node. Only payments that
        reach all of them count, and of these the slowest one.
    .settled_blocks = How many blocks were mined from a payment until all correct miners kept
        one version of it. Only payments that all have confirmed count, and of these the slowest one.

# Only the command says these.
core-sweep =
    .at_limit = at_limit: how many runs ended at each limit, and not by themselves.
    .shares = Verdicts: the share of the runs in which the property is not vacuous, and in brackets
        the range of the true share with 95 % confidence.
    .spreads = Numbers: the average, and in brackets the number that 90 % of the runs do not exceed.
    .more = --measures chooses other columns. --format csv prints all.
    .judged = of { $count }
    .unknown_measure = --measures: “{ $got }” is unknown. Allowed are rounds, messages, the measures
        that “bivouac describe” lists, and these verdicts: { $shares }.
    .measures_of_runs = --measures chooses columns of cells. A table of runs has all columns; only
        duration_ms may be named.
    .table_of_runs = A table for people has a row for each cell. For runs choose csv or json.
    .shard_of_cells = A shard has a row for each run. Leave out --each cell.

# The result of a check, and its fault model.
core-check =
    .not_found = { $judged ->
            [0] No run was judged. Runs: { $runs }. That is no proof.
           *[other] No violation was found. Runs: { $runs }. That is no proof.
        }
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
            [fifo] reliable and in order
            [lossy] lossy
           *[reliable] reliable
        }.
    .stopped = The search was stopped.
    .work = The runs take long, so the work of one check was enough only for these.
    .folded = Only some of the steps that led to the violation are told.
    .trusted = Nodes that are never faulty: { $trusted }.
    .inputs = The inputs of all runs are { $inputs }.
    .problem = Problem: { $problem }. Signatures: { $signatures }.
    .properties = Properties: { $properties }.
    .deadline = Deadline: { $deadline } ms plus four times the stabilisation time. A run goes on for
        { $grace } ms after termination.
    .rounds = A run has at most { $rounds } rounds.
    .chance = The algorithm uses chance, so the deadline is only a bound: it might terminate later.
    .no_faulty = No node was faulty in any run. To try faults, set f.
    .unjudged = Runs that were not judged: { $unjudged }. They reached a limit, or were outside
        the model.

# The result of a case of an assignment.
core-grade =
    .passed = Passed. Runs: { $runs }.{ $unjudged ->
            [0] {""}
           *[other] {" "}Not judged: { $unjudged }.
        }
    .violated = Violated: { $property }.
    .property_error = The property “{ $property }” has an error. The property or the program may
        have caused it, so the lecturer should look at this case.
    .too_slow = The program has used up the { $budget } million steps of this case. Runs: { $runs }.
    .properties_too_slow = The properties have used up their { $budget } million steps. Runs:
        { $runs }. The properties or the program may have caused it, so the lecturer should look at
        this case.
    .refused = The program could not be checked.
    .no_rounds = This case limits the number of rounds, so the program must define end_round.
    .unjudged = Most runs reached a limit before they could be judged. The program takes too
        long, or sends too much.

# The titles of the built-in properties. One in Python has the name of its function.
core-property =
    .agreement = agreement
    .validity = validity
    .termination = termination
    .linearizability = linearizability
    .log_agreement = log agreement
    .convergence = convergence
    .delivery = delivery
    .same_chain = common prefix
    .finality = finality
    .no_double_spend = no double spend
    .irrevocability = irrevocability of decisions
    .error = absence of errors

# The steps of a counterexample.
core-story =
    .input = Node { $node } starts with { $value }.
    .inputs = The nodes start with { $value }.
    .no_faults = No fault is needed.
    .byzantine = Node { $node } is Byzantine.
    .byzantines = The nodes { $value } are Byzantine.
    .strategy = The Byzantine strategy is { $value }.
    .crash = Node { $node } crashes.
    .crash_before = Node { $node } crashes just before it sends to
        { core-story.peer }.{ core-story.crash_model }
    .crash_within = Node { $node } crashes while it sends. Its remaining messages go only to:
        { $value }.{ core-story.crash_model }
    .inject = Node { $node } sends an extra { $message } to { core-story.peer }.
    .alter = Node { $node } lies to { core-story.peer }: it sends { $message }.
    .duplicate = The message { $message } from { core-story.sender } to { core-story.peer }
        is duplicated.
    .delay = The message { $message } from { core-story.sender } to { core-story.peer }
        is delayed.
    .drop = The message { $message } from { core-story.sender } to { core-story.peer }
        is lost.
    .withhold = Node { $node } withholds { $message } from { core-story.peer }.
    .start = Node { $node } starts{ core-story.ending }
    .restart = Node { $node } restarts after a crash{ core-story.ending }
    .wake = The timer { $value } of { core-story.sender } fires{ core-story.ending }
    .fire = The timer { $value } of { core-story.sender } fires early{ core-story.ending }
    .request = A client requests { $value } at node { $node }{ core-story.ending }
    .end_round = Node { $node } ends round { $value }{ core-story.ending }
    .receive = Node { $node } receives { $fault ->
            [delay] the delayed message { $message }
            [duplicate] a duplicate of { $message }
            [alter] the lie { $message }
            [inject] the lie { $message }
           *[none] { $message }
        } from { core-story.peer }{ $round ->
            [0] {""}
           *[other] {" "}in round { $round }
        }{ core-story.ending }
    .sender = { $node_kind ->
            [client] client
           *[node] node
        } { $node }
    .peer = { $peer_kind ->
            [client] client
           *[node] node
        } { $peer }
    .ending = { $ending ->
            [changes] : { $changes }.
            [line] : { $changes } (line { $lines }).
            [lines] : { $changes } (lines { $lines }).
            [ignored] , and does nothing.
           *[none] {"."}
        }
    .decide = Node { $node } decides { $value }.
    .waits = Node { $node } waits. It has last received { $message } from { core-story.peer }.
    .waits_unheard = Node { $node } waits. It has received nothing from other nodes.
    .crash_model = { $ending ->
            [model] {" "}A crash keeps no order within a handler, and properties see the variables at
                its end. What must come later belongs after a timer or an answer.
           *[none] {""}
        }
    .early = A timer of { core-story.sender } fires early.
    .partition = Links of { core-story.sender } are cut.
    .heal = All links work again.
    .many = { $count } { $fault ->
            [delay] messages are delayed
            [duplicate] messages are duplicated
            [drop] messages are lost
            [withhold] messages are withheld
            [alter] messages are lies
            [inject] extra messages are lies
            [restart] restarts follow, at these nodes
           *[early] timers fire early, at these nodes
        }: { $value }.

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
    .not_an_input = The correct nodes hold { $one }, but none of them started with it.
    .undecided = The correct nodes that have not decided: { $nodes }.
    .different = Node { $first } holds { $one }, and node { $last } holds { $other }.
    .missing = One of the payments is missing at these correct nodes: { $nodes }.
    .fork = The chains of nodes { $first } and { $last } differ in a confirmed block.
    .reversed = Node { $first } has replaced a confirmed block.
    .merchant = The merchant has shipped the goods, but its chain has the other version of the
        payment.
    .unrequested = At { $ms } ms, node { $first } commits { $one }, which no client has requested.
    .logs_differ = At { $ms } ms, node { $last } commits { $other } at the index where node
        { $first } committed { $one }.
    .removed = At { $ms } ms, node { $first } removes the committed entry { $one } from its log.
    .uncommitted = The correct nodes that have not committed all commands: { $nodes }.
    .not_linearizable = At { $ms } ms, no order of the operations explains these: { $one }.
    .unanswered = Commands without an answer: { $one }.
    .false = At { $ms } ms, “{ $name }” does not hold. { $error }
    .error = At { $ms } ms, the program fails in node { $first }. { $error }
    .property_error = At { $ms } ms, the property “{ $name }” has an error. { $error }
    .state = Node { $node } then has { $fields }.

# By when a property should have held. $period and $rounds are numbers, not texts.
core-end =
    .rest = The run ends because nothing is left to do.
    .cycle = { $period ->
            [1] No value changes any more.
           *[other] The values repeat every { $period } rounds.
        }
    .rounds = Not within { $rounds ->
            [1] 1 round
           *[other] { $rounds } rounds
        }.{ $chance ->
            [true] {" "}The run uses chance, so this is no proof for more rounds.
           *[false] {""}
        }
    .deadline = The run ends at its deadline, at { $ms } ms.{ $chance ->
            [true] {" "}It uses chance, so this is no proof for a later deadline.
           *[false] {""}
        }
    .stop = The run ends at { $ms } ms.

# The limit at which a run has ended.
core-limit =
    .rounds = The run ends at its limit of { $rounds ->
            [1] 1 round
           *[other] { $rounds } rounds
        }.
    .until = The run ends at its time limit of { $ms } ms.
    .messages = The run ends at the limit of { $max } messages.
    .changes = The run ends at the limit of { $max } changes of values.
    .churn = The run ends at the limit of how often nodes may go offline.
    .blocks = The run ends at its limit of blocks.
    .race = The run ends at its limit of blocks. The attacker still has a chain of its own.
    .draws = The run ends at the limit of how often a miner may take part in the lottery.

# After a run that has not reached its goal.
core-hint =
    .timeouts = The setting “constants” can change the program’s timeouts: { $timeouts }.
