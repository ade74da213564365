import type { Goal } from '../../ports.ts';

/** All that the screens say about goals. Texts of the page are Markdown. */
export const words = {
  onMap: 'Enter opens this goal. r lists all goals.',
  about: 'In each goal, you repair or build something with kubectl.',
  standings: {
    looking: 'Looking for this goal on your cluster …',
    absent: 'Enter sets this goal up in place of the goal before. It starts a cluster if it must.',
    'setting-up': 'The course sets the goal up. This takes a few seconds …',
    playing: 'The goal is set up.',
    reached: '✓ You have reached the goal.',
    leaving: 'The course removes the goal …',
  },
  noShell: 'A goal needs the cluster of the installed course. Enter shows the way.',
  notYet: (missing: string) => `Not yet: ${missing}`,
  namespace: ({ name }: Goal) => `Add \`-n ${name}\` to your commands.`,
  throwaway:
    'This goal has a throwaway cluster, which goes when you quit. Only a new shell reaches it.',
  shell: (hasPanes: boolean) =>
    `Press \`s\` for a shell in this terminal${hasPanes ? ', or `t` for a shell in a new tmux pane' : ''}. Or type in a second terminal:`,
  hint: (number: number, { hints }: Goal) => `**Hint ${number} of ${hints.length}.**`,
  happened: ({ explanation, source }: Goal) =>
    `## What happened\n\n${explanation}${source && !explanation.includes(source) ? `\n\nThis goal retells an outage: ${source}` : ''}`,
  solution: ({ hints }: Goal) => `## Model solution\n\n${hints.at(-1)}`,
  lesson: (title: string) => `\`l\` opens the lesson “${title}”.`,
  next: (next: Goal | undefined) =>
    next ? `\`Enter\` opens the next goal: ${next.title}` : 'You have reached all goals.',
  pods: 'Pods',
  noPods: 'There are no Pods.',
  morePods: (count: number) => `${count} more, K shows all`,
  more: '↓ The text goes on.',
  stays: 'The goal stays set up. To remove it, open it and press x.',
  removed: 'The goal is removed.',
  failed: ({ name }: Goal) => `The goal ${name} had trouble. Open it, and try again.`,
  paneOpened: 'The shell is in the new pane. exit closes it.',
  isBusy: 'Wait a moment: the course works on the goal.',
  notSetUp: 'The goal is not set up; Enter sets it up.',
  isSetUp: 'The goal is set up already; R sets it up again.',
  noNext: 'You have reached all other goals.',
  noHint: 'You have seen all hints.',
  needsNoHint: 'You have reached the goal already.',
  noTmux: 'The course does not run inside tmux; s opens a shell here.',
} as const;
