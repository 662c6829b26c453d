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
share-copied = The link has been copied.
share-not-copied = Copy this link.
share-opens-here = It opens Bivouac at the point where you are now.
share-start = Opens at
    .fresh =
        the first step{ $hasSeed ->
            [true] , with new numbers for each student
           *[false] {""}
        }
    .here =
        step { $step }{ $hasSeed ->
            [true] , with your numbers for everyone
           *[false] {""}
        }
share-not-run = Your changes in the editor have not been run yet, so the link and the files do not
    include them.
    .run = Run
share-link = Link
share-local = This link works only on this computer. For links that others can open, publish Bivouac
    on a web server.
share-long = This link is { $count } characters long, so some email and chat apps may cut it off.
share-code = The link as a QR code
share-no-code = This link is too long for a QR code. Share the link itself instead.
share-too-long = This run or lesson does not fit into a link of at most { $max } characters.
share-as-file = You can also send the run as a file, which opens when it is dropped onto the page.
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
exam-obstacle = This figure is not suitable for an exam question. You can use the execution graph or
    the tree of reports for OM(m), the execution graph for SM(m), the “Votes” table of a majority
    vote, or the block tree.
    .faults = This would not be a fair question, because the result depends on faults, delays or
        limits that the figure does not show.
    .size = This would not be a fair question, because the figure would merge or omit details that
        are needed to solve it. Choose another figure or a smaller run.
    .empty = This figure would leave nothing for students to work out. Choose another run or a later
        moment.
export-no-figure = This run has no figure called “{ $view }”. The available figures are
    { $allowed }.
export-writing = Saving…
export-done = Saved as { $file }.
export-abridged = Saved as { $file }. This run is so large that the table omits messages or their
    fields. The command “bivouac run --format csv” writes them for up to a million messages.
export-failed = The file could not be created.
export-no-png = This browser does not allow drawings to be saved as PNG. Choose SVG instead.

embed-preview = Preview
embed-guide = More about embedding
embed-code = Copy this code into your page
embed-controls = Controls
    .full = all
    .basic = timeline
    .none = none
embed-view = View
embed-opens = Opens at
    .end = the end
    .start = the start
embed-caption = Caption
embed-kind = Frame
    .site = loads fast
    .strict = strict, one file
embed-autoplay = Autoplay
    .off = no
    .on = yes

## What a frame says about its parameters.

frame-step-list = step numbers separated by commas, such as 1,2,4
frame-bad-value = { $key } cannot be “{ $got }”. It accepts { $allowed }. { notice-ignored }
