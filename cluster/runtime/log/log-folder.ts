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
import type { PodIdentity } from '#kubernetes-logic';
import type { ReadableLog } from './log-cursor.ts';

/** One file of a container log, either rotated or current. */
export interface LogFileInfo {
  readonly path: string;
  /** Identifies the file, even after it's renamed. */
  readonly id: string;
  readonly size: number;
}

/** The log of one container run. */
export interface ContainerLogInfo {
  /** Relative to the log directory: `NAMESPACE_POD_UID/CONTAINER/0.log`. */
  readonly name: string;
  /** Oldest first. The last one may still grow. */
  readonly files: readonly LogFileInfo[];
}

/** The log of a run from before the machine restarted. */
interface InheritedLog {
  readonly uid: string;
  readonly container: string;
  readonly restartCount: number;
  readonly paths: readonly string[];
}

/** Keeps a directory name, which also includes the namespace and UID, within 255 characters. */
const maxPodNameLength = 150;
/** How much discarded log data is retained for a collector that has fallen behind. */
const maxRetainedBytes = 50_000_000;

/**
 * A node's `/var/log/pods`. Files that the kubelet discards are deleted immediately or, if there's
 * a log collector, once it has read them. A real kubelet doesn't wait: it keeps five files of 10
 * MiB, and a slow collector loses lines.
 */
export class LogFolder {
  readonly path: string;
  readonly #hasCollector: boolean;
  /** Files that the kubelet has discarded but that still exist, oldest first. */
  readonly #discarded = new Set<string>();
  /** Newest first. */
  #inherited: InheritedLog[];

  /** Of the logs that are already there, keeps those of `podUids`, the Pods that the kubelet has. */
  constructor(path: string, hasCollector = false, podUids: readonly string[] = []) {
    this.path = path;
    this.#hasCollector = hasCollector;
    if (!hasCollector) rmSync(path, { recursive: true, force: true });
    mkdirSync(path, { recursive: true });
    this.#inherited = this.list()
      .map(toInheritedLog)
      .toSorted((a, b) => b.restartCount - a.restartCount);
    this.#discardInherited(({ uid }) => !podUids.includes(uid));
  }

  /** Returns a container's logs from before the machine restarted, newest first. */
  findInherited(uid: string, container: string): ReadableLog[] {
    return this.#inherited
      .filter((log) => log.uid === uid && log.container === container)
      .map(({ paths }) => ({
        fileIndex: paths.length - 1,
        getPath: (index) => paths[index],
        closed: true,
        waitForOutput: async () => {},
      }));
  }

  /** Discards a removed Pod's logs from before the machine restarted. */
  forgetPod(uid: string): void {
    this.#discardInherited((log) => log.uid === uid);
  }

  /** Returns the path of the log file for a new container run. */
  claimFile(
    { namespace, name, uid }: PodIdentity,
    container: string,
    restartCount: number,
  ): string {
    const folder = `${namespace}_${name.slice(0, maxPodNameLength)}_${uid}`;
    const path = join(this.path, folder, container, `${restartCount}.log`);
    this.#discardInherited(
      (log) =>
        log.uid === uid && log.container === container && log.restartCount !== restartCount - 1,
    );
    // A file with this name may be left over from before a restart.
    this.#discarded.delete(path);
    return path;
  }

  /** Marks a file as no longer needed by the kubelet. */
  discard(path: string): void {
    this.#discarded.add(path);
    let bytes = this.#hasCollector ? 0 : maxRetainedBytes;
    for (const file of [...this.#discarded].toReversed()) {
      bytes += statSync(file, { throwIfNoEntry: false })?.size ?? 0;
      if (bytes >= maxRetainedBytes) this.#delete(file);
    }
  }

  /** Marks a file as read by the collector, and deletes it if the kubelet has discarded it. */
  release(path: string): void {
    if (this.#discarded.has(path)) this.#delete(path);
  }

  list(): ContainerLogInfo[] {
    const containers = listSubdirectories(this.path).flatMap(listSubdirectories);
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

  #discardInherited(matches: (log: InheritedLog) => boolean): void {
    for (const path of this.#inherited.filter(matches).flatMap(({ paths }) => paths))
      this.#discarded.add(path);
    this.#inherited = this.#inherited.filter((log) => !matches(log));
  }

  #delete(path: string): void {
    this.#discarded.delete(path);
    rmSync(path, { force: true });
    try {
      // Fails harmlessly if the directory isn't empty.
      rmdirSync(dirname(path));
      rmdirSync(dirname(dirname(path)));
    } catch {}
  }
}

function toInheritedLog({ name, files }: ContainerLogInfo): InheritedLog {
  const [, uid = '', container = '', restartCount] = /_([^_]+)\/(.+)\/(\d+)\.log$/.exec(name) ?? [];
  const paths = files.map(({ path }) => path);
  return { uid, container, restartCount: Number(restartCount), paths };
}

function listSubdirectories(path: string): string[] {
  const entries = readdirSync(path, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => join(path, name));
}

function statAll(folder: string, files: readonly string[]): LogFileInfo[] {
  return files.flatMap((file) => {
    const path = join(folder, file);
    const stats = statSync(path, { throwIfNoEntry: false });
    return stats
      ? [{ path, id: `${stats.ino} ${readFirstTimestamp(path)}`.trim(), size: stats.size }]
      : [];
  });
}

/** The length of a line's timestamp. */
const timestampBytes = 30;

/**
 * Reads the first line's timestamp. The inode alone doesn't identify a file, because inodes are
 * reused.
 */
function readFirstTimestamp(path: string): string {
  const start = Buffer.alloc(timestampBytes);
  const file = openSync(path, 'r');
  const length = readSync(file, start, 0, timestampBytes, 0);
  closeSync(file);
  return start.toString('latin1', 0, length);
}
