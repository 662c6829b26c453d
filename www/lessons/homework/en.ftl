## The section of "Share"

homework-about = The SCORM package contains everything needed to run this lesson. Moodle hosts it and records who has completed it.
homework-save = Save the package
homework-guide = How to set it up in Moodle
homework-saved = Saved as { $file } ({ $size } MiB).
homework-needs-site = This copy of Bivouac cannot create a package. Start Bivouac with the command
    “bivouac open”, or open the lesson on a website that hosts all of its files, including
    embed.html.

## The status line above the lesson. It says which steps are missing, and then what has happened to the progress.

homework-status =
    .absent = No course platform was found, so nothing is recorded.
    .review = This is a preview or a review, so nothing is recorded.
    .sending = Sending your result …
    .sent = Your result has been sent to the course platform.
    .changed = The lesson has changed, so you are starting again.
    .unsent = Your progress may not have reached the course platform yet. This page keeps trying to send it.
    .copy = If you have to leave before this warning disappears, open the activity again later in the same browser.
    .expired = Your latest progress has not been sent, probably because your login has expired. Log in to the course platform, and open this activity again in the same browser.
    .doubtful = Your result may not have reached the course platform. To resend it, exit this activity and open it again in the same browser.
    .missing = Remaining steps:
    .complete = You have completed all the tasks.
    .recorded = According to the course platform, you have completed this activity.
