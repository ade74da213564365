import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { nowWaitFor } from './waiting.ts';

/** Milliseconds that some work took, run after run. */
export async function timeRuns(runs: number, work: () => unknown): Promise<number[]> {
  const taken: number[] = [];
  for (let run = 0; run < runs; run++) {
    const started = performance.now();
    await work();
    taken.push(performance.now() - started);
  }
  return taken;
}

/** Asks peers in turn, A B A B, so that both meet the same noise; gives what each of them answered. */
export async function measureInTurn<K extends string>(
  turns: number,
  peers: Record<K, () => number | Promise<number>>,
): Promise<Record<K, number[]>> {
  const names = Object.keys(peers) as K[];
  const measured = Object.fromEntries(names.map((name) => [name, [] as number[]])) as Record<
    K,
    number[]
  >;
  for (let turn = 0; turn < turns; turn++)
    for (const name of names) measured[name].push(await peers[name]());
  return measured;
}

/** Milliseconds of peers in turn, after a first one that does not count. */
export async function timeInTurn<K extends string>(
  turns: number,
  peers: Record<K, () => unknown>,
): Promise<Record<K, number[]>> {
  const names = Object.keys(peers) as K[];
  const timed = names.map((name) => [name, async () => (await timeRuns(1, peers[name]))[0]!]);
  for (const name of names) await peers[name]();
  return measureInTurn(turns, Object.fromEntries(timed) as Record<K, () => Promise<number>>);
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

/** Runs a program to its end and throws when its exit code is another than the one expected. */
export function runToEnd(
  program: string,
  args: readonly string[],
  expected = 0,
  env = process.env,
): void {
  nowWaitFor(`the end of ${[program, ...args].map((word) => basename(word)).join(' ')}`);
  const { status, stderr } = spawnSync(program, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    env,
    encoding: 'utf8',
  });
  if (status !== expected)
    throw new Error(`${program} ${args.join(' ')} ended with ${status}: ${stderr}`);
}

/** Runs a program `count` times, `lanes` at once; gives runs per second. */
export async function countPerSecond(
  count: number,
  lanes: number,
  once: () => Promise<unknown>,
): Promise<number> {
  let left = count;
  const started = performance.now();
  await Promise.all(
    Array.from({ length: lanes }, async () => {
      while (left-- > 0) await once();
    }),
  );
  return count / ((performance.now() - started) / 1000);
}
