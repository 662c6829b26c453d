// What the page says to those who teach with it, in English.

export const teaching = Object.freeze({
  ownLesson: 'A lesson of your own',
  cannotOpen: 'This lesson has mistakes. Correct them, and open it again.',
  line: (/** @type {number} */ line) => `Line ${line}`,
  unknownLesson: (/** @type {string} */ name) => `There is no lesson called “${name}”.`,
  damaged: 'This link to a lesson is incomplete or damaged. Ask for it again.',
  correct: 'Correct the text',
  write: 'Write a lesson',
  editor: 'Your lesson',
  text: 'Text of the lesson',
  closeEditor: 'Close the text',
  add: 'Add:',
  saveFile: 'Save as a file',
  copyLink: 'Copy the link',
  copyFrame: 'Copy the HTML for a web page',
  copied: 'Copied.',
  notCopied: 'This browser does not let the page copy. Save a file instead.',
  tooLong: 'The text is too long for a link. Save it as a file.',
  start: (/** @type {string} */ run) => `# My lesson

One sentence that says what the lesson is about.

## First step

::run{scenario="${run}"}

Say what to look at.
`,
  parts: {
    step: {
      label: 'Step',
      text: (/** @type {string} */ run) => `## Next step

::run{scenario="${run}"}

Say what to look at.`,
    },
    question: {
      label: 'Question',
      text: () => `:::question{ask="agreement"}
Will the loyal generals do the same?

- \`held\` Yes

  Say why this is right or wrong.

- \`violated\` No

  Say why this is right or wrong.
:::`,
    },
    goal: {
      label: 'Goal',
      text: () => `:::goal{want="unbreakable" solution="n=7"}
Change the number of generals until no lie can do harm.

- \`n=3..9\` Generals

---

Say why this is enough.
:::`,
    },
    notes: {
      label: 'Notes',
      text: () => `:::notes
Only you see this, in the window with your notes.
:::`,
    },
  },
  answerIs: 'The answer',
  openNotes: 'Open your notes',
  notesTitle: 'Notes for the presenter',
  noLesson: 'No lesson is open.',
  noNotes: 'This step has no notes.',
  noWindow: 'This browser does not let the page open a second window. Allow it, and try again.',
  nextStep: (/** @type {string} */ heading) => `Next: ${heading}`,
  lastStep: 'This is the last step.',
  minutes: (/** @type {number} */ minutes) => `${minutes} min since the notes were opened`,
  presenterKeys:
    'Keys, in both windows: Page Down shows the answer and then goes on, Page Up goes ' +
    'back, M goes to the next mark of the timeline, B makes the screen black, F fills the ' +
    'screen, C hides the traitors.',
  /** @param {string} got @param {string[]} allowed */
  noMoment: (got, allowed) =>
    `This run has no moment called ${got}. It has ${allowed.join(', ')}, or a number.`,
  saveScorm: 'Save as a SCORM package',
  noPackage: 'The package could not be loaded. Open the page on its web address, and try again.',
  noTasks: 'Add a question or a goal first: a package reports which of them are done.',
  /** @param {number} done @param {number} all */
  tasksDone: (done, all) => `You have done ${done} of ${all} tasks.`,
  yourName: 'Your name',
  makeCode: 'Make the code',
  code: 'Code for your lecturer',
  startAgain: 'Delete these answers and start again',
  codeNote: 'The code holds your name and your answers. Nothing is sent: send the code yourself.',
  checkHomework: 'Check homework',
  checkNote:
    'Paste the codes of your students. The page computes every answer again. It cannot ' +
    'see who gave the answers, or who helped.',
  codes: 'Codes',
  noCodes: 'There is no code in this text.',
  codeProblem: { damaged: 'This code is damaged.', other: 'This code is for another lesson.' },
  mark: {
    right: 'right',
    wrong: 'wrong',
    missing: 'not done',
    shown: 'solution shown',
    unchecked: 'could not be checked',
  },
  firstCounts: 'Your first answer counts:',
  wasReached: 'You have reached this goal before. That counts.',
  wasShown: 'The solution was shown, so this task does not count as right.',
  today: 'Puzzle of the day',
  lies: {
    any: 'Be the traitor',
    /** @param {number} told @param {string | null} fewest */
    count: (told, fewest) =>
      `Your lies: ${told}.${fewest === null ? '' : ` The fewest that can do it: ${fewest}.`}`,
    game: (/** @type {string} */ run) => `# Be the traitor

Choose the lies of the traitors, until the loyal generals disagree.

## Make the loyal generals disagree

::run{scenario="${run}"}

You decide what the traitors say. Select a message to make it a lie, or true again.

:::lies{against="agreement"}
Make some loyal generals attack and others retreat. Use as few lies as you can.

---

Some loyal generals now attack, and others retreat. Each of them did what most of its messages said.
:::
`,
  },
  accuse: {
    any: 'Find the traitor',
    accuse: 'Accuse',
    count: (/** @type {number} */ count) =>
      count === 1 ? 'There is one traitor.' : `There are ${count} traitors.`,
    fits: 'Your choice fits the messages',
    doesNotFit: 'Your choice does not fit the messages',
    /** @param {number} fitting @param {number} all */
    fitting: (fitting, all) => `${fitting} of ${all} possible choices fit what you saw.`,
    were: (/** @type {string} */ names) => `The roles were hidden. Traitors: ${names}.`,
    game: (/** @type {string} */ run) => `# Find the traitor

Watch the messages, and say who lies.

## Who is the traitor?

::run{scenario="${run}"}

Play the run. A loyal commander sends the same order to everybody. A loyal general passes on the
order that it heard.

:::accuse
Who is the traitor?

---

A traitor who happens to tell the truth looks like a loyal general. Then several choices fit.
:::
`,
  },
  cards: {
    title: 'Print role cards',
    print: 'Print',
    how: 'Give each student a card, and the slips that begin with the name on it.',
    loyal: 'You are loyal.',
    traitor: 'You are a traitor. Tell nobody.',
    commander: (/** @type {string} */ order) =>
      `Your order is: ${order}. Write it on all your slips, and hand them out.`,
    general:
      'Wait for the slip of the commander. Write its order on all your slips, and hand ' +
      'them out.',
    lyingCommander: 'Write different orders on your slips, and hand them out.',
    lyingGeneral:
      'Wait for the slip of the commander. Write on your slips what you like, and hand ' +
      'them out. Try to make the loyal generals do different things.',
    commanderEnd: 'Then wait until all generals have decided.',
    count:
      'Then count the orders on all slips that you got, also on that of the commander. Do ' +
      'what most of them say. In a tie, retreat.',
    from: (/** @type {string} */ name) => `From: ${name}`,
    to: (/** @type {string} */ name) => `To: ${name}`,
    order: 'My order is:',
    heard: 'The commander told me:',
    answers: 'Answers',
    win: 'The loyal generals win if all of them do the same, and if they obey a loyal commander.',
    decision: 'Decision',
  },
  problems: {
    /** @param {number} got @param {number} most */
    long: (got, most) => `The text has ${got} characters. A lesson may have at most ${most}.`,
    units: {
      characters: 'characters',
      lines: 'lines',
      items: 'list items',
      markup: 'of the characters * _ ` [ {',
    },
    tooMany: {
      /** @param {number} got @param {string} unit @param {number} most */
      text: (got, unit, most) =>
        `The text has ${got} ${unit}. It may have at most ${most}. Long runs do not count.`,
      /** @param {number} got @param {string} unit @param {number} most */
      paragraph: (got, unit, most) =>
        `This paragraph has ${got} ${unit}. It may have at most ` +
        `${most}. Divide it with an empty line.`,
    },
    /** @param {number} got @param {number} most */
    deepList: (got, most) =>
      `This list is nested too deeply. Its marker is in column ${got}. The ` +
      `last allowed column is ${most}.`,
    notClosed: (/** @type {string} */ fence) =>
      `This part is not closed. Write ${fence} on a line of its own where it ends.`,
    indented: 'Write ::: at the start of the line. A part cannot be inside a list.',
    outsideStep: 'This part is in no step. Move it below a line such as: ## First step',
    noTitle: 'The lesson has no title. Begin the text with a line such as: # My lesson',
    noSteps: 'The lesson has no step. A step begins with a line such as: ## First step',
    manySteps: (/** @type {number} */ most) => `A lesson may have at most ${most} steps.`,
    noRun: 'This step has no run. Write a line such as: ::run{scenario="v=1&alg=om&n=4&t=1"}',
    unknown: (/** @type {string} */ name) =>
      `There is no part called "${name}". There are ::run, :::question, :::goal, :::lies, ` +
      ':::accuse, :::notes and ::homework.',
    both: 'This step has a task already. Begin a new step for the next one.',
    /** @param {string} part @param {string} name */
    attribute: (part, name) => `The ${part} needs ${name}="…".`,
    answers: 'A question needs a list of at least two answers.',
    explanation: (/** @type {string} */ value) =>
      `The answer "${value}" has no explanation. Write one below it, indented by two spaces.`,
    settings: 'A goal needs a list of settings that the student can change.',
    reached: 'A goal needs a line with --- and, below it, what is said once it is reached.',
    backticks: 'Each item of this list begins with a value in backticks, such as `a`.',
    largeRun: 'This run is too large for a lesson. Use fewer participants.',
    /** @param {string} answer @param {string} choices */
    answerMissing: (answer, choices) =>
      `The correct answer is "${answer}", but the answers to choose from are ${choices}.`,
    outOfReach: (/** @type {string} */ solution) =>
      `The student cannot set the solution ${solution} with the settings in the list.`,
    noLies: 'No lies of these traitors reach this goal.',
    reachedBefore: 'The goal is reached before the student has changed anything.',
    notReached: (/** @type {string} */ solution) =>
      `The solution ${solution} does not reach the goal.`,
  },
});
