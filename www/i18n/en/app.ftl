## The header and its menu.

header-frame-open-title = Open this run in its own window
header-frame-open = Open whole page
header-more = More
header-theme = Colours
    .auto = as the system
    .light = light
    .dark = dark
header-language = Language
header-algorithm = Algorithms
    .om = Generals
    .neighbours = Neighbours
    .lottery = Lottery
header-others = More algorithms
    .short = More
header-group =
    .replication = In real systems
    .liars = Against liars
    .crashes = Against crashes and lost messages
    .rest = Others
header-open =
    .lessons = Learn
    .ownProgram = Write your own
    .share = Share
    .glossary = Glossary
    .help = Keyboard shortcuts
    .guides = Guides
    .drafts = Your drafts

## Keyboard shortcuts.

keyboard-action =
    .next = Next event
    .previous = Previous event
    .play = Play or pause
    .forward = Play to the next entry of the Story or the next round
    .back = Back to the previous one
    .skip = Jump to the next one
    .blank = Black screen
    .fullscreen = Full screen
    .start = To the start
    .end = To the end
    .slower = Slower
    .faster = Faster
    .tab = Open a tab
    .undo = Undo a change
    .redo = Redo a change
    .share = Share
    .help = This list
    .escape = Close, or select nothing
    .settings = All settings
keyboard-key =
    .Ctrl = Ctrl
    .Shift = Shift
    .Space = Space
    .ArrowRight = →
    .ArrowLeft = ←
    .Home = Home
    .End = End
    .Escape = Esc
    .PageDown = Page Down
    .PageUp = Page Up

## Notices above the run.

notice-link-too-long = This link has more than { $max } characters. The page did not open it.
notice-ignored = The page ignores it.
notice-fallback = The page uses { $value }.
notice-edited-link = This link was edited or cut off, so it may not show the run that was shared.
notice-other-digest = This run differs from the one that was shared. Either its settings were
    edited, or it was made with another version of Bivouac.
notice-no-move = Repeat one to take it back.
notice-outdated-edit = Your last action was not applied, because the change before it removed what
    the action was about.
notice-report-copied = The report is copied.
notice-report = Error report
notice-copy-report = Copy the report
notice-stalled = The simulation has not answered for 5 seconds.
notice-stop = Stop
notice-keep-waiting = Keep waiting
notice-dismiss = Close
notice-program-failed = { $node } stopped with an error at { $time }.
notice-failure =
    .NO_CORE = This browser could not compile the simulation. Your scenario is kept.
    .NO_WASM =
        This page is not allowed to run WebAssembly. Either the browser has it switched off, or the
        host's content security policy lacks 'wasm-unsafe-eval' in script-src.
    .NO_WORKER =
        This page is not allowed to start a web worker. The host's content security policy must allow
        blob: in worker-src.
    .NO_START = The simulation did not start. Your scenario is kept.
    .SILENT =
        The simulation did not answer for 20 seconds. The page started it again. Your scenario is
        kept.
    .E_MEMORY =
        This run needs more than the 256 MB of memory that a page may use. Your scenario is kept.
        You can run it with the bivouac command.
    .CRASH = The simulation crashed. The page started it again. Your scenario is kept.
    .other = The run failed: { $detail }. Your scenario is kept.
notice-change-undone =
    With this change, the run needs more than the 256 MB of memory that a page may use. So this is
    the last run that fits.
notice-no-moment = This run has no moment called { $moment }. It has { $allowed }, or a number.

## Opening and saving files.

file-drop = Drop a scenario, a program, a lesson or an edge list anywhere on the page to open it.
file-only-one = You can only open one file at a time.
file-sandboxed =  If there is no file, open the run in its own window and try again.
file-too-long = { $name } is too large. A file may have at most { $max } bytes.
file-unreadable =
    { $name } is empty or is not text in UTF-8. The page opens scenarios (.bivouac), programs (.py),
    lessons (.md), assignments (.toml) and edge lists.
file-edges =
    .refused = This file cannot be opened as an edge list. { $reason }
    .neighbours = The previous algorithm takes no edge list, so this is a vote among neighbours.
    .removed = These settings of the old network were removed: { $keys }.
file-open = Open a file

## What the browser stores for the reader.

drafts-title = Your drafts
## Dialogs.

dialog-close = Close

## The way to the lessons

lesson-title = Lessons
