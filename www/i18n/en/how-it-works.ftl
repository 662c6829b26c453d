### How each built-in algorithm works. A word in brackets links to the glossary: [general:text]
### shows the text and opens term-general.

algorithm-page = How it works
    .guarantees = What it guarantees
    .aims = What it should guarantee
    .assumptions = What it needs
    .here = In this run
    .steps = Steps
    .now = This step is happening now
    .sources = Sources
    .questions = Questions
    .glossary = Open the glossary

about-program = { core-algorithms.program }
    .summary = Every node runs the program that you write. The messages, the faulty nodes and the
        network are those of the other algorithms.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The honest nodes decide a value that is allowed. The verdict
        below the animation explains the rule of this run.
    .guarantee-3 = [termination:Termination]: Every correct node decides.
    .guarantee-4 = This page judges whether a run keeps these promises. It cannot prove that every
        run does.
    .assumption-1 = A faulty node runs the program, too. But it can send another value than the
        program says, or nothing.
    .assumption-2 = Nobody can change a signed value without being noticed.
    .step-tell = A node sends a message: send or broadcast.
    .step-choose = A node holds another value, or tosses a coin: me.value and toss.
    .step-stop = A node decides: decide.
