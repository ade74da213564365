import { quoteWord } from '../../../exercises/quote-word.ts';
import type { Findings } from '../../../grader/index.ts';
import { printText } from '../../terminal.ts';

const maxAnswers = 10;

/**
 * The list at the end of `course class grade`: what needs the teacher. True when something that was handed in has no grade yet,
 * or a question is open. Learners who are `settled` have one all the same, such as points by hand.
 */
export function tellFindings(
  findings: Findings,
  settled: ReadonlySet<string> = new Set(),
): boolean {
  const { questions, notMatched, strangers, ignorable, without, notes } = findings;
  const notGraded = findings.notGraded
    .filter(({ learners }) => learners.some((id) => !settled.has(id)))
    .map(({ text }) => text);
  tell(
    'Could not be graded',
    notGraded,
    'Settle these, then run the same command again. To give points by hand, also 0, use `class override`.',
  );
  tell(
    'Not matched with the roster',
    notMatched,
    'Write the name of the entry into the column "entry" of the right learner. Then run the same command again.',
  );
  tell(
    'These are not in the roster, so each has a row of its own',
    strangers,
    without.length > 0
      ? 'If one is from a learner below, write the name of the entry into the column "entry" of the roster.'
      : '',
  );
  tell(
    'To leave one of these out, run the command again with its answer',
    ignorable
      .slice(0, maxAnswers)
      .map((names) => names.map((name) => `--answer ${quoteWord(`${name}=ignore`)}`).join(' ')),
    ignorable.length > maxAnswers
      ? `The other ${ignorable.length - maxAnswers} work the same way.`
      : '',
  );
  tell('Without a submission', without);
  tell('Good to know', notes);
  tell(
    'Questions for you',
    questions.map(({ text, remedy }, at) =>
      remedy === questions[at + 1]?.remedy ? text : `${text}\n${remedy.replace(/^/gm, '    ')}`,
    ),
  );
  return (
    questions.length + notGraded.length + notMatched.length > 0 ||
    (strangers.length > 0 && without.length > 0)
  );
}

/** Prints a list under a heading, and what to do with it. */
export function tell(what: string, lines: readonly string[], todo = ''): void {
  if (lines.length === 0) return;
  const listed = lines.map((line) => `  ${line}\n`).join('');
  printText(`\n${what}:\n${listed}${todo && `${todo}\n`}`);
}
