import { createHash } from 'node:crypto';
import { closeSync, fchmodSync, futimesSync, openSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { t } from '../../../text/messages.ts';
import { invalidArchiveError } from './archive-error.ts';
import type { Budget } from './budget.ts';
import { type Chunks, type FileRange, readTar, type TarHeader } from './read-tar.ts';
import { sparseFileError, writeSparseFile } from './sparse-file.ts';

/** One path in a layer. It's absolute and normalized, and its parents have entries too. */
export type LayerEntry = { readonly path: string } & (
  | {
      readonly type: 'file' /** The name that its contents are stored under. */;
      readonly file: string;
    }
  /** A directory that the layer only implies has no mode of its own. */
  | { readonly type: 'directory'; readonly mode?: number }
  | { readonly type: 'symlink'; readonly target: string }
  /** A hard link to a path in a lower layer. */
  | { readonly type: 'link'; readonly target: string }
);

export interface ExtractedLayer {
  /** The digest and size of the uncompressed tar file. */
  readonly digest: string;
  readonly size: number;
  readonly entries: readonly LayerEntry[];
}

export interface ExtractOptions {
  /** An empty directory for the contents of the files. */
  readonly folder: string;
  readonly budget: Budget;
  readonly signal?: AbortSignal | undefined;
  /** Receives how many bytes of the range have been read. */
  readonly onProgress: (bytesRead: number) => void;
}

// Linux allows 255 bytes in a name and 4,096 in a path, which includes the path of our store.
const maxNameBytes = 255;
const maxPathBytes = 3000;
/** Devices and named pipes are left out, because only root can create most of them. */
const skippedTypes = ['character-device', 'block-device', 'fifo'];

/**
 * Stores a layer's files under numbers, and returns what belongs where. Nothing is created under a
 * name from the layer, so its paths and links can't lead anywhere. Throws UsageError.
 */
export async function extractLayer(
  range: FileRange,
  { folder, budget, signal, onProgress }: ExtractOptions,
): Promise<ExtractedLayer> {
  const hash = createHash('sha256');
  const entries = new Map<string, LayerEntry>();
  let size = 0;
  let fileCount = 0;
  const onData = (chunk: Buffer, bytesRead: number) => {
    budget.spend('bytes', chunk.length);
    size += chunk.length;
    hash.update(chunk);
    onProgress(bytesRead);
  };
  await readTar(range, { signal, onData }, async (header, contents) => {
    const path = toPath(header.pax?.['GNU.sparse.name'] ?? header.name);
    budget.spend('entries');
    budget.spend('pathBytes', path.length + (header.linkname?.length ?? 0));
    if (path === '/' || skippedTypes.includes(header.type!)) return;
    const entry = toEntry(path, header, entries, String(fileCount++));
    if (header.type === 'file' && entry.type === 'file')
      await saveFile(join(folder, entry.file), header, contents, budget);
    entries.set(path, entry);
  });
  addParents(entries, budget);
  return { digest: `sha256:${hash.digest('hex')}`, size, entries: [...entries.values()] };
}

function toEntry(
  path: string,
  { type, mode = 0, linkname }: TarHeader,
  earlier: ReadonlyMap<string, LayerEntry>,
  file: string,
): LayerEntry {
  // Of the types that the parser doesn't know, only this one appears in layers.
  if (type === null) throw sparseFileError(path);
  if (type === 'file') return { path, type, file };
  // We have to be able to fill and delete the directory.
  if (type === 'directory') return { path, type, mode: (mode & 0o1777) | 0o700 };
  if (type === 'symlink' && linkname && isValidPath(linkname))
    return { path, type, target: linkname };
  if (type === 'link' && linkname) {
    const target = toPath(linkname);
    const original = earlier.get(target) ?? { type, target };
    if (original.type !== 'directory') return { ...original, path };
  }
  throw invalidArchiveError(t("{path} is a kind of file that images can't have.", { path }));
}

function toPath(name: string): string {
  if (isValidPath(name) && !name.split('/').includes('..')) return posix.resolve('/', name);
  const path = JSON.stringify(name.slice(0, 200));
  throw invalidArchiveError(t('a layer has the invalid path {path}.', { path }));
}

function isValidPath(path: string): boolean {
  return (
    !path.includes('\0') &&
    Buffer.byteLength(path) <= maxPathBytes &&
    path.split('/').every((name) => Buffer.byteLength(name) <= maxNameBytes)
  );
}

/** Drops the setuid and setgid bits. The owner can always read the file, as root could. */
async function saveFile(
  path: string,
  header: TarHeader,
  contents: Chunks,
  budget: Budget,
): Promise<void> {
  const { mode = 0, mtime, pax } = header;
  const isSparse = Object.keys(pax ?? {}).some((key) => key.startsWith('GNU.sparse'));
  const fd = openSync(path, 'wx');
  try {
    if (isSparse) await writeSparseFile(path, header, contents, budget);
    else for await (const chunk of contents) writeFileSync(fd, chunk);
    fchmodSync(fd, (mode & 0o777) | 0o400);
    // Python recompiles a module whose time differs from that in its cached bytecode.
    if (mtime && mtime.getTime() >= 0) futimesSync(fd, mtime, mtime);
  } finally {
    closeSync(fd);
  }
}

/** Adds the directories that the entries imply. The loop also visits the ones that it adds. */
function addParents(entries: Map<string, LayerEntry>, budget: Budget): void {
  for (const child of entries.keys()) {
    const path = posix.dirname(child);
    const parent = entries.get(path);
    if (path === '/' || parent?.type === 'directory') continue;
    if (parent)
      throw invalidArchiveError(
        t("a layer has {child}, but {path} isn't a directory.", { child, path }),
      );
    budget.spend('entries');
    budget.spend('pathBytes', path.length);
    entries.set(path, { path, type: 'directory' });
  }
}
