import { toGradescopeResults } from '../../grader/index.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { listGeneralNotes } from '../pages/feedback.ts';
import { words } from '../pages/wording.ts';
import { type Exported, exportedWithout } from './exported.ts';
import type { CountedExercise } from './list-counted.ts';
import { type LineNotes, notesOf, tellComments } from './notes.ts';
import { outcomeOf } from './outcome.ts';

interface TestCase {
  readonly score?: number;
  readonly max_score?: number;
  readonly tags?: readonly string[];
}

/**
 * A learner's results.json for Gradescope, where the score on top "overrides total of tests if specified". It has lateness and points by hand in it.
 * Without a grade there is no score, so that Gradescope reports a failed autograder, not a zero.
 */
export function gradescopeExport(
  row: GradebookRow,
  counted: readonly CountedExercise[],
  zeros?: boolean,
  lineNotes?: LineNotes,
): Exported {
  const outcome = outcomeOf(row, zeros);
  const notes = [
    ...listGeneralNotes(row),
    ...counted.flatMap(tellNotes),
    ...tellComments(notesOf(row, lineNotes)),
  ];
  const { tests = [], ...form } = toGradescopeResults(
    counted.flatMap(({ graded }) => graded ?? []),
  ) as { tests?: TestCase[]; output: string };
  const output = [...notes, form.output].join('\n');
  const results =
    typeof outcome === 'string'
      ? { ...form, output: notes.join('\n') || words.waiting }
      : { score: outcome, ...form, output, tests: counted.flatMap((one) => casesOf(one, tests)) };
  const data = `${JSON.stringify(results, null, 2)}\n`;
  return exportedWithout(data, outcome === 'ungraded' ? [row] : []);
}

function tellNotes({ cell, notes }: CountedExercise): string[] {
  return notes.map((note) => `${cell.exercise}: ${note}`);
}

/** The exercise's groups of tests; where they do not make the points, they have none, and a case of its own has. */
function casesOf({ cell, graded, notes }: CountedExercise, tests: readonly TestCase[]): object[] {
  const own = graded ? tests.filter(({ tags }) => tags?.includes(cell.exercise)) : [];
  if (graded && !cell.override && cell.groups.length === 0) return own;
  const whole = {
    name: cell.exercise,
    score: cell.points,
    max_score: cell.of,
    status: cell.points < cell.of ? 'failed' : 'passed',
    output: notes.join('\n'),
  };
  return [whole, ...own.map(({ score, max_score, ...rest }) => rest)];
}
