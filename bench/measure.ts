import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { reportWaitingFor } from './report-waiting-for.ts';

/** Runs `work` repeatedly and returns the duration of each run in milliseconds. */
export async function timeRuns(runs: number, work: () => unknown): Promise<number[]> {
  const durations: number[] = [];
  for (let run = 0; run < runs; run++) {
    const started = performance.now();
    await work();
    durations.push(performance.now() - started);
  }
  return durations;
}

/**
 * Runs the measurements interleaved (A B A B), so that they see the same noise, and returns the
 * samples of each.
 */
export async function measureInterleaved<K extends string>(
  rounds: number,
  contenders: Record<K, () => number | Promise<number>>,
): Promise<Record<K, number[]>> {
  const names = Object.keys(contenders) as K[];
  const samples = Object.fromEntries(names.map((name) => [name, [] as number[]])) as Record<
    K,
    number[]
  >;
  for (let round = 0; round < rounds; round++) {
    for (const name of names) samples[name].push(await contenders[name]());
  }
  return samples;
}

/** Times the contenders interleaved, in milliseconds, after one warm-up run each. */
export async function timeInterleaved<K extends string>(
  rounds: number,
  contenders: Record<K, () => unknown>,
): Promise<Record<K, number[]>> {
  const names = Object.keys(contenders) as K[];
  const timed = names.map((name) => [name, async () => (await timeRuns(1, contenders[name]))[0]!]);
  for (const name of names) await contenders[name]();
  return measureInterleaved(rounds, Object.fromEntries(timed) as Record<K, () => Promise<number>>);
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

/** Runs a program synchronously and throws if it exits with an unexpected code. */
export function runSync(
  program: string,
  args: readonly string[],
  expectedCode = 0,
  env = process.env,
): void {
  reportWaitingFor(`${[program, ...args].map((word) => basename(word)).join(' ')} to exit`);
  const { status, stderr } = spawnSync(program, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    env,
    encoding: 'utf8',
  });
  if (status !== expectedCode)
    throw new Error(`${program} ${args.join(' ')} exited with ${status}: ${stderr}`);
}

/** Calls `task` `count` times with the given concurrency and returns the calls per second. */
export async function measureThroughput(
  count: number,
  concurrency: number,
  task: () => Promise<unknown>,
): Promise<number> {
  let remaining = count;
  const started = performance.now();
  await Promise.all(
    Array.from({ length: concurrency }, async () => {
      while (remaining-- > 0) await task();
    }),
  );
  return count / ((performance.now() - started) / 1000);
}
