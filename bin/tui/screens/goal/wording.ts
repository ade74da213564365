import type { Goal } from '../../ports.ts';

/** User-facing text for the goal screens. The text on the goal page is Markdown. */
export const messages = {
  onMap: 'Press Enter to open this goal, or r to list all goals.',
  about: 'In each goal, you fix or build something with kubectl.',
  statuses: {
    connecting: 'Looking for this goal on your cluster …',
    absent:
      'Press Enter to set up this goal. It replaces the previous goal and starts a cluster if needed.',
    'setting-up': 'Setting up the goal. This takes a few seconds …',
    playing: 'The goal is set up.',
    reached: "✓ You've reached the goal.",
    leaving: 'Removing the goal …',
  },
  notYet: (missing: string) => `Not yet: ${missing}`,
  namespace: ({ name }: Goal) => `Add \`-n ${name}\` to your commands.`,
  temporaryCluster:
    'This goal uses a temporary cluster that is deleted when you quit. Open a new shell to reach it.',
  shell: (hasPanes: boolean) =>
    `Press \`s\` for a shell in this terminal${hasPanes ? ', or `t` for a shell in a new tmux pane' : ''}. Or run this in a second terminal:`,
  hint: (number: number, { hints }: Goal) => `**Hint ${number} of ${hints.length}.**`,
  explanation: ({ explanation, source }: Goal) =>
    `## What happened\n\n${explanation}${source && !explanation.includes(source) ? `\n\nThis goal is based on a real outage: ${source}` : ''}`,
  solution: ({ hints }: Goal) => `## Sample solution\n\n${hints.at(-1)}`,
  lesson: (title: string) => `Press \`l\` to open the lesson “${title}”.`,
  next: (next: Goal | undefined) =>
    next ? `Press \`Enter\` for the next goal: ${next.title}` : "You've reached every goal.",
  pods: 'Pods',
  noPods: 'There are no Pods.',
  morePods: (count: number) => `${count} more (press K to see all)`,
  moreBelow: '↓ More below',
  stillSetUp: 'The goal is still set up. To remove it, open it and press x.',
  removed: 'Goal removed.',
  failed: ({ name }: Goal) => `Something went wrong with the goal ${name}. Open it and try again.`,
  paneOpened: 'Opened a shell in a new pane. Run exit to close it.',
  busy: 'Still working on the goal. Please wait a moment.',
  notSetUp: "The goal isn't set up yet. Press Enter to set it up.",
  alreadySetUp: 'The goal is already set up. Press R to restart it.',
  noNext: "You've reached all the other goals.",
  noMoreHints: "You've seen all the hints.",
  alreadyReached: "You've already reached this goal.",
  noTmux: "The course isn't running inside tmux. Press s to open a shell here.",
} as const;
