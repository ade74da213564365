import {
  closeSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  rmdirSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { PodIdentity } from '#small-cluster';

/** A file with a part of a log. */
export interface FoundFile {
  readonly path: string;
  /** Stays the same when the file gets another name. Another file has another one. */
  readonly id: string;
  readonly size: number;
}

/** The log of one run of a container. */
export interface FoundLog {
  /** Below the folder: `NAMESPACE_POD_UID/CONTAINER/0.log`. */
  readonly name: string;
  /** The oldest one first. The last one can still grow. */
  readonly files: readonly FoundFile[];
}

/** With a namespace and a uid, the name of a folder has at most 255 characters then. */
const longestName = 150;
/** With how many files that the kubelet has given up a collector can be behind, in bytes. */
const mostLeft = 50_000_000;

/**
 * `/var/log/pods` of a node. Files that the kubelet does not need any more are deleted at once, or, if a collector reads them,
 * when it has read them. A real kubelet does not wait: it keeps five files of 10 MiB, and a collector that is slower loses lines.
 */
export class LogFolder {
  readonly path: string;
  readonly #isCollected: boolean;
  /** Those that the kubelet has given up, the oldest first. */
  readonly #left = new Set<string>();

  constructor(path: string, isCollected = false) {
    this.path = path;
    this.#isCollected = isCollected;
    if (!isCollected) rmSync(path, { recursive: true, force: true });
    mkdirSync(path, { recursive: true });
    // What an earlier machine has left: nothing writes there any more.
    for (const { files } of this.list()) for (const file of files) this.#left.add(file.path);
  }

  /** The file into which a run of a container writes from now on. */
  takeFile({ namespace, name, uid }: PodIdentity, container: string, restartCount: number): string {
    const folder = `${namespace}_${name.slice(0, longestName)}_${uid}`;
    const path = join(this.path, folder, container, `${restartCount}.log`);
    // An earlier machine can have left a file of this name.
    this.#left.delete(path);
    return path;
  }

  /** The kubelet does not need this file any more. */
  discard(path: string): void {
    this.#left.add(path);
    let bytes = this.#isCollected ? 0 : mostLeft;
    for (const each of [...this.#left].toReversed()) {
      bytes += statSync(each, { throwIfNoEntry: false })?.size ?? 0;
      if (bytes >= mostLeft) this.#delete(each);
    }
  }

  /** The collector does not need this file any more. It is deleted if the kubelet does not either. */
  release(path: string): void {
    if (this.#left.has(path)) this.#delete(path);
  }

  /** All logs that are there now. */
  list(): FoundLog[] {
    const containers = foldersIn(this.path).flatMap(foldersIn);
    return containers.flatMap((container) => {
      const files = readdirSync(container);
      const current = new Set(files.map((file) => file.replace(/\.log.*$/, '.log')));
      return Array.from(current, (name) => ({
        name: relative(this.path, join(container, name)),
        files: statAll(container, [
          ...files.filter((file) => file.startsWith(`${name}.`)).toSorted(),
          ...files.filter((file) => file === name),
        ]),
      }));
    });
  }

  #delete(path: string): void {
    this.#left.delete(path);
    rmSync(path, { force: true });
    try {
      // Folders that are not empty stay.
      rmdirSync(dirname(path));
      rmdirSync(dirname(dirname(path)));
    } catch {}
  }
}

function foldersIn(path: string): string[] {
  const entries = readdirSync(path, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => join(path, name));
}

function statAll(folder: string, files: readonly string[]): FoundFile[] {
  return files.flatMap((file) => {
    const path = join(folder, file);
    const found = statSync(path, { throwIfNoEntry: false });
    return found ? [{ path, id: `${found.ino} ${readStart(path)}`.trim(), size: found.size }] : [];
  });
}

/** As long as the time of a line. */
const startBytes = 30;

/** The time of its first line. The inode alone is not enough, because a new file can get that of a deleted one. */
function readStart(path: string): string {
  const start = Buffer.alloc(startBytes);
  const file = openSync(path, 'r');
  const length = readSync(file, start, 0, startBytes, 0);
  closeSync(file);
  return start.toString('latin1', 0, length);
}
