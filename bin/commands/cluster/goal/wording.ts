import { endsOnQuit, type Goal, type GoalRecord } from '../../../../cluster/index.ts';
import {
  addGoalNotice,
  createPrintOptions,
  getGoalLifetime,
  getGoalStage,
  getModelSolution,
  labelMissing,
  parseMarkdown,
  typesetAll,
} from '../../../../content/index.ts';
import { hasPassed, type Progress } from '../../../../learner/index.ts';
import { escapeControlChars, renderLines } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { getPageStyle } from '../../../terminal.ts';

/**
 * Formats the goal's task and how to work on it. `isWatching` is true if the command keeps checking
 * the goal. `cd` is the command that changes to the workspace.
 */
export function formatGoalTask(goal: Goal, isWatching: boolean, cd: string, stage = 0): string {
  const { name, title } = goal;
  const task = `# ${title}\n\n${addGoalNotice(goal, getGoalStage(goal, stage).task)}`;
  const closing = isWatching
    ? renderMarkdown(t('This terminal tracks the goal. Press Enter for a hint, or Ctrl+C to quit.'))
    : `${t('To check your work: npx course cluster goal {name} --check', { name })}\n${formatStartOver(goal, stage)}`;
  const shell = renderMarkdown(formatShellBlock(`${cd} && npx course cluster shell`));
  return `${renderMarkdown(task)}\n${renderMarkdown(describeWhereToWork(goal))}${shell}${closing}`;
}

function describeWhereToWork(goal: Goal): string {
  const { objects, throwaway } = goal;
  const name = goal.namespace ?? goal.name;
  if (!throwaway)
    return objects
      ? t('Work in a second terminal, and add `-n {name}` to your commands:', { name })
      : t('Work in a second terminal:');
  return objects
    ? t('Open a new shell for its throwaway cluster, and use `-n {name}`:', { name })
    : t('Open a new shell for its throwaway cluster:');
}

/** `isAnnounced` means that the learner has just read that the previous stage is complete. */
export function formatStage(goal: Goal, stage: number, isAnnounced: boolean): string {
  return `\n${renderMarkdown(getGoalStage(goal, stage, isAnnounced).task)}\n`;
}

export function formatStartOver(goal: Goal, stage: number): string {
  const { name } = goal;
  return renderMarkdown(
    stage > 0 && goal.throwaway
      ? t('To redo this stage, run `npx course cluster goal {name} --restart-stage`.', { name })
      : t('To start over, run `npx course cluster goal {name} --restart`.', { name }),
  );
}

/** Formats what's still missing, omitting the lines that `before` already had. */
export function formatMissing(missing: string, before = ''): string {
  const linesOf = (text: string) => labelMissing(escapeControlChars(text)).split('\n');
  const previousLines = linesOf(before);
  return linesOf(missing)
    .filter((line) => !previousLines.includes(line))
    .map(renderMarkdown)
    .join('');
}

/**
 * Returns an extra paragraph that names the goal's namespace, or an empty string if the goal has no
 * objects.
 */
export function formatNamespaceNote({ name, objects }: Goal): string {
  return objects
    ? `\n\n${t('The goal starts in the `{name}` namespace, so add `-n {name}` to your commands.', { name })}`
    : '';
}

/**
 * Formats the help shown when the player types a shell command into the terminal that tracks the
 * goal.
 */
export function formatWrongTerminal(cd: string): string {
  return `\n${renderMarkdown(`${t('This terminal only tracks the goal. For a hint, press Enter on an empty line. For your own commands, open a second terminal and run:')}\n\n${formatShellBlock(`${cd} && npx course cluster shell`)}`)}\n`;
}

/** Formats the message shown when the player quits, and the goal's cluster keeps running. */
export function formatQuitMessage({ name }: Goal): string {
  const advice = t('To continue later: npx course cluster goal {name}', { name });
  return `\n${t('The goal "{name}" is still set up.', { name })}\n${advice}\n${suggestLeaving(name)}\n`;
}

