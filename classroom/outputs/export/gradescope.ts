import { toGradescopeResults } from '../../../grader/index.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import { lacksFile, listGeneralNotes } from '../pages/feedback.ts';
import { words } from '../pages/wording.ts';
import { createExportResult, type ExportResult } from './export-result.ts';
import type { ExerciseResult } from './list-exercise-results.ts';
import { formatComments, getGradeNotes, type LineNotes } from './notes.ts';
import { getOutcome, listUngraded } from './outcome.ts';

/** A stored problem can end with a sentence that is meant for the teacher. */
const teacherAdvice = /\. (?:Ask for|Download it again).*/;

interface TestCase {
  readonly score?: number;
  readonly max_score?: number;
  readonly tags?: readonly string[];
}

/**
 * Exports a student's results.json for Gradescope, where the top-level score "overrides total of
 * tests if specified". That score includes the late penalty and manual points. It's omitted if
 * there's no grade, so that Gradescope reports a failed autograder instead of a zero.
 */
export function exportGradescope(
  row: GradebookRow,
  counted: readonly ExerciseResult[],
  zeros?: boolean,
  lineNotes?: LineNotes,
): ExportResult {
  const outcome = getOutcome(row, zeros);
  const notes = [
    ...listGeneralNotes(row),
    ...counted.flatMap(formatExerciseNotes),
    ...describeUploadProblems(row),
    ...formatComments(getGradeNotes(row, lineNotes)),
  ];
  const { tests = [], ...baseResults } = toGradescopeResults(
    counted.flatMap(({ graded }) => graded ?? []),
  ) as { tests?: TestCase[]; output: string };
  const output = [...notes, baseResults.output].join('\n');
  const results =
    typeof outcome === 'string'
      ? { ...baseResults, output: notes.join('\n') || words.waiting }
      : {
          score: outcome,
          ...baseResults,
          output,
          tests: counted.flatMap((exercise) => toTestCases(exercise, tests)),
        };
  const data = `${JSON.stringify(results, null, 2)}\n`;
  return createExportResult(data, listUngraded([row], zeros));
}

/** No teacher reads an upload before the student sees its result, so say what to do about it. */
function describeUploadProblems({
  learner: { problem, remarks },
  cells,
  excused,
}: GradebookRow): string[] {
  if (excused || !cells.some((cell) => lacksFile(cell) || cell.isStub)) return [];
  const stubs = cells
    .filter(({ isStub }) => isStub)
    .map(({ exercise }) => `${exercise}.ts is still the starting code`);
  const problems = [...(problem ? [problem] : []), ...remarks, ...stubs];
  return [
    ...problems.map(
      (text) => `About your upload: ${text.replace(teacherAdvice, '').replace(/\.?$/, '.')}`,
    ),
    'To upload again, run `npx course hand-in` and choose the zip file that it creates.',
  ];
}

function formatExerciseNotes({ cell, notes }: ExerciseResult): string[] {
  return notes.map((note) => `${cell.exercise}: ${note}`);
}

/**
 * Returns an exercise's test groups as Gradescope test cases. If they don't determine the points,
 * their scores are dropped and an extra case carries the exercise's score.
 */
function toTestCases(
  { cell, graded, notes }: ExerciseResult,
  tests: readonly TestCase[],
): object[] {
  const exerciseTests = graded ? tests.filter(({ tags }) => tags?.includes(cell.exercise)) : [];
  if (graded && !cell.override && cell.groups.length === 0) return exerciseTests;
  const summary = {
    name: cell.exercise,
    score: cell.points,
    max_score: cell.of,
    status: cell.points < cell.of ? 'failed' : 'passed',
    output: notes.join('\n'),
  };
  return [summary, ...exerciseTests.map(({ score, max_score, ...rest }) => rest)];
}
