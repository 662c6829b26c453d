// The steps of a small lesson. By Lamport, Shostak and Pease (1982), General 1 of three follows
// the traitor and retreats, and four generals are enough.

export const THREE = 'v=2&alg=om&n=3&t=1&messengers=each';

export const question = (scenario = THREE) => `## Question

::run{scenario="${scenario}"}

:::question{ask="decision of 1"}
What will General 1 do?

- \`a\` Attack

  No.

- \`r\` Retreat

  Yes.
:::
`;

export const goal = (scenario = THREE) => `## Goal

::run{scenario="${scenario}"}

:::goal{want="validity is held" solution="n=4"}
Add generals.

- \`n=3..5\` Generals

---

Enough.
:::
`;

export const prose = (scenario = THREE) => `## Text\n\n::run{scenario="${scenario}"}\n`;

/** @param {string[]} parts */
export const lessonText = (...parts) => ['# A lesson\n', ...parts].join('\n');
