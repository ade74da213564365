import { ansiPaint, plainPaint } from '../../grader/index.ts';
import {
  type DiffLine,
  diffWithStub,
  diffWithText,
  hasPassed,
  unifiedText,
} from '../../learner/index.ts';
import { makeVisible } from '../../text/index.ts';
import { findExercise } from '../find-exercise.ts';
import { openSession } from '../session.ts';
import { printColored, shouldUseColor } from '../terminal.ts';
import { referenceText } from './solution.ts';

interface DiffOptions {
  readonly workspace?: string;
}

const tones = { added: 'good', removed: 'bad', place: 'link', same: null } as const;

/** Prints what the learner changed in the stub and, after a pass, what it has otherwise than the reference. */
export async function diff(id: string, options: DiffOptions): Promise<void> {
  const { workspace, catalog, progress } = await openSession(options.workspace);
  const exercise = findExercise(catalog, id);
  const { file } = exercise;
  const changes = unifiedText(
    diffWithStub(workspace, exercise),
    { before: `stub ${file}`, after: `yours ${file}` },
    paintDiffLine,
  );
  printColored(changes || `${file} is identical to the stub.\n`);
  if (!hasPassed(progress.read(), exercise.id)) return;
  const against = diffWithText(workspace, exercise, referenceText(exercise));
  const reference = unifiedText(
    against,
    { before: `reference ${file}`, after: `yours ${file}` },
    paintDiffLine,
  );
  printColored(`\n${reference || 'Your file is identical to the reference solution.\n'}`);
}

function paintDiffLine(kind: DiffLine['kind'], line: string): string {
  const tone = tones[kind];
  const text = makeVisible(line);
  return tone ? (shouldUseColor() ? ansiPaint : plainPaint)(tone, text) : text;
}
