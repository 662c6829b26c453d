## The map.

map-title = Which settings are safe?
map-intro = For each cell the page runs this scenario many times, with different seeds.
map-show = Show
map-measures = Average of
map-measure =
    .rounds = rounds
    .messages = messages
    .heard_attack = messages “attack”
    .heard_retreat = messages “retreat”
    .lost_rounds = rounds in which agreement was lost
    .stuck_period = rounds until the values repeat
    .stuck_since = first round that repeats
    .wrong_stops = nodes that stopped too early
    .tosses = coins tossed
    .received = messages received
    .bytes = bytes
    .payments = payments
    .overdraft = overdraft
    .true_pm = true versions, per mille
    .false_pm = false versions, per mille
    .none_pm = no version, per mille
    .coverage_pm = payments received, per mille
    .full_pm = received by all nodes, per mille
    .unanimous_pm = same version at all nodes, per mille
    .holders_true_pm = nodes with the true version, per mille
    .tampered_pm = forged versions, per mille
    .seen_pm = seen, per mille
    .duration_ms = duration in ms
    .delay_ms = delay in ms
    .delay_p95_ms = delay of 95 %, in ms
    .last_heard_ms = delay of the last node, in ms
    .contested = payments without agreement
    .blocks = blocks
    .height = length of the chain
    .forks = forks
    .stale = stale blocks
    .heads = different chains
    .faulty_blocks = blocks of faulty nodes
    .shipped = goods delivered
    .shipped_lost = goods delivered without payment
    .settled = payments with agreement
    .missed_entries = changes without effect
map-across = Columns
map-down = Rows
map-values = Values
map-values-of = Values of { $setting }
map-seeds = Runs per cell
map-setting =
    .n = n, number of participants
    .t = t, number of faulty ones
    .m = m, the depth of OM
    .f = f, faulty nodes to tolerate
map-axis =
    .n = n generals
    .t = t traitors
    .m = depth m
map-axis-of-peers =
    .n = n nodes
    .t = t faulty
    .f = f to tolerate
map-settings = Settings of the map
map-draw = Draw the map
map-again = Draw again
map-stop = Stop
map-wide = Use the whole page
map-narrow = Show the animation
map-done =
    { $all } { $all ->
        [one] cell
       *[other] cells
    }.
map-fault = With { $cell } the program or a property has an error.
map-slow = These runs take some time. Press the button to start.
map-no-values = Write values such as 4..16 or 4, 7, 10. At most 40 different values are possible.
map-same-keys = Choose two different settings.
map-no-seeds = Choose 1 to { $most } runs per cell.
map-grid =
    Map with rows for { $down } and columns for { $across }. The arrow keys select a cell, Enter
    opens its run.
map-legend =
    .error = a run has an error
    .pending = not computed yet
map-bound =
    .n-3m-1 = the bound n = 3m + 1
    .n-5f-1 = the bound n = 5f + 1
    .n-3f-1 = the bound n = 3f + 1
    .n-2f-1 = the bound n = 2f + 1
    .same_to_all = faulty nodes say the same to all
    .honest_power-faulty_power = honest nodes have more power
map-opens = Show this run
map-worst = Show a run that fails
map-usual = Show a run that works
map-opens-mean = Show an average run
map-bars = Histogram of
map-bar =
    { $what }: { $isRange ->
        [true] { $from } to { $to }
       *[false] { $from }
    }, in { $count } { $count ->
        [one] run
       *[other] runs
    }. Click to show the first one.
map-thousands = { $value }k
map-millions = { $value }M
map-cell =
    .pending = Not computed yet.
    .none = This scenario is not possible or too large.
    .error = The program or a property has an error in { map-of-runs }.
    .vacuous = There is nothing to judge: too few are loyal, or no run got so far.
    .share = { $what }: in { map-of-runs }, { $share }, { sweep-interval }.
    .mean =
        { $what }: { $mean } on average in { $runs } { $runs ->
            [one] run
           *[other] runs
        }.
map-open = Runs in which it stays open: { $open }.
map-of-runs =
    { $count } of { $all } { $all ->
        [one] run
       *[other] runs
    }
map-distribution = Average { $mean }, median { $p50 }, 90 % at most { $p90 }, largest { $max }.
map-progress =
    { $done } of { $all } { $all ->
        [one] cell
       *[other] cells
    }.

## The sweep.

sweep-open-run = Show a run with: { $name }
sweep-intro =
    Run this scenario many times with other numbers. Each case has a number of participants and a
    number of faulty ones. Each run has another seed.
sweep-cases = Cases: participants, faulty; next case
sweep-runs = Runs per case
sweep-run = Start
sweep-stop = Stop
sweep-no-cases = Write cases such as 9,3; 4,2. At most { $most } are possible.
sweep-no-runs = Choose 1 to { $most } runs per case.
sweep-left =
    { $left } { $left ->
        [one] case
       *[other] cases
    } left.
sweep-failed = The runs failed. { $message }
sweep-stopped = Stopped.
sweep-caption = Results
sweep-columns =
    .case = Case
    .runs = Runs
    .heard = Heard A / R
    .rounds = Rounds: average, p90, max
sweep-errors = Errors
sweep-refused = not possible
sweep-judged =
    of { $of } { $of ->
        [one] run
       *[other] runs
    }
sweep-open = { $open } open
sweep-note = In how many runs each property held. Runs of which it demands nothing are not counted.
sweep-others = If they do something else, the results can be worse.
sweep-interval = with 95 % confidence { $low } to { $high }
sweep-honest =
    { $count ->
        [0] nobody is honest
       *[other] only one is honest
    }
