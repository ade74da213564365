import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createTreeReader, readOr } from '../../runtime/pod/process-usage.ts';
import { readStat } from '../../runtime/shim/process-table.ts';

const sampleIntervalMs = 100;
/** The judge reads the clock far more often, unless it's paused or waiting for the cluster. */
const maxGapMs = 100;
/** Enough to even out a loop of short commands, and too little to shorten a later pause. */
const maxUnspentMs = 500;
/** A thread that's runnable, waiting for the disk, or stopped. */
const awakeStates = /[RDTt]/;

/**
 * The controller's own time. It runs while the controller sleeps or computes, and stops while the
 * controller, the judge or the cluster is paused or waits for a processor. Without /proc, it only
 * leaves out the gaps between two readings, so whoever waits for it must keep reading it.
 */
export class FairClock {
  /** The CPU time of every process that it has tracked. */
  cpuMs = 0;
  #nowMs = 0;
  #readAt = performance.now();
  /** The share of wall-clock time that counts, until the next sample. */
  #rate = 1;
  #sample = { at: performance.now(), judgeWaitMs: readJudgeWaitMs() };
  #tracked: { readonly pid: number; cpuMs: number } | undefined;
  /** CPU time that hasn't moved the clock yet. */
  #unspentMs = 0;

  /** From now on, the controller is this process and its descendants. */
  track(pid: number | undefined): void {
    this.#tracked = pid && existsSync('/proc/self/stat') ? { pid, cpuMs: 0 } : undefined;
  }

  /** Returns the time in milliseconds. */
  now(): number {
    const at = performance.now();
    if (at - this.#sample.at >= sampleIntervalMs) this.#updateRate(at);
    this.#nowMs += Math.min(at - this.#readAt, maxGapMs) * this.#rate;
    this.#readAt = at;
    return this.#nowMs;
  }

  #updateRate(at: number): void {
    const judgeWaitMs = readJudgeWaitMs();
    const elapsedMs = at - this.#sample.at;
    const waitedMs = judgeWaitMs - this.#sample.judgeWaitMs;
    this.#sample = { at, judgeWaitMs };
    const { isAwake, usedMs } = this.#measureController();
    this.cpuMs += usedMs;
    this.#unspentMs = Math.min(this.#unspentMs + usedMs, maxUnspentMs);
    if (isAwake) {
      const spentMs = Math.min(this.#unspentMs, elapsedMs);
      this.#unspentMs -= spentMs;
      this.#rate = spentMs / elapsedMs;
    } else {
      // It may only be asleep because the judge hasn't passed on its response yet.
      this.#rate = Math.max(0, 1 - waitedMs / elapsedMs);
    }
  }

  /** A child that has exited since the last sample has left its CPU time with its parent. */
  #measureController(): { isAwake: boolean; usedMs: number } {
    const tracked = this.#tracked;
    if (!tracked) return { isAwake: false, usedMs: 0 };
    const tree = createTreeReader()(tracked.pid);
    const totalMs = tree.reduce((sum, { cpuSeconds }) => sum + cpuSeconds * 1000, 0);
    const usedMs = Math.max(0, totalMs - tracked.cpuMs);
    tracked.cpuMs = totalMs;
    return { isAwake: tree.some(({ pid }) => hasAwakeThread(pid)), usedMs };
  }
}

/** A Go program's main thread usually sleeps while the others work. */
function hasAwakeThread(pid: number): boolean {
  return readOr(() => readdirSync(`/proc/${pid}/task`), []).some((thread) =>
    readOr(() => awakeStates.test(readStat(Number(thread))[0]!), false),
  );
}

/** Returns how long this thread has waited for a processor so far, or 0 if the host doesn't say. */
function readJudgeWaitMs(): number {
  const text = readOr(() => readFileSync('/proc/thread-self/schedstat', 'latin1'), '0 0');
  return Number(text.split(' ')[1]) / 1e6;
}
