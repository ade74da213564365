import { type Findings, fillOutOption } from '../../../classroom/index.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';

const maxAnswers = 10;
const manyQuestions = 4;

/**
 * Prints what needs the teacher's attention at the end of `course class grade`. Returns true if a
 * submission is still ungraded or a question is open. `settled` holds the learners who have a grade
 * anyway, such as manually set points.
 */
export function printFindings(
  findings: Findings,
  out: string,
  settled: ReadonlySet<string> = new Set(),
): boolean {
  const { questions, notMatched, notInRoster, ignorable, noSubmission, notes } = findings;
  const notGraded = findings.notGraded
    .filter(({ learners }) => learners.some((id) => !settled.has(id)))
    .map(({ text }) => text);
  printSection(
    'Could not be graded',
    notGraded,
    'Fix these problems, then run the same command again. To set points manually (including 0), use `class override`.',
  );
  printSection(
    'Not matched to the roster',
    notMatched,
    'Put the entry\'s name in the right student\'s "entry" column, or add `--answer NAME=STUDENT` or `--answer NAME=TEAM`. Then run the same command again.',
  );
  printSection(
    'Not in the roster, so each gets its own row',
    notInRoster,
    noSubmission.length > 0
      ? 'If one of these belongs to a student listed below, put its name in that student\'s "entry" column in the roster, or add `--answer NAME=STUDENT`.'
      : '',
  );
  const entry = ignorable.length === 1 ? ignorable[0]![0] : 'NAME';
  const teams = notInRoster.length > 0 ? findings.teamsWithoutWork.slice(0, maxAnswers) : [];
  printSection(
    'If its student has dropped the class, give the work to their team',
    teams.map((team) => `--answer ${quoteShellArg(`${entry}=${team}`)}`),
  );
  printSection(
    'To skip one of these, run the command again with the matching answer',
    ignorable
      .slice(0, maxAnswers)
      .map((names) => names.map((name) => `--answer ${quoteShellArg(`${name}=ignore`)}`).join(' ')),
    ignorable.length > maxAnswers
      ? `The other ${ignorable.length - maxAnswers} work the same way.`
      : '',
  );
  printSection('No submission', noSubmission);
  printNotes(notes, out);
  printQuestions(questions, out);
  return (
    questions.length + notGraded.length + notMatched.length > 0 ||
    (notInRoster.length > 0 && noSubmission.length > 0)
  );
}

export function printNotes(notes: readonly string[], out: string): void {
  printSection(
    'Notes',
    notes.map((text) => fillOutOption(text, out)),
  );
}

export function printQuestions(
  questions: readonly { text: string; remedy: string }[],
  out: string,
): void {
  const ignorable = questions.filter(({ remedy }) => /--answer .*=ignore\b/.test(remedy));
  printSection(
    'Questions for you',
    questions.map(({ text, remedy }, index) =>
      remedy === questions[index + 1]?.remedy
        ? text
        : `${text}\n${fillOutOption(remedy, out).replace(/^/gm, '    ')}`,
    ),
    ignorable.length >= manyQuestions
      ? `To answer "ignore" to ${ignorable.length} questions at once, add --answer ${quoteShellArg('*=ignore')} to \`class grade\`. Other answers still apply, but this week won't ask such questions again.`
      : '',
  );
}

/** Prints a list under a heading, followed by optional advice. Prints nothing for an empty list. */
export function printSection(heading: string, lines: readonly string[], advice = ''): void {
  if (lines.length === 0) return;
  const listed = lines.map((line) => `  ${line}\n`).join('');
  printText(`\n${heading}:\n${listed}${advice && `${advice}\n`}`);
}
