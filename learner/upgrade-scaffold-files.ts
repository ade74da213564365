import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unlessMissing } from './disk/disk-errors.ts';
import { replaceManagedFile } from './disk/replace-file.ts';
import { workspaceFiles } from './workspace-files.ts';

/**
 * SHA-256 hashes of the files that earlier course versions generated. A file that still matches has
 * no learner edits and is safe to replace.
 */
const outdatedHashes: Readonly<Record<string, readonly string[]>> = {
  'package.json': ['4b049aad5addfe3e8888decd17a6013fd532b54305f02f9a8162a8a4033abc69'],
  'README.md': [
    '1abb27d6ce8a26f57f8004f07358fa45584a440d14660ce4aadb912364d8074e',
    'fb900662872e5a7cd67bd9b33570b949574a885ff67e1552e6c6e1a027295cb7',
    '0d30513f5134b5d9716e402ad17204bafe78ae43d8e2acb320568f350df73971',
  ],
};

/** Returns true unless the workspace has an unmodified file from an earlier course version. */
export function areScaffoldFilesCurrent(dir: string): boolean {
  return findOutdatedFiles(dir).length === 0;
}

/** Replaces unmodified files from earlier course versions with the current ones. */
export function upgradeScaffoldFiles(dir: string): void {
  for (const file of findOutdatedFiles(dir))
    replaceManagedFile(join(dir, file), workspaceFiles[file]!);
}

function findOutdatedFiles(dir: string): string[] {
  return Object.entries(outdatedHashes).flatMap(([file, hashes]) => {
    const text = unlessMissing(() => readFileSync(join(dir, file)), null);
    const hash = text && createHash('sha256').update(text).digest('hex');
    return hash && hashes.includes(hash) ? [file] : [];
  });
}
