import type { Findings } from '../../../classroom/index.ts';
import { quoteWord } from '../../../platform/index.ts';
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
  const { questions, notMatched, notInRoster, ignorable, noSubmission, notes } = findings;
  const notGraded = findings.notGraded
    .filter(({ learners }) => learners.some((id) => !settled.has(id)))
    .map(({ text }) => text);
  tell(
    'Could not be graded',
    notGraded,
    'Fix these problems, then run the same command again. To set points manually (including 0), use `class override`.',
  );
  tell(
    'Not matched to the roster',
    notMatched,
    'Put the entry\'s name in the right student\'s "entry" column, then run the same command again.',
  );
  tell(
    'Not in the roster, so each gets its own row',
    notInRoster,
    noSubmission.length > 0
      ? 'If one of these belongs to a student listed below, put its name in that student\'s "entry" column in the roster.'
      : '',
  );
  tell(
    'To skip one of these, run the command again with the matching answer',
    ignorable
      .slice(0, maxAnswers)
      .map((names) => names.map((name) => `--answer ${quoteWord(`${name}=ignore`)}`).join(' ')),
    ignorable.length > maxAnswers
      ? `The other ${ignorable.length - maxAnswers} work the same way.`
      : '',
  );
  tell('No submission', noSubmission);
  tell('Notes', notes);
  tell(
    'Questions for you',
    questions.map(({ text, remedy }, at) =>
      remedy === questions[at + 1]?.remedy ? text : `${text}\n${remedy.replace(/^/gm, '    ')}`,
    ),
  );
  return (
    questions.length + notGraded.length + notMatched.length > 0 ||
    (notInRoster.length > 0 && noSubmission.length > 0)
  );
}

/** Prints a list under a heading, and what to do with it. */
export function tell(what: string, lines: readonly string[], todo = ''): void {
  if (lines.length === 0) return;
  const listed = lines.map((line) => `  ${line}\n`).join('');
  printText(`\n${what}:\n${listed}${todo && `${todo}\n`}`);
}
