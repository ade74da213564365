import {
  type DiffLine,
  diffWithStub,
  diffWithText,
  formatUnifiedDiff,
  hasPassed,
} from '../../learner/index.ts';
import { readReferenceSolution } from '../../presenter/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { openSession } from '../session.ts';
import { resolveExercise } from '../status.ts';
import { getPaint, printColored } from '../terminal.ts';

interface DiffOptions {
  readonly workspace?: string;
}

const tones = { added: 'good', removed: 'bad', 'hunk-header': 'link', same: null } as const;

/**
 * Prints the learner's changes to the stub and, once the exercise has passed, the differences from
 * the reference solution.
 */
export async function diff(id: string | undefined, options: DiffOptions): Promise<void> {
  const session = await openSession(options.workspace);
  const { workspace, progress } = session;
  const exercise = await resolveExercise(session, id);
  const { file } = exercise;
  const changes = formatUnifiedDiff(
    diffWithStub(workspace, exercise),
    { before: t('diff::stub {file}', { file }), after: t('diff::yours {file}', { file }) },
    colorDiffLine,
  );
  printColored(changes || `${t('{file} is identical to the stub.', { file })}\n`);
  if (!hasPassed(progress.read(), exercise.id)) return;
  const referenceDiff = diffWithText(workspace, exercise, readReferenceSolution(exercise));
  const referenceOutput = formatUnifiedDiff(
    referenceDiff,
    { before: t('diff::reference {file}', { file }), after: t('diff::yours {file}', { file }) },
    colorDiffLine,
  );
  const identical = `${t('Your file is identical to the reference solution.')}\n`;
  printColored(`\n${referenceOutput || identical}`);
}

function colorDiffLine(kind: DiffLine['kind'], line: string): string {
  const tone = tones[kind];
  const text = escapeControlChars(line);
  return tone ? getPaint()(tone, text) : text;
}
