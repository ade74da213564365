import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { unpackTree } from '../uploads/unpacking/pack-tree.ts';
import type { SharedSubmissions } from './class-store.ts';

/**
 * Downloads a submission's files from the shared store into `trees`, unless they're already there.
 * `tree` is their content hash.
 */
export async function fetchTree(
  submissions: SharedSubmissions,
  trees: string,
  tree: string,
): Promise<void> {
  if (existsSync(join(trees, tree))) return;
  const packed = await submissions.get(tree);
  if (!packed)
    throw Object.assign(new Error(`the database lacks submission ${tree}`), { code: 'ENOENT' });
  mkdirSync(trees, { recursive: true });
  unpackTree(packed, trees, tree);
}
