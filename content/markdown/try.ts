import { AuthorError } from '../../exercises/index.ts';
import type { TryBlock } from '../lesson.ts';

/** What a reader is asked to type. Everything else is a shell's, and not the same on every machine. */
const programs = ['kubectl', 'etcdctl', 'curl', 'dig', 'npx course', 'export'];

/**
 * Reads a `try` fence: commands behind `$ `, each with the lines that it shows. `…` in such a line stands for anything, as a
 * line of its own for lines left out. Throws AuthorError.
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
  if (programs.some((program) => command.startsWith(`${program} `))) return;
  throw new AuthorError(
    file,
    part,
    `has the command "${command}"`,
    `begin each command with ${programs.join(', ')}`,
  );
}
