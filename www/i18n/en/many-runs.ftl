## The tab Many runs. Each family has the names of its own settings, measures and formulas.

runs-choose =
    .show = Show
    .against = against
    .and = and
    .others = Other settings
    .other-measures = Other measures
runs-details = Values, runs and export
    .values = { $setting }: values
    .syntax = Type a list such as 1,2,5, a range such as 4..9, or a range with a step such as
        0.1..0.4:0.05 or 10ms..1s:10ms.
    .runs = Runs for each point
    .save = Save as CSV
    .copy = Copy command
    .copied = Copied:
    .not-copied = The browser did not allow copying. Select the command and copy it yourself:
runs-wrong-value = The value { $value } cannot be used. { $reason }
runs-wrong-count = Type a whole number from 1 to { $max }.
runs-status =
    .running = Running …
    .left = about { $time } left
    .stopped =
        Stopped. { $shortfall }{ $isLong ->
            [true] {" "}The rest would take about { $time }.
           *[false] {""}
        }
    .failed = The runs failed. { $failure }
runs-shortfall =
    { $count ->
        [0] No run has finished yet.
       *[other] The chart shows only { $count } of its { $all } runs.
    }
runs-stop = Stop
runs-continue = Continue
runs-unfit = “{ $name }” cannot be charted for this scenario, so the default chart is shown instead.
runs-adjusted =
    In each run, “{ $setting }” is adjusted to the number of { $family ->
        [generals] traitors
       *[other] faulty nodes
    }.
runs-left-out = These runs ignore the following settings: { $settings }.
runs-varying = { $values }, depending on the point
runs-own-graphs = Each run uses its own random graph.
runs-schedule = Every run includes the faults and moves that this scenario schedules.
runs-constants = These runs override the program with { $settings }.
runs-settings = These runs use the following settings: { $settings }.
runs-strategy = In these runs, “{ $who }” is set to “{ $does }”. Other strategies may give worse
    results.
runs-placement =
    .random = The faulty nodes are chosen at random in each run.
    .last = The faulty nodes are those with the highest numbers.
runs-title = { $quantity }, depending on { $settings }
runs-chart = Results. Choose one to see its runs.
runs-logarithmic = { $label } (logarithmic scale)
runs-legend =
    .held =
        { $hasTicks ->
            [true] ✓ held in all runs. Other cells show how often it held.
           *[false] A percentage is the share of runs without a violation.
        }
    .unproven =
        { $isProgram ->
            [true] ? held in these runs, but may still fail in others
           *[false] ? held in these runs, but the correctness proof does not cover these settings
        }
    .interval = Vertical lines show the 95 % confidence interval.
    .partial =
        { $form ->
            [cells] Runs to which the property does not apply are not counted.
            [shares] ○ The percentage excludes runs { $fact ->
                [winner] without a winner, such as ties
               *[other] to which the property does not apply
            }.
           *[means] ○ The average excludes runs without a result.
        }
    .endless = ∞ no run ended within the limit
    .vacuous = – does not apply
    .error = ! a run ended with an error
    .bound = theoretical bound: { $bound }
    .open =
        { $form ->
            [cells] ≥ some runs were stopped before the result was known
           *[other] { $fact ->
                [winner] A grey bar shows the share of unfinished runs, which are not counted in the
                    plotted results.
               *[other] A pale bar shows the runs that were stopped before the result was known.
            }
        }
runs-beyond = Outside the theoretical bound ({ $bound })
runs-setting-n = nodes
runs-setting-t = faulty nodes
runs-setting-loss = lost messages
runs-setting-delay = network delay
runs-fact-all = all properties
    .is-held = all properties hold
    .is-violated = a property is violated
    .is-open = a property is still open
    .is-vacuous = no property applies
runs-fact-duration_ms = duration of the run (ms)
runs-fact-missed_entries = scheduled faults without an effect
runs-fact-rounds = rounds
    .is-open = no end
runs-fact-messages = messages

## The runs of a cell, or of a question of a lesson.

runs-heading = { $count } runs
    .squares =
        { $count ->
            [one] One run. Choose it to watch it.
           *[other] { $count } runs. Choose one to watch it.
        }
    .bars = { $count } runs. Choose a bar to watch one of its runs.
    .same =
        { $count ->
            [one] One run.
           *[other] { $count } runs, all with the same result.
        }
    .shown =
        { $count ->
            [one] You are looking at the only run.
           *[other] You are looking at one of these { $count } runs. Choose another to watch it.
        }
runs-watch = Watch a run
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
    .vacuous = “{ $fact }” does not apply
    .error = the run ended with an error
runs-count =
    { $count } of { $all } { $all ->
        [one] run
       *[other] runs
    }
    .open =
        { $result } ({ $count } { $isOmitted ->
            [true] unfinished and not counted
           *[false] still open
        })
runs-interval = 95 % confidence interval: { $low } to { $high }
runs-statistic =
    .mean = { $fact }, on average
    .some = { $fact }, averaged over the { $count } runs with a result
    .greatest = { $fact }, at most
runs-none =
    .pending = Not computed yet.
    .impossible = This scenario is impossible or too large
    .error = an error in the program or in a property
runs-formula = according to the formula
runs-program =
    .faults = These runs do not search for the worst case, such as a crash in the middle of a
        broadcast. “Check” in the “Code” tab searches for it.
