import { getModelSolution } from '../../../../content/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import type { Goal } from '../../ports.ts';

/** User-facing text for the goal screens. The text on the goal page is Markdown. */
export const messages = {
  onMap: msg('Press Enter to open this goal, or r to list all goals.'),
  about: msg('Fix or build something with kubectl, or press o for an outage.'),
  statuses: {
    connecting: msg('Looking for this goal on your cluster …'),
    absent: msg(
      'Press Enter to set up this goal, or to continue where you left it. That replaces any other goal, and starts a cluster if needed.',
    ),
    'setting-up': msg('Setting up the goal. This takes a few seconds …'),
    playing: msg('The goal is set up.'),
    reached: msg("✓ You've reached the goal."),
    leaving: msg('Removing the goal …'),
  },
  resumable: msg('Your work is saved. Press Enter to continue this stage.'),
  resuming: msg('Starting the cluster where you left off …'),
  settingUpSlowly: msg('Setting up the goal. This can take a minute …'),
  noTrialYet: msg("There's no test to start right now. The status says what's still missing."),
  lookAround: msg(
    'Press `s` to look around the cluster, or `x` to delete it. It also goes away when you leave this screen, or after an hour.',
  ),
  temporaryCluster: msg('This goal uses a temporary cluster that is deleted when you quit.'),
  shell: msg('Press s for a shell, or R to start over.'),
  shellInLaterStage: msg('Press s for a shell, B to begin this stage again, or R to start over.'),
  onOwnCluster: msg("This goal runs on your own cluster, which isn't rolled back. R starts over."),
  seeOffer: msg('Is it your fix or your code? See the end of this page.'),
  noReferencesToTry: msg('C is for a stage that keeps failing while it runs your files.'),
  shellHelp: ({ name, namespace = name }: Goal) =>
    t('Namespace: `{name}`. Run `exit`, then `h` for a hint or `R` to start over.', {
      name: namespace,
    }),
  leaveShell: msg('Run `exit` to return to the goal screen.'),
  hint: (number: number, total: number) =>
    `**${t('Hint {number} of {total}.', { number, total })}**`,
  explanation: ({ explanation, source }: Goal) =>
    `## ${t('What happened')}\n\n${explanation}${source && !explanation.includes(source) ? `\n\n${t('This goal is based on a real outage: {source}', { source })}` : ''}`,
  solution: (goal: Goal) => `## ${t('Model solution')}\n\n${getModelSolution(goal)}`,
  confirm: {
    restart: msg('Restart this goal and lose your changes to its objects?'),
    restartStages: msg('Start again from stage 1, and lose your changes?'),
    restartStage: msg('Begin this stage again, and lose the changes that you made in it?'),
    references: msg('Begin again with the reference solutions, and redo your fix?'),
    leave: msg('Leave this goal and delete its objects?'),
  },
  lesson: (title: string) => t('Press `L` to open the lesson “{title}”.', { title }),
  next: (next: Goal | undefined) =>
    next
      ? t('Press `Enter` for the next goal: {title}', { title: next.title })
      : t("You've reached every goal."),
  continueCourse: msg('Press `Enter` to continue the course.'),
  pods: msg('Pods'),
  podCount: (well: number, total: number) => t('Pods: {well} of {total} healthy', { well, total }),
  seePods: msg('press K to see them'),
  morePods: (count: number) => t('{count} more (press K to see all)', { count }),
  moreBelow: msg('↓ More below'),
  stillSetUp: msg('The goal is still set up. To remove it, open it and press x.'),
  checkpointKept: msg('Your work stays on the cluster until you start another goal.'),
  removed: msg('Goal removed.'),
  failed: ({ name }: Goal) =>
    t('Something went wrong with the goal {name}. Open it and try again.', { name }),
  busy: msg('Still working on the goal. Please wait a moment.'),
  notSetUp: msg("The goal isn't set up yet. Press Enter to set it up."),
  alreadySetUp: msg('The goal is already set up. Press R to restart it.'),
  noNext: msg("You've reached all the other goals."),
  notCheckpoint: msg("This goal wasn't opened from a checkpoint. Press Esc to go back."),
  noHintYet: msg("There's no hint until the next stage is set up."),
  noMoreHints: msg("You've seen all the hints."),
  alreadyReached: msg("You've already reached this goal."),
} as const;
