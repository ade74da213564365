import { type Stats, statfsSync, statSync } from 'node:fs';
import type { Container } from 'course/kit';
import { readJson } from '../../supervisor/store/read-json.ts';
import { replaceFile } from '../../supervisor/store/replace-file.ts';
import { evictForShortage, minAvailableBytes, minBlamedBytes } from './file-limits.ts';
import type { LocalPod } from './local-pod.ts';
import { listFiles, listOpenFiles, sumFileBytes } from './measure-files.ts';
import { createTreeReader, type ReadTree, readOr, readWrittenBytes } from './process-usage.ts';

/** A fast disk's speed. The next check comes before such a writer could reach the threshold. */
const maxBytesPerMs = 4_000_000;
const minIntervalMs = 100;
const maxIntervalMs = 5000;
/** Measuring Pods is expensive, so it waits until a low disk has lost this much more. */
const stepBytes = 2 ** 20;
/** How much of what an evicted Pod wrote may remain before its replacement starts. */
const leftoverBytes = 10 * 2 ** 20;
/** Some file systems round modification times down. */
const timestampSlackMs = 1000;

/** The file system that holds one of the cluster's directories. */
interface FileSystem {
  readonly device: number;
  readonly availableBytes: number;
}

/** What's known about one Pod's use of the disk. */
interface PodUsage {
  readonly startedAt: number;
  /** The directories of its writable `hostPath` and persistent volumes. */
  readonly volumes: Set<string>;
  /** Whether another Pod could write to one of them, so that their files may not be this Pod's. */
  isSharing: boolean;
  /** The size of the files that are older than the Pod, when they were first measured. */
  inheritedBytes?: number;
  /** What it had written at the last measurement. Unknown while there's enough space. */
  bytes: number | undefined;
}

/**
 * Keeps Pods from filling the host's disk, which all nodes share. While space is low, it evicts
 * each Pod that has written a lot and is still growing. A real kubelet would also evict others, but
 * here the cause is usually outside the cluster. Logs don't count, because rotation limits them.
 */
export class DiskMonitor {
  readonly #folders: readonly string[];
  readonly #pods = new Map<LocalPod, PodUsage>();
  /** The commands of evicted Pods, each with the shortfall at which it may run again. */
  readonly #evictedCommands: Map<string, number>;
  readonly #evictionsFile: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #checkedAt = Date.now();
  /** How far the disks are below the threshold: the least value since Pods were last measured. */
  #shortfall = 0;

  /**
   * `folders` hold the Pods' own files and their volumes, possibly on different disks.
   * `evictionsFile` lets replacements keep waiting after the cluster restarts.
   */
  constructor(folders: readonly string[], evictionsFile?: string) {
    this.#folders = folders;
    this.#evictionsFile = evictionsFile;
    const saved = evictionsFile && readJson(evictionsFile);
    this.#evictedCommands = new Map(Object.entries(saved ?? {}));
  }

  /** Watches a Pod until it stops. Call this for each container, with its writable volumes. */
  watch(pod: LocalPod, volumes: readonly string[]): void {
    const usage = this.#pods.get(pod) ?? this.#add(pod);
    for (const volume of volumes) {
      usage.volumes.add(volume);
      for (const other of this.#pods.values()) {
        if (other === usage || ![...other.volumes].some((each) => overlap(each, volume))) continue;
        other.isSharing = true;
        usage.isSharing = true;
      }
    }
    this.#timer ??= setTimeout(() => this.check(), minIntervalMs).unref();
  }

