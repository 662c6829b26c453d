## The section of "Share"

homework-about = A SCORM package has this lesson and all that it needs. Moodle hosts it, and records who has completed it.
homework-save = Save the package
homework-guide = The steps in Moodle
homework-saved = Saved as { $file } ({ $size } MiB).
homework-needs-site = This copy of the page cannot make a package. Open the lesson on a published site that has the file
    embed.html, or with the command “bivouac open”.

## The line of the launch page. One of the first five is followed by one of the last two.

homework-status =
    .recorded = Your progress is recorded.
    .absent = No course platform was found, so nothing is recorded.
    .review = A preview or review is not recorded.
    .offline = Not recorded until you are online. Keep this page open.
    .refused = The course platform did not record this.
    .missing = Steps to do:
    .complete = The lesson is complete.
