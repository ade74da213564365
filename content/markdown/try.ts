import { AuthorError } from '../../exercises/index.ts';
import type { TryBlock } from '../lesson.ts';

/**
 * The commands that a lesson may ask readers to run. Anything else depends on the shell and differs
 * between machines.
 */
const allowedCommands = [
  'kubectl',
  'etcdctl',
  'curl',
  'dig',
  'bwrap',
  'npx course',
  'export',
  'printf',
];

/**
 * Parses a `try` fence: commands after `$ `, each followed by its output. In the output, `…`
 * matches anything, and on its own line it stands for omitted lines. Throws AuthorError.
 */
export function readTry(text: string, file: string, part: string): TryBlock {
  const steps: { command: string; shows: string[] }[] = [];
  for (const line of text.trimEnd().split('\n')) {
    const command = /^\$ (.*\S)/.exec(line)?.[1];
    if (command !== undefined) steps.push({ command, shows: [] });
    else if (steps.length > 0) steps.at(-1)!.shows.push(line.trimEnd());
    else
      throw new AuthorError(
        file,
        part,
        `begins with "${line}"`,
        'write a command after `$ `, followed by its output',
      );
  }
  for (const { command } of steps) checkCommand(command, file, part);
  return { type: 'try', steps };
}

function checkCommand(command: string, file: string, part: string): void {
  if (allowedCommands.some((program) => command.startsWith(`${program} `))) return;
  throw new AuthorError(
    file,
    part,
    `has the command "${command}"`,
    `begin each command with ${allowedCommands.join(', ')}`,
  );
}
