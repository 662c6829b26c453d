### How each built-in algorithm works. A word in brackets links to the glossary: [general:text]
### shows the text and opens term-general.

algorithm-page = How it works
    .guarantees = What it guarantees
    .aims = What it should guarantee
    .assumptions = What it assumes
    .here = In this run
    .steps = Steps
    .sources = Sources
    .questions = Questions
    .glossary = Open the glossary

about-program = { core-algorithms.program }
    .summary = Every node runs the program that you write. Messages, faulty nodes and the network
        work in the same way as for the built-in algorithms.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: Honest nodes decide only values that the problem allows. The
        verdict below the animation explains which rule applies to this run.
    .guarantee-3 = [termination:Termination]: Every correct node decides.
    .guarantee-4 = Bivouac checks whether these properties hold in a given run. It cannot prove that
        they hold in every run.
    .assumption-1 = A faulty node also runs the program, but it may send different values from those
        that the program specifies, or nothing at all.
    .assumption-2 = Nobody can change a signed value without being noticed.
    .step-tell = A node sends a message with send or broadcast.
    .step-choose = A node changes its value by setting me.value, or tosses a coin with toss.
    .step-stop = A node makes its decision by calling decide.
