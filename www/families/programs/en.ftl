
## Many runs.

runs-question-programs = How many nodes tolerate how many faulty ones?
