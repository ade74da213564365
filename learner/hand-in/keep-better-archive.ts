import { constants, copyFileSync, existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fromBufferPromise } from 'yauzl';
import { handInFileName, parseRecordedScores, type RecordedScore } from '../../classroom/index.ts';
import { t } from '../../text/messages.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';

/**
 * Copies the archive at `path` to a new name, unless one with this summary is at least as good in
 * every exercise. Returns a warning if it did. Refusing to continue would break scripts, and could
 * leave a student without an archive at the deadline.
 */
export async function keepBetterArchive(path: string, summary: string): Promise<string | null> {
  if (!existsSync(path)) return null;
  const before = parseRecordedScores(await readSummary(path).catch(() => ''));
  if (before.size === 0)
    return t(
      "Couldn't compare the new archive with the file that it replaced, which is now {path}",
      { path: keepCopy(path) },
    );
  const after = parseRecordedScores(summary);
  const losses = [...before].flatMap(([file, old]) => {
    const score = after.get(file) ?? { file, status: 'missing', points: null };
    return getRank(score) < getRank(old) ? `  ${file}  ${old.status} -> ${score.status}` : [];
  });
  if (losses.length === 0) return null;
  return [
    t('Warning: the new archive is worse than the previous one in these exercises:'),
    ...losses,
    t('The previous archive was kept as {path}', { path: keepCopy(path) }),
  ].join('\n');
}

/** Returns a file's share of the points, or -1 if it's missing. */
function getRank({ status, points }: RecordedScore): number {
  if (points) return points.earned / points.worth;
  return status.startsWith('missing') ? -1 : 0;
}

async function readSummary(path: string): Promise<string> {
  const zip = await fromBufferPromise(readFileSync(path), { lazyEntries: true });
  const chunks: Buffer[] = [];
  for await (const entry of zip.eachEntry())
    if (entry.fileName === handInFileName)
      for await (const chunk of await zip.openReadStreamPromise(entry)) chunks.push(chunk);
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
