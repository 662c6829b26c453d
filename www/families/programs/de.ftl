
## Many runs.

runs-question-programs = Wie viele Knoten halten wie viele fehlerhafte aus?

programs-view-diagram = Logs

## The table of logs.

logs = Die Logs der Knoten
    .index = Index
    .key = Ein gefüllter Eintrag ist festgeschrieben.
