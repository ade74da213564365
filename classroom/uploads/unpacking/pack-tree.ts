import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { classifyProjectPath } from '../../../grader/index.ts';
import { toImportablePath, validatePath } from './classify-path.ts';
import { hashBytes, hashTree } from './hash-tree.ts';

/** Reads a submission's stored files, with their paths. */
export function readStoredFiles(dir: string): [path: string, content: Buffer][] {
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => [relative(dir, path), readFileSync(path)]);
}

/** Packs a submission's stored files into one buffer, for sending to another machine. */
export function packTree(dir: string): Buffer {
  const files = readStoredFiles(dir).map(([path, content]) => [path, content.toString('base64')]);
  return gzipSync(JSON.stringify(Object.fromEntries(files)));
}

/**
 * Unpacks the output of `packTree` into `trees/<tree>`. Throws if the files don't match the hash
 * `tree`.
 */
export function unpackTree(packed: Uint8Array, trees: string, tree: string): void {
  const files = new Map(
    Object.entries(JSON.parse(gunzipSync(packed).toString()) as Record<string, string>).map(
      ([path, text]) => [path, Buffer.from(text, 'base64')],
    ),
  );
  if (hashTree(hashFiles(files)) !== tree)
    throw new Error(`the files of submission ${tree} don't match its hash`);
  for (const path of files.keys()) {
    const isInProject = classifyProjectPath(path) === 'work' && validatePath(path) === null;
    if (!isInProject && toImportablePath(path) === null)
      throw new Error(`submission ${tree} contains the invalid path ${path}`);
  }
  storeTree(files, trees);
}

/** Writes files, by path, to `trees/<hash>` unless they're already there. Returns their hashes. */
export function storeTree(
  contents: ReadonlyMap<string, Buffer>,
  trees: string,
): { tree: string; files: ReadonlyMap<string, string> } {
  const files = hashFiles(contents);
  const tree = hashTree(files);
  if (existsSync(join(trees, tree))) return { tree, files };
  const dir = mkdtempSync(join(trees, '.new-'));
  try {
    for (const [path, content] of contents) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), content, { flag: 'wx' });
    }
    renameSync(dir, join(trees, tree));
  } catch (error) {
    rmSync(dir, { recursive: true, force: true });
    // Another process may have stored them at the same time.
    if (!existsSync(join(trees, tree))) throw error;
  }
  return { tree, files };
}

function hashFiles(contents: ReadonlyMap<string, Buffer>): Map<string, string> {
  return new Map([...contents.keys()].sort().map((path) => [path, hashBytes(contents.get(path)!)]));
}
