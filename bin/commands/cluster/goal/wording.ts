import type { Goal } from '../../../../cluster/index.ts';
import { createPrintOptions, parseMarkdown, typesetAll } from '../../../../content/index.ts';
import { escapeControlChars, renderLines } from '../../../../text/index.ts';
import { getPageStyle } from '../../../terminal.ts';

/**
 * Formats the goal's task and how to work on it. `isWatching` is true if the command keeps checking
 * the goal. `cd` is the command that changes to the workspace.
 */
export function formatGoalTask(goal: Goal, isWatching: boolean, cd: string): string {
  const { name, title, task, throwaway } = goal;
  const closing = isWatching
    ? 'This terminal will tell you when you reach the goal. Press Enter for a hint, or Ctrl+C to quit.'
    : `Then check whether you've reached the goal:\n\n${formatShellBlock(`npx course cluster goal ${name} --check`)}`;
  const instructions = `${throwaway ? throwawayAdvice : 'Work in a second terminal:'}\n\n${formatShellBlock(`${cd} && npx course cluster shell`)}${formatNamespaceNote(goal)}\n\n${closing}`;
  return `${renderMarkdown(`# ${title}\n\n${task}\n\n${instructions}`)}\n`;
}

const throwawayAdvice =
  "This goal runs on a throwaway cluster, so your own cluster isn't affected. Only a new shell can connect to it, so open one in a second terminal:";

/** Formats what's still missing, omitting the lines that `before` already had. */
export function formatMissing(missing: string, before = ''): string {
  const linesOf = (text: string) => `Not yet: ${escapeControlChars(text)}`.split('\n');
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
    ? `\n\nThe goal starts in the \`${name}\` namespace, so add \`-n ${name}\` to your commands.`
    : '';
}

/**
 * Formats the help shown when the player types a shell command into the terminal that tracks the
 * goal.
 */
export function formatWrongTerminal(cd: string): string {
  return `\n${renderMarkdown(`This terminal only tracks the goal. For a hint, press Enter on an empty line. For your own commands, open a second terminal and run:\n\n${formatShellBlock(`${cd} && npx course cluster shell`)}`)}\n`;
}

/** Formats the message shown when the player quits before reaching the goal. */
export function formatQuitMessage({ name, throwaway }: Goal): string {
  if (throwaway)
    return `\nQuitting deletes the throwaway cluster. To try again: npx course cluster goal ${name}\n`;
  return `\nThe goal is still set up. To check it later: npx course cluster goal ${name} --check\n${removeAdvice}\n`;
}

export const removeAdvice = 'To remove it from your cluster: npx course cluster goal --leave';

/** Shown after `cluster goal --leave`. */
export const goalClearedMessage =
  'No goal is set up on your cluster now. Your own objects are still there.\n';

/**
 * Formats hint `number`, counting from 1. The first hint omits the lesson, whose name would give
 * too much away.
 */
export function formatGoalHint({ name, hints, lesson }: Goal, number: number): string {
  const title = `**${name}, hint ${number} of ${hints.length}**`;
  const lessonNote = number > 1 ? `\n\nThis lesson explains it: \`npx course read ${lesson}\`` : '';
  return `\n${renderMarkdown(`${title}\n\n${hints[number - 1]}${lessonNote}`)}\n`;
}

/** Formats the model solution, which is the goal's last hint. */
export function formatModelSolution({ name, hints }: Goal): string {
  return `\n${renderMarkdown(`**${name}, model solution**\n\n${hints.at(-1)}`)}\n`;
}

/** Returns Markdown that explains how to see the model solution. */
export function suggestModelSolution(name: string): string {
  return `Compare your solution with the model solution:\n\n${formatShellBlock(`npx course cluster goal ${name} --solution`)}`;
}

/** Formats the message shown when the goal is reached. `next` suggests the next goal. */
export function formatGoalReached(
  { name, explanation, exercises, lesson, source, throwaway }: Goal,
  next: string,
): string {
  const briefCommands = exercises.map((id) => `npx course brief ${id}`);
  const paragraphs = [
    "You've reached the goal.",
    '## What happened',
    explanation,
    ...(source && !explanation.includes(source)
      ? [`This goal is based on a real outage: ${source}`]
      : []),
    suggestModelSolution(name),
    'To learn more, read the lesson or build these components yourself:',
    formatShellBlock([`npx course read ${lesson}`, ...briefCommands].join('\n')),
    throwaway
      ? 'The throwaway cluster has been deleted. Run `exit` to leave its shell.'
      : `The goal stays set up until you start another one. ${removeAdvice}`,
    next,
  ];
  return `\n${renderMarkdown(paragraphs.join('\n\n'))}`;
}

export function formatShellBlock(commands: string): string {
  return `\`\`\`sh\n${commands}\n\`\`\``;
}

export function renderMarkdown(markdown: string): string {
  const style = getPageStyle();
  return renderLines(typesetAll(parseMarkdown(markdown), createPrintOptions(style)), style);
}
