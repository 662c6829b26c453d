## The tab Many runs. Each family has the names of its own settings, measures and formulas.

runs-choose =
    .show = Show
    .against = against
    .and = and
runs-status =
    .running = Running …
    .stopped = Stopped.
    .failed = The runs failed. { $failure }
runs-stop = Stop
runs-again = Start again
runs-adjusted =
    { $setting }: adjusted to the number of { $family ->
        [generals] traitors
       *[other] faulty nodes
    }.
runs-left-out = These runs leave out: { $settings }.
runs-schedule = Each run repeats the faults and moves that were set by hand.
runs-settings = Settings of these runs: { $settings }.
    .fault-free = Runs without faulty nodes use these settings instead: { $settings }.
runs-stage = The current scenario is measured separately
runs-strategy = { $who } in these runs: { $does }. If they do something else, the results can be worse.
runs-placement =
    .random = Each run places them at random.
    .last = They have the highest numbers.
runs-chart = Results. Choose one to see its runs.
runs-logarithmic = { $label } (logarithmic scale)
runs-legend =
    .held = ✓ held in all runs. Otherwise: in how many it held.
    .unproven = ? held in these runs, but the correctness proof does not cover these settings
    .interval = The lines show the 95 % confidence interval.
    .partial = ○ The average leaves out runs without a result.
    .endless = ∞ no run ends
    .vacuous = – nothing to judge
    .error = ! a run has an error
    .bound = the bound: { $bound }
    .open =
        { $isOmitted ->
            [true] A grey bar shows the share of unfinished runs. The points leave them out.
           *[false] A pale bar shows the runs that were cut off while the result was open.
        }
    .at-least =
        { $isOmitted ->
            [true] * leaves out unfinished runs
           *[false] ≥ some runs were cut off while the result was open
        }
runs-beyond = Beyond the bound: { $bound }
runs-setting-n = nodes
runs-setting-t = faulty nodes
runs-setting-loss = lost messages
runs-setting-delay = network delay
runs-fact-all = all properties
    .is-held = all properties hold
    .is-violated = a property is violated
    .is-open = a property is still open
runs-fact-rounds = rounds
    .is-open = no end
runs-fact-messages = messages

## The runs of a cell, or of a question of a lesson.

runs-heading = { $count } runs
    .squares = { $count } runs. Choose one to watch it.
    .bars = { $count } runs. Choose a bar to watch one.
    .same = { $count } runs, all with the same result.
    .shown = The picture shows one of these { $count } runs. Choose another to watch it.
runs-watch = Watch one
runs-axis = runs
runs-square = Run { $run }: { $result }
runs-bar =
    { $result }, in { $count } { $count ->
        [one] run
       *[other] runs
    }
runs-result = { $fact }: { $value }
runs-value =
    .held = the property “{ $fact }” holds
    .violated = the property “{ $fact }” is violated
    .open = the property “{ $fact }” is still open
    .vacuous = nothing to judge
    .error = the run has an error
runs-count = { $count } of { $all } runs
    .open =
        { $result }; { $isOmitted ->
            [true] unfinished and not counted
           *[false] still open
        }: { $count }
runs-interval = 95 % confidence interval: { $low } to { $high }
runs-statistic =
    .mean = { $fact }, on average
    .some = { $fact }, on average in the { $count } runs with a result
    .greatest = { $fact }, at most
runs-none =
    .pending = Not computed yet.
    .impossible = This scenario is not possible, or too large
    .error = have an error in the program or in a property
runs-formula = by the formula