/** Says what's left of a goal when its throwaway cluster stops, and how to get back to it. */
export function describeStoppedGoal(goal: Goal, record: GoalRecord | undefined): string {
  const { name } = goal;
  if (!endsOnQuit(getGoalLifetime(goal), record))
    return `${t('The throwaway cluster stops, and your work is saved.')}\n${t('To continue later: npx course cluster goal {name}', { name })}`;
  return goal.kind === 'outage'
    ? t('Stopping the cluster ends the outage. To try again: npx course cluster goal {name}', {
        name,
      })
    : t('Quitting deletes the throwaway cluster. To try again: npx course cluster goal {name}', {
        name,
      });
}

export function suggestLeaving(name: string): string {
  return t('To remove it from your cluster: npx course cluster goal {name} --leave', { name });
}

/**
 * Formats hint `number`, counting from 1. The first hint omits the lesson, whose name would give
 * too much away.
 */
export function formatGoalHint(goal: Goal, number: number, stage = 0): string {
  const { name } = goal;
  const { hints, lesson } = getGoalStage(goal, stage);
  const title = `**${t('{name}, hint {number} of {total}', { name, number, total: hints.length })}**`;
  const lessonNote =
    number > 1 ? `\n\n${t('This lesson explains it: `npx course read {lesson}`', { lesson })}` : '';
  return `\n${renderMarkdown(`${title}\n\n${hints[number - 1]}${lessonNote}`)}\n`;
}

export function formatModelSolution(goal: Goal): string {
  const { name } = goal;
  return `\n${renderMarkdown(`**${t('{name}, model solution', { name })}**\n\n${getModelSolution(goal)}`)}\n`;
}

/** Returns Markdown that explains how to see the model solution. */
export function suggestModelSolution(name: string): string {
  return `${t('Compare your solution with the model solution:')}\n\n${formatShellBlock(`npx course cluster goal ${name} --solution`)}`;
}

/**
 * Formats the message shown when the goal is reached. `next` suggests the next goal, `debrief` comes
 * from `readDebrief`, and `isKept` says that another terminal still has the throwaway cluster.
 */
export function formatGoalReached(
  goal: Goal,
  progress: Progress,
  next: string,
  { debrief = '', isKept = false }: { debrief?: string | undefined; isKept?: boolean } = {},
): string {
  const { name, explanation, exercises, lesson, source } = goal;
  const briefCommands = exercises
    .filter((id) => !hasPassed(progress, id))
    .map((id) => `npx course brief ${id}`)
    .filter((command) => !debrief.includes(command));
  const paragraphs = [
    t("You've reached the goal."),
    ...(debrief ? [debrief] : []),
    `## ${t('What happened')}`,
    explanation,
    ...(source && !explanation.includes(source)
      ? [t('This goal is based on a real outage: {source}', { source })]
      : []),
    debrief
      ? `${t('To read this again, along with the model solution:')}\n\n${formatShellBlock(`npx course cluster goal ${name} --solution`)}`
      : suggestModelSolution(name),
    briefCommands.length > 0
      ? t('To learn more, read the lesson or build these components yourself:')
      : t('To learn more, read the lesson:'),
    formatShellBlock([`npx course read ${lesson}`, ...briefCommands].join('\n')),
    describeRemains(goal, isKept),
    next,
  ];
  return `\n${renderMarkdown(paragraphs.join('\n\n'))}`;
}

/** Says what's left of a goal once it's reached, and how to remove that. */
function describeRemains({ name, kind, throwaway }: Goal, isKept: boolean): string {
  if (kind === 'outage')
    return t(
      "The outage's cluster stays up for an hour at most, and `npx course cluster shell` still connects to it, so you can look around. To delete it sooner, run `npx course cluster goal --leave` or `npx course cluster down`, or start another goal.",
    );
  if (!throwaway)
    return t('The goal stays set up until you start another one. {removeAdvice}', {
      removeAdvice: suggestLeaving(name),
    });
  return isKept
    ? t('The throwaway cluster will be deleted when the terminal that started it is done.')
    : t('The throwaway cluster has been deleted. Run `exit` to leave its shell.');
}

export function formatShellBlock(commands: string): string {
  return `\`\`\`sh\n${commands}\n\`\`\``;
}

export function renderMarkdown(markdown: string): string {
  const style = getPageStyle();
  return renderLines(typesetAll(parseMarkdown(markdown), createPrintOptions(style)), style);
}
