import { constants, copyFileSync, existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fromBufferPromise } from 'yauzl';
import {
  type HandInScore,
  handInFileName,
  parseRecordedScores,
  parseSignature,
} from '../../classroom/index.ts';
import { projectEntry } from '../../grader/index.ts';
import { t } from '../../text/messages.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';
import { formatEarnedPoints } from '../plan/assignment-status.ts';

/**
 * Copies the archive at `path` to a new name, unless one with these scores is at least as good in
 * every exercise and has the same name on it. Returns a warning if it did. Refusing to continue would
 * break scripts, and could leave a student without an archive at the deadline.
 */
export async function keepBetterArchive(
  path: string,
  scores: readonly HandInScore[],
  from: string = '',
): Promise<string | null> {
  if (!existsSync(path)) return null;
  const note = await readNote(path).catch(() => '');
  const name = parseSignature(Buffer.from(note));
  // In a shared folder, every student's archive has the same file name.
  if (name && from && name !== from)
    return t('The previous archive was from "{name}", so it was kept as {path}', {
      name,
      path: keepCopy(path),
    });
  const before = parseRecordedScores(note);
  // An assignment that has only goals has no scores either.
  if (before.size === 0 && (scores.length > 0 || !note))
    return t(
      "Couldn't compare the new archive with the file that it replaced, which is now {path}",
      { path: keepCopy(path) },
    );
  const after = new Map(scores.map((score) => [score.file, score]));
  const losses = [...before].flatMap(([file, old]) => {
    const score = after.get(file) ?? { file, outcome: 'missing', points: null };
    return getRank(score) < getRank(old)
      ? `  ${file}  ${formatScore(old)} -> ${formatScore(score)}`
      : [];
  });
  if (losses.length === 0) return null;
  return [
    t('Warning: the new archive is worse than the previous one in these exercises:'),
    ...losses,
    t('The previous archive was kept as {path}', { path: keepCopy(path) }),
  ].join('\n');
}

/** Returns a file's share of the points, or -1 if it's missing. */
function getRank({ outcome, points }: HandInScore): number {
  if (points) return points.earned / points.worth;
  return outcome === 'missing' ? -1 : 0;
}

function formatScore({ file, outcome, points }: HandInScore): string {
  if (file === projectEntry && outcome === 'graded') return t('archive::included');
  if (outcome === 'graded') return formatEarnedPoints(points ?? { earned: 0, worth: 0 });
  return outcome === 'missing' ? t('archive::missing') : t("archive::doesn't run");
}

async function readNote(path: string): Promise<string> {
  const zip = await fromBufferPromise(readFileSync(path), { lazyEntries: true });
  const chunks: Buffer[] = [];
  for await (const entry of zip.eachEntry()) {
    if (entry.fileName === handInFileName) {
      for await (const chunk of await zip.openReadStreamPromise(entry)) chunks.push(chunk);
    }
  }
  return Buffer.concat(chunks).toString();
}

function keepCopy(path: string): string {
  for (let number = 1; ; number++) {
    const copy = path.replace(/(\.zip)?$/i, `-previous-${number}$1`);
    if (existsSync(copy)) continue;
    withDiskErrors(dirname(path), () => copyFileSync(path, copy, constants.COPYFILE_EXCL));
    return copy;
  }
}
