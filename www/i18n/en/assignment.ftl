# Assignments, in the Code tab. The result of a case is in core.ftl.

assignment-list = Assignments
    .intro = Write an algorithm in Python, and see which cases it passes.
assignment-link = Copy link for students
    .copied = The link is copied. It opens the assignment without your code.
    .refused = Copy this link. It opens the assignment without your code: { $link }
assignment-restart = Open starting code
assignment-cases = Cases
assignment-running = Checking the cases.
assignment-points = Points: { $points } of { $max }.
assignment-wrong = The assignment has a mistake in line { $line }. { $error }
assignment-task-wrong = The Markdown of this task has mistakes, so it is shown as plain text. Lines
    count from the start of the task.
assignment-damaged = This link to an assignment is incomplete or damaged. Ask for it again. These
    assignments come with Bivouac: { $names }.
