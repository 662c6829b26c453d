### Share: the link, the files, and the HTML for a frame.

share-part =
    .qr = QR code
    .export = Save as a file
    .embed = Embed in your own page
    .homework = Set as homework
    .digest = Digest of the run
share-digest = Runs with the same digest have the same events.
share-copy = Copy
    .done = Copied
share-copied = The link is copied. It opens this run at this moment.
share-not-copied = Copy this link. It opens this run at this moment.
share-link = Link
share-local = This link works only on this computer. To share with others, publish the page on a web
    host, or send them the run as a file.
share-long = This link has { $count } characters. Some mail and chat programs cut such links.
    You can send the scenario as a file instead.
share-code = The link as a QR code
share-no-code = This link is too long for a QR code. Use the link or the file.
share-too-long = This run is too long for a link of { $max } characters. Save it as a file. Drop the
    file onto the page to open it again.
share-title = Share this moment

export-file =
    .svg = Figure (SVG)
    .png = Figure (PNG)
    .csv = Events (CSV)
    .bivouac = Scenario
    .py = Program
export-figure = Figure
    .stage = Picture of this moment
export-without-answers = Without answers, for an exam
# The end of the name of such a file.
export-question = question
exam-obstacle = This figure cannot be a fair question. These can: the execution graph and the tree
    of reports of OM(m), the execution graph of SM(m), “Votes” of a majority vote, and the
    block tree.
    .faults = This is no fair question: the result depends on faults, delays or limits that the
        figure does not show.
    .size = This is no fair question: the figure would merge or omit what is needed to solve it.
        Choose another figure or a smaller run.
export-no-figure = This run has no figure “{ $view }”. Allowed: { $allowed }.
export-writing = Saving…
export-done = Saved as { $file }.
export-failed = The file could not be made.
export-no-png = This browser does not let a page save what it has drawn. Choose SVG instead.

embed-preview = Preview
embed-guide = More about embedding
embed-code = Copy this code into your page
embed-controls = Controls
    .full = all
    .basic = timeline
    .none = none
embed-view = View
embed-kind = Frame
    .site = loads fast
    .strict = strict, one file
embed-autoplay = Plays by itself
    .off = no
    .on = yes

## What a frame says about its parameters.

frame-step-list = step numbers separated by commas, such as 1,2,4
frame-bad-value = { $key } cannot be “{ $got }”. Allowed: { $allowed }. { notice-ignored }