  /**
   * Returns true for the replacement of an evicted Pod, until that Pod's space has been freed. A
   * volume's files are never deleted, so a series of replacements would use up the rest of the disk.
   */
  mustWait(container: Container): boolean {
    const command = formatCommand(container);
    if (this.#evictedCommands.has(command)) this.check();
    return this.#shortfall > (this.#evictedCommands.get(command) ?? Infinity);
  }

  /** Evicts the Pods that are filling a disk, and schedules the next check. */
  check(): void {
    const startedAt = performance.now();
    const disks = this.#folders.flatMap(readFileSystem);
    const low = disks.filter(({ availableBytes }) => availableBytes < minAvailableBytes);
    const shortfall = low.reduce((sum, each) => sum + minAvailableBytes - each.availableBytes, 0);
    const isShrinking = shortfall >= this.#shortfall + stepBytes;
    if (isShrinking || shortfall < this.#shortfall) this.#shortfall = shortfall;
    if (isShrinking) this.#evictWriters(low);
    if (low.length === 0) this.#forgetShortage();
    this.#checkedAt = Date.now();
    this.#schedule(disks, performance.now() - startedAt);
  }

  #add(pod: LocalPod): PodUsage {
    const usage = { startedAt: Date.now(), volumes: new Set<string>(), isSharing: false, bytes: 0 };
    this.#pods.set(pod, usage);
    void pod.process.exited.then(() => this.#pods.delete(pod));
    return usage;
  }

  #schedule(disks: readonly FileSystem[], elapsedMs: number): void {
    const safeMs = (getLeastAvailable(disks) - minAvailableBytes) / maxBytesPerMs;
    // A Pod with very many files mustn't keep the daemon busy.
    const delayMs = Math.min(maxIntervalMs, Math.max(minIntervalMs, safeMs, 4 * elapsedMs));
    clearTimeout(this.#timer);
    this.#timer = this.#pods.size > 0 ? setTimeout(() => this.check(), delayMs).unref() : undefined;
  }

  #forgetShortage(): void {
    for (const usage of this.#pods.values()) usage.bytes = undefined;
    if (this.#evictedCommands.size === 0) return;
    this.#evictedCommands.clear();
    this.#saveEvictions();
  }

  #saveEvictions(): void {
    if (!this.#evictionsFile) return;
    try {
      replaceFile(this.#evictionsFile, JSON.stringify(Object.fromEntries(this.#evictedCommands)));
    } catch {
      // The disk is completely full, which mustn't prevent the eviction.
    }
  }

  #evictWriters(low: readonly FileSystem[]): void {
    const availableBytes = getLeastAvailable(low);
    // Nothing can grow on a full disk, so there the first measurement has to decide.
    const assumedBytes = availableBytes < stepBytes ? 0 : Infinity;
    const readTree = createTreeReader();
    for (const [pod, usage] of this.#pods) {
      const { bytes, changedAt } = measureWrites(pod, usage, low, readTree);
      const isGrowing =
        bytes > (usage.bytes ?? assumedBytes) && changedAt > this.#checkedAt - timestampSlackMs;
      usage.bytes = bytes;
      if (!isGrowing || bytes <= minBlamedBytes) continue;
      const shortfallBefore = Math.max(0, this.#shortfall - bytes + leftoverBytes);
      for (const { container } of pod.runs)
        this.#evictedCommands.set(formatCommand(container), shortfallBefore);
      this.#saveEvictions();
      void evictForShortage(pod, 'ephemeral-storage', availableBytes);
    }
  }
}

/** Measures how much a Pod has added to these disks, and when its files there last changed. */
function measureWrites(
  { home, diskVolumes, process }: LocalPod,
  usage: PodUsage,
  disks: readonly FileSystem[],
  readTree: ReadTree,
): { bytes: number; changedAt: number } {
  const isOnDisks = ({ dev }: Stats) => disks.some(({ device }) => device === dev);
  const pids = process.pid === undefined ? [] : readTree(process.pid).map(({ pid }) => pid);
  const folders = [home, ...diskVolumes.values(), ...usage.volumes];
  const files = [...folders.flatMap(listFiles), ...pids.flatMap(listOpenFiles)].filter(isOnDisks);
  usage.inheritedBytes ??= sumFileBytes(files.filter((file) => file.birthtimeMs < usage.startedAt));
  const addedBytes = sumFileBytes(files) - usage.inheritedBytes;
  return {
    bytes: usage.isSharing ? Math.min(addedBytes, readWrittenBytes(pids)) : addedBytes,
    changedAt: files.reduce((latest, { ctimeMs }) => Math.max(latest, ctimeMs), 0),
  };
}

function readFileSystem(folder: string): FileSystem[] {
  return readOr(() => {
    const { blocks, bavail, bsize } = statfsSync(folder);
    // Some network and virtual file systems report no size at all.
    return blocks > 0 ? [{ device: statSync(folder).dev, availableBytes: bavail * bsize }] : [];
  }, []);
}

function getLeastAvailable(disks: readonly FileSystem[]): number {
  return Math.min(...disks.map(({ availableBytes }) => availableBytes));
}

function overlap(one: string, other: string): boolean {
  return `${one}/`.startsWith(`${other}/`) || `${other}/`.startsWith(`${one}/`);
}

function formatCommand({ name, image, command, args }: Container): string {
  return JSON.stringify([name, image, command, args]);
}
