import { ansiPaint, plainPaint } from '../../grader/index.ts';
import {
  type DiffLine,
  diffWithStub,
  diffWithText,
  formatUnifiedDiff,
  hasPassed,
} from '../../learner/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { findExercise } from '../find-exercise.ts';
import { openSession } from '../session.ts';
import { printColored, shouldUseColor } from '../terminal.ts';
import { readReferenceSolution } from './solution.ts';

interface DiffOptions {
  readonly workspace?: string;
}

const tones = { added: 'good', removed: 'bad', 'hunk-header': 'link', same: null } as const;

/**
 * Prints the learner's changes to the stub and, once the exercise has passed, the differences from
 * the reference solution.
 */
export async function diff(id: string, options: DiffOptions): Promise<void> {
  const { workspace, catalog, progress } = await openSession(options.workspace);
  const exercise = findExercise(catalog, id);
  const { file } = exercise;
  const changes = formatUnifiedDiff(
    diffWithStub(workspace, exercise),
    { before: `stub ${file}`, after: `yours ${file}` },
    colorDiffLine,
  );
  printColored(changes || `${file} is identical to the stub.\n`);
  if (!hasPassed(progress.read(), exercise.id)) return;
  const referenceDiff = diffWithText(workspace, exercise, readReferenceSolution(exercise));
  const referenceOutput = formatUnifiedDiff(
    referenceDiff,
    { before: `reference ${file}`, after: `yours ${file}` },
    colorDiffLine,
  );
  printColored(`\n${referenceOutput || 'Your file is identical to the reference solution.\n'}`);
}

function colorDiffLine(kind: DiffLine['kind'], line: string): string {
  const tone = tones[kind];
  const text = escapeControlChars(line);
  return tone ? (shouldUseColor() ? ansiPaint : plainPaint)(tone, text) : text;
}
