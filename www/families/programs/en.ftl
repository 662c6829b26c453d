
## Many runs.

runs-question-programs = How many nodes tolerate how many faulty ones?

programs-view-diagram = Logs

## The table of logs.

logs = The logs of the nodes
    .index = Index
    .key = A filled entry is committed.
