import { closeSync, openSync, readSync } from 'node:fs';
import type { FileChunk } from '../../kubernetes/components/log-collector/request.ts';
import type { ContainerLogInfo, LogFolder } from '../../runtime/log/log-folder.ts';

/** A log, and the node on which it lies. */
export interface NodeLog extends ContainerLogInfo {
  /** As the node knows it: `/var/log/pods/...`. */
  readonly path: string;
  readonly node: string;
  readonly folder: LogFolder;
}

/** So much is read at once. */
const mostBytes = 262_144;

/** All logs of all nodes. */
export function findNodeLogs(folders: ReadonlyMap<string, LogFolder>): NodeLog[] {
  return [...folders].flatMap(([node, folder]) =>
    folder.list().map((log) => ({ ...log, node, folder, path: `/var/log/pods/${log.name}` })),
  );
}

/** What lies in a file up to a size, with one character for each byte. A file that is gone has nothing. */
export function readPlace(
  logs: readonly NodeLog[],
  { file, position }: Pick<FileChunk, 'file' | 'position'>,
  size: number,
): FileChunk {
  const found = logs.flatMap(({ files }) => files).find(({ id }) => id === file);
  const chunk = Buffer.alloc(Math.max(0, Math.min(mostBytes, size - position)));
  const length = found ? readChunk(found.path, chunk, position) : 0;
  return { file, position, text: chunk.toString('latin1', 0, length) };
}

function readChunk(path: string, chunk: Buffer, position: number): number {
  try {
    const file = openSync(path, 'r');
    const length = readSync(file, chunk, 0, chunk.length, position);
    closeSync(file);
    return length;
  } catch {
    return 0;
  }
}
