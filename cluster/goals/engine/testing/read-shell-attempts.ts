import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Shell commands that a learner might run against a live cluster, and the expected result of the
 * goal's check.
 */
export interface ShellAttempt {
  readonly title: string;
  readonly reaches: boolean;
  /** For an attempt that must fail, a substring of the check's message. */
  readonly expectedMessage: string | undefined;
  /** The last commands, after which the check decides. */
  readonly script: string;
  /** For a goal with stages, what comes before them. */
  readonly steps: readonly ShellStep[];
}

/** Commands after which a stage must be complete, or else be refused with this message. */
export interface ShellStep {
  readonly script: string;
  readonly expectedMessage: string | undefined;
}

/**
 * Parses the attempts in a goal's `plays.sh`. Each starts with `# reaches: <title>` or
 * `# misses: <title>`, and a miss also has a `# says: <text>` line. Anything before the first
 * attempt is prepended to all of them. `# then passes` and `# then says: <text>` end a step.
 */
export function readShellAttempts(goal: string): ShellAttempt[] {
  const path = join(import.meta.dirname, '..', '..', goal, 'plays.sh');
  if (!existsSync(path)) return [];
  const [preamble, ...sections] = `\n${readFileSync(path, 'utf8')}`.split(
    /^(?=# (?:reaches|misses): )/m,
  );
  return sections.map((section) => {
    const steps = section.split(/(?<=^# then (?:passes|says: .*)\n)/m).map((text) => ({
      script: preamble + text,
      expectedMessage: /^# then says: (.*)/m.exec(text)?.[1],
    }));
    const endsWithStep = /^# then (passes|says: .*)\n/m.test(steps.at(-1)!.script);
    return {
      title: /: (.*)/.exec(section)![1]!,
      reaches: section.startsWith('# reaches'),
      expectedMessage: /^# says: (.*)/m.exec(section)?.[1],
      script: endsWithStep ? '' : steps.pop()!.script,
      steps,
    };
  });
}
