import type { Goal } from '../../../../cluster/index.ts';
import { parseMarkdown, printedSetting, typesetAll } from '../../../../content/index.ts';
import { makeVisible, printLines } from '../../../../text/index.ts';
import { getPageStyle } from '../../../terminal.ts';

/** What is to be reached, and how. `stays`: the command goes on looking. `cd` takes a terminal to the workspace. */
export function taskText(goal: Goal, stays: boolean, cd: string): string {
  const { name, title, task, throwaway } = goal;
  const end = stays
    ? 'This terminal will tell you when you reach the goal. Press Enter for a hint, or Ctrl+C to quit.'
    : `Then check whether you've reached the goal:\n\n${asCode(`npx course cluster goal ${name} --check`)}`;
  const how = `${throwaway ? throwawayAdvice : 'Work in a second terminal:'}\n\n${asCode(`${cd} && npx course cluster shell`)}${namespaceText(goal)}\n\n${end}`;
  return `${setPage(`# ${title}\n\n${task}\n\n${how}`)}\n`;
}

const throwawayAdvice =
  "This goal runs on a throwaway cluster, so your own cluster isn't affected. Only a new shell can connect to it, so open one in a second terminal:";

/** What is still missing, without the lines that `before` already had. */
export function missingText(missing: string, before = ''): string {
  const linesOf = (text: string) => `Not yet: ${makeVisible(text)}`.split('\n');
  const known = linesOf(before);
  return linesOf(missing)
    .filter((line) => !known.includes(line))
    .map(setPage)
    .join('');
}

/** A further paragraph that says where the objects of a goal are; '' if it has none. */
export function namespaceText({ name, objects }: Goal): string {
  return objects
    ? `\n\nThe goal starts in the \`${name}\` namespace, so add \`-n ${name}\` to your commands.`
    : '';
}

/** What a player reads who types a command where the goal is watched. */
export function wrongTerminalText(cd: string): string {
  return `\n${setPage(`This terminal only tracks the goal. For a hint, press Enter on an empty line. For your own commands, open a second terminal and run:\n\n${asCode(`${cd} && npx course cluster shell`)}`)}\n`;
}

/** What a player reads who stops watching before the goal is reached. */
export function leftText({ name, throwaway }: Goal): string {
  if (throwaway)
    return `\nQuitting deletes the throwaway cluster. To try again: npx course cluster goal ${name}\n`;
  return `\nThe goal is still set up. To check it later: npx course cluster goal ${name} --check\n${removeAdvice}\n`;
}

/** How a goal is taken from the cluster. */
export const removeAdvice = 'To remove it from your cluster: npx course cluster goal --leave';

/** What a player reads when no goal is left on the cluster. */
export const clearedText =
  'No goal is set up on your cluster now. Your own objects are still there.\n';

/** One of the hints; `number` counts from 1. The name of the lesson tells too much for the first one. */
export function hintText({ name, hints, lesson }: Goal, number: number): string {
  const title = `**${name}, hint ${number} of ${hints.length}**`;
  const more = number > 1 ? `\n\nThis lesson explains it: \`npx course read ${lesson}\`` : '';
  return `\n${setPage(`${title}\n\n${hints[number - 1]}${more}`)}\n`;
}

/** A goal's last hint is its model solution. */
export function solutionText({ name, hints }: Goal): string {
  return `\n${setPage(`**${name}, model solution**\n\n${hints.at(-1)}`)}\n`;
}

/** Markdown that says how to see the model solution. */
export function solutionOffer(name: string): string {
  return `Compare your solution with the model solution:\n\n${asCode(`npx course cluster goal ${name} --solution`)}`;
}

/** What a player reads who has reached a goal. `next` says what to play then. */
export function reachedText(
  { name, explanation, exercises, lesson, source, throwaway }: Goal,
  next: string,
): string {
  const builds = exercises.map((id) => `npx course brief ${id}`);
  const paragraphs = [
    "You've reached the goal.",
    '## What happened',
    explanation,
    ...(source && !explanation.includes(source)
      ? [`This goal is based on a real outage: ${source}`]
      : []),
    solutionOffer(name),
    'To learn more, read the lesson or build these components yourself:',
    asCode([`npx course read ${lesson}`, ...builds].join('\n')),
    throwaway
      ? 'The throwaway cluster has been deleted. Run `exit` to leave its shell.'
      : `The goal stays set up until you start another one. ${removeAdvice}`,
    next,
  ];
  return `\n${setPage(paragraphs.join('\n\n'))}`;
}

export function asCode(commands: string): string {
  return `\`\`\`sh\n${commands}\n\`\`\``;
}

export function setPage(markdown: string): string {
  const style = getPageStyle();
  return printLines(typesetAll(parseMarkdown(markdown), printedSetting(style)), style);
}
