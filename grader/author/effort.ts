import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError, type Exercise, publicFiles, secretFiles } from '../../exercises/index.ts';
import { findOwnLines } from './own-lines.ts';

/** What an exercise asks of a learner. */
export interface Effort {
  /** Of the whole brief, its examples too. */
  readonly words: number;
  readonly rules: number;
  /** Lines of code that the reference has and the stub does not. */
  readonly lines: number;
}

const most = { rules: 18, lines: 120, minutes: 90 } as const;

/**
 * The minutes that a good programmer needs who has read the lesson: an estimate, not measured with people. Rules are read more
 * than once, hence the 1.2.
 */
export function minutesFor({ words, rules, lines }: Effort): number {
  const minutes = 1.2 * (words / 100 + rules + 0.35 * lines) * (1 + surchargeFor(rules));
  return Math.max(5, 5 * Math.round(minutes / 5));
}

/** Many rules must also hold together. This costs nothing up to 6 rules, a quarter more at 12, and a half more from 18 on. */
function surchargeFor(rules: number): number {
  return Math.min(0.5, Math.max(0, (rules - 6) / 24));
}

/** Measures an exercise by its brief, its stub and its reference. */
export function measureEffort({ dir, answerKey }: Pick<Exercise, 'dir' | 'answerKey'>): Effort {
  const brief = readFileSync(join(dir, publicFiles.brief), 'utf8');
  const stub = readFileSync(join(dir, publicFiles.stub), 'utf8');
  const reference = readFileSync(join(answerKey, secretFiles.reference), 'utf8');
  return {
    words: brief.match(/\S+/g)?.length ?? 0,
    rules: brief.match(/^\d+\. /gm)?.length ?? 0,
    lines: countCode(reference, findOwnLines(stub, reference)),
  };
}

/** What is wrong with the size of an exercise, or with the minutes that it promises. */
export function effortFindings(exercise: Exercise): AuthorError[] {
  const effort = measureEffort(exercise);
  const minutes = minutesFor(effort);
  const { words, rules, lines } = effort;
  const path = join(exercise.dir, publicFiles.metadata);
  const why = `${words} words, ${rules} rules and ${lines} lines to write`;
  const smaller = 'provide more code in the stub or the kit, or split the exercise in two';
  const findings: AuthorError[] = [];
  if (rules > most.rules || lines > most.lines || minutes > most.minutes)
    findings.push(
      new AuthorError(
        path,
        '',
        `is too long for one sitting: ${why}, ${minutes} minutes; the limits are ${most.rules} rules, ${most.lines} lines and ${most.minutes} minutes`,
        smaller,
      ),
    );
  if (exercise.minutes !== minutes)
    findings.push(
      new AuthorError(
        path,
        'minutes',
        `is ${exercise.minutes}, but the estimate for ${why} is ${minutes}`,
        `set it to ${minutes}`,
      ),
    );
  return findings;
}

/** Lines with code on them: no blank ones, no comments, no lone brackets. */
function countCode(text: string, among: ReadonlySet<number>): number {
  const isCode = (line: string) => /\w/.test(line) && !/^\s*(?:\/\/|\/?\*)/.test(line);
  return text.split('\n').filter((line, i) => among.has(i + 1) && isCode(line)).length;
}
