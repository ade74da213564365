// Earlier releases read some uploads differently, and so gave them other keys. Such an upload keeps
// its key, because it would otherwise look like new work, which may be late.

import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import { hashTree } from '../../uploads/unpacking/hash-tree.ts';
import type { AttemptContents } from '../../uploads/unpacking/ingest-attempt.ts';

interface Upload extends Pick<UploadRecord, 'name' | 'serial' | 'evidence'> {
  readonly contents: AttemptContents;
}

/** Returns the key that an upload is stored under. `getKey` computes one for a set of its files. */
export function findFormerKey(
  upload: Upload,
  earlier: readonly UploadRecord[],
  getKey: (files: AttemptContents['files']) => string,
): string | undefined {
  const { files, imported } = upload.contents;
  // They overlooked helpers such as `dist/heap.ts`.
  const key =
    imported.size > 0 && getKey(new Map([...files].filter(([path]) => !imported.has(path))));
  const isSame = (one: UploadRecord): boolean =>
    one.key === key && (!one.recordedScores || hashTree(new Map(one.files)) === hashTree(files));
  return (earlier.find(isSame) ?? findRespelled(upload, earlier))?.key;
}

/** Finds the record of an upload whose paths were read in another code page. */
function findRespelled(
  { name, serial, evidence, contents }: Upload,
  earlier: readonly UploadRecord[],
): UploadRecord | undefined {
  if (!contents.files.keys().some((path) => /\P{ASCII}/u.test(path))) return undefined;
  const hashes = [...contents.files.values()].sort().join();
  return earlier.findLast(
    (one) =>
      one.name === name &&
      (one.serial ?? null) === (serial ?? null) &&
      one.evidence.handInMs === evidence.handInMs &&
      [...new Map(one.files).values()].sort().join() === hashes,
  );
}
