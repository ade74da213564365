// Grades files that aren't in the workspace. A saved score only says what one version of the course
// thought of them, and an upgrade may be stricter.
import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import type { Grader, Sources } from '../../grader/index.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';
import { ensureOwnedDir } from '../disk/owner.ts';
import { isGraderFailure } from '../progress/exercise-progress.ts';
import { statePath, type Workspace } from '../workspace.ts';
import { toSources } from './file-content.ts';
import type { Score } from './log.ts';
import {
  isScoreCurrent,
  listOncePassed,
  readVersion,
  saveVersion,
  toScore,
  type Version,
} from './versions.ts';

/** What it takes to grade a workspace's versions. */
export interface VersionScope {
  readonly workspace: Workspace;
  /** Only called for code whose score isn't known yet. */
  readonly getGrader: () => Promise<Pick<Grader, 'grade'>>;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Regrades the versions that passed before an upgrade, the latest first, until one still passes.
 * Each is only regraded once. Throws UsageError for a disk error.
 */
export async function recheckPasses(scope: VersionScope, exercise: Exercise): Promise<void> {
  for (const version of listOncePassed(scope.workspace, exercise)) {
    const score = isScoreCurrent(exercise, version)
      ? version.score
      : await regrade(scope, exercise, version);
    if (!score || score.passed) return;
  }
}

async function regrade(
  scope: VersionScope,
  exercise: Exercise,
  version: Version,
): Promise<Score | undefined> {
  const sources = readVersion(scope.workspace, exercise, version);
  const score = sources ? await gradeSources(scope, exercise, toSources(sources)) : undefined;
  // The learner hasn't used this version again, so it must keep its place in the log.
  const at = version.gradedAt! + 0.5;
  if (score) saveVersion(scope.workspace, exercise, sources!, { event: 'graded', score, at });
  return score;
}

/** Grades a temporary copy of the files. Returns undefined if the grader fails. */
export async function gradeSources(
  { workspace, getGrader, signal }: VersionScope,
  exercise: Exercise,
  sources: Sources,
): Promise<Score | undefined> {
  const root = statePath(workspace.dir, 'tmp', randomUUID());
  try {
    withDiskErrors(workspace.dir, () => writeSources(root, sources));
    const request = { exercise, root, owner: workspace.id, pointsOnly: true, signal };
    const record = await (await getGrader()).grade(request);
    return isGraderFailure(record) ? undefined : toScore(record);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function writeSources(root: string, sources: Sources): void {
  for (const [file, content] of sources) {
    ensureOwnedDir(dirname(join(root, file)));
    writeFileSync(join(root, file), content);
  }
}
