// The rule for every write to a learner's code. A missing file or an untouched stub may be filled
// in. Anything else is saved first (see replace-files.ts), and the learner is asked if an exercise
// would lose points, or if work would be replaced that they don't expect to lose.
import { existsSync } from 'node:fs';
import type { Exercise } from '../../exercises/index.ts';
import { readSources, type Sources } from '../../grader/index.ts';
import { joinItems, t } from '../../text/messages.ts';
import { gradeFiles, recallVerdict } from '../grading/save-grading.ts';
import { isStarted, isUntouched } from '../saved-stub.ts';
import { learnerFile } from '../workspace.ts';
import { toSources } from './file-content.ts';
import { formatScore, rankScore } from './format-version.ts';
import { gradeSources, type VersionScope } from './grade-version.ts';
import { getVersionId, hashFiles, type Score } from './log.ts';
import { type Replacement, selectChanges } from './replace-files.ts';
import { isScoreCurrent, listVersions, toScore } from './versions.ts';

/** A reason to ask before a replacement. */
export interface Risk {
  readonly files: readonly string[];
  /** A sentence that's true both before and after the replacement. */
  readonly message: string;
  /** Set if both apply: points are lost, in work that the learner doesn't expect to lose. */
  readonly isSevere: boolean;
}

/** What it takes to find out how a replacement affects each exercise. */
export interface RiskScope extends VersionScope {
  readonly catalog: readonly Exercise[];
}

/** Returns the reasons to ask the learner before a replacement. */
export async function findRisks(scope: RiskScope, replacement: Replacement): Promise<Risk[]> {
  const { workspace, catalog } = scope;
  const overwritten = [...selectChanges(workspace, replacement.files).keys()].filter((file) =>
    holdsWork(scope, file),
  );
  if (overwritten.length === 0) return [];
  const risks: Risk[] = [];
  const target = catalog.find(({ id }) => id === replacement.exercise.id);
  for (const exercise of catalog.filter((each) => each !== target)) {
    const sources = readSources(workspace.dir, exercise.file);
    const files = overwritten.filter((file) => sources.has(file));
    risks.push(...(await findRisk(scope, replacement, exercise, files)));
  }
  // Whoever resets an exercise has chosen its score, but may have forgotten about its imports.
  if (target && replacement.reason !== 'reset')
    risks.unshift(...(await findRisk(scope, replacement, target, overwritten)));
  else {
    const rest = overwritten.filter((file) => !risks.some(({ files }) => files.includes(file)));
    risks.push(...findUnexpected(replacement, rest));
  }
  return [...new Map(risks.map((risk) => [risk.message, risk])).values()];
}

function holdsWork({ workspace, catalog }: RiskScope, file: string): boolean {
  const exercise = catalog.find((each) => each.file === file);
  if (exercise && isUntouched(workspace, exercise)) return false;
  return existsSync(learnerFile(workspace, { file }));
}

/** Returns the risk, if any, that replacing `files` poses to one exercise. */
async function findRisk(
  scope: RiskScope,
  replacement: Replacement,
  exercise: Exercise,
  files: readonly string[],
): Promise<Risk[]> {
  if (files.length === 0) return [];
  const unexpected = findUnexpected(replacement, files);
  const loss = await findLoss(scope, exercise, toSources(replacement.files));
  if (!loss) return unexpected;
  const values = { files: joinItems(files), id: exercise.id, ...loss };
  const message = t('Replacing {files} takes {id} from {before} to {after}.', values);
  return [{ files, message, isSevere: unexpected.length > 0 }];
}

function findUnexpected({ expected }: Replacement, overwritten: readonly string[]): Risk[] {
  const files = overwritten.filter((file) => !expected.includes(file));
  const message = t("The restored version doesn't have your changes to {files}.", {
    files: joinItems(files),
  });
  return files.length > 0 ? [{ files, message, isSevere: false }] : [];
}

/** Returns the exercise's scores, formatted, if writing `files` would lower it. */
async function findLoss(
  scope: RiskScope,
  exercise: Exercise,
  files: Sources,
): Promise<{ before: string; after: string } | null> {
  const { workspace, getGrader } = scope;
  if (!isStarted(workspace, exercise)) return null;
  const record =
    recallVerdict(workspace, exercise) ??
    (await gradeFiles(await getGrader(), workspace, { exercise, owner: workspace.id }));
  const before = toScore(record);
  if (rankScore(before) === 0) return null;
  const after = await findScore(scope, exercise, readSources(workspace.dir, exercise.file, files));
  if (rankScore(after) >= rankScore(before)) return null;
  return { before: formatScore(before), after: formatScore(after) };
}

/** Looks up the score of files that aren't in the workspace, or else grades them. */
async function findScore(
  scope: RiskScope,
  exercise: Exercise,
  sources: Sources,
): Promise<Score | undefined> {
  const id = getVersionId(hashFiles(sources));
  const saved = listVersions(scope.workspace, exercise).find((version) => version.id === id);
  if (saved && isScoreCurrent(exercise, saved)) return saved.score;
  return gradeSources(scope, exercise, sources);
}
