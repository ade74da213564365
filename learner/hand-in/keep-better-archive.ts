import { constants, copyFileSync, existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fromBufferPromise } from 'yauzl';
import { type HandInScore, handInFileName, parseRecordedScores } from '../../classroom/index.ts';
import { t } from '../../text/messages.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';
import { formatEarnedPoints } from '../plan/assignment-status.ts';

/**
 * Copies the archive at `path` to a new name, unless one with these scores is at least as good in
 * every exercise. Returns a warning if it did. Refusing to continue would break scripts, and could
 * leave a student without an archive at the deadline.
 */
export async function keepBetterArchive(
  path: string,
  scores: readonly HandInScore[],
): Promise<string | null> {
  if (!existsSync(path)) return null;
  const before = parseRecordedScores(await readNote(path).catch(() => ''));
  if (before.size === 0)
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

function formatScore({ outcome, points }: HandInScore): string {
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
