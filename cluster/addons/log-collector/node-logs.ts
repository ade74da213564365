import { closeSync, openSync, readSync } from 'node:fs';
import type { FileChunk } from '../../kubernetes/components/log-collector/request.ts';
import type { ContainerLogInfo, LogFolder } from '../../runtime/log/log-folder.ts';

/** A container's log and the node that it's on. */
export interface NodeLog extends ContainerLogInfo {
  /** The path as the node sees it, `/var/log/pods/...`. */
  readonly path: string;
  readonly node: string;
  readonly folder: LogFolder;
}

const maxChunkBytes = 262_144;

/** Lists the container logs of all nodes. */
export function findNodeLogs(folders: ReadonlyMap<string, LogFolder>): NodeLog[] {
  return [...folders].flatMap(([node, folder]) =>
    folder.list().map((log) => ({ ...log, node, folder, path: `/var/log/pods/${log.name}` })),
  );
}

/**
 * Reads a chunk of a log file from `position`, stopping at offset `size`. The text has one
 * character per byte, and is empty if the file is gone.
 */
export function readLogChunk(
  logs: readonly NodeLog[],
  { file, position }: Pick<FileChunk, 'file' | 'position'>,
  size: number,
): FileChunk {
  const logFile = logs.flatMap(({ files }) => files).find(({ id }) => id === file);
  const chunk = Buffer.alloc(Math.max(0, Math.min(maxChunkBytes, size - position)));
  const length = logFile ? readInto(logFile.path, chunk, position) : 0;
  return { file, position, text: chunk.toString('latin1', 0, length) };
}

function readInto(path: string, chunk: Buffer, position: number): number {
  try {
    const file = openSync(path, 'r');
    const length = readSync(file, chunk, 0, chunk.length, position);
    closeSync(file);
    return length;
  } catch {
    return 0;
  }
}
