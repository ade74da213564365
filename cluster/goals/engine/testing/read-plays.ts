import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** What a player types on a live cluster, and how the check must judge it. */
export interface ShellPlay {
  readonly title: string;
  readonly reaches: boolean;
  /** A part of what the check says to a shortcut. */
  readonly says: string | undefined;
  readonly script: string;
}

/**
 * The plays of a goal's `plays.sh`. Each begins with a line `# reaches: <title>` or `# misses: <title>`, and the second kind has a line
 * `# says: <text>`. What stands before the first play runs before each.
 */
export function readPlays(goal: string): ShellPlay[] {
  const path = join(import.meta.dirname, '..', '..', goal, 'plays.sh');
  if (!existsSync(path)) return [];
  const [shared, ...plays] = `\n${readFileSync(path, 'utf8')}`.split(
    /^(?=# (?:reaches|misses): )/m,
  );
  return plays.map((play) => ({
    title: /: (.*)/.exec(play)![1]!,
    reaches: play.startsWith('# reaches'),
    says: /^# says: (.*)/m.exec(play)?.[1],
    script: shared + play,
  }));
}
