
## Many runs.

runs-question-programs = Wie viele Knoten halten wie viele fehlerhafte aus?

programs-view-diagram = Logs
