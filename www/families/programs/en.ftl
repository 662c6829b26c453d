
## Many runs.

runs-question-programs = How many nodes tolerate how many faulty ones?

programs-view-diagram = Logs
