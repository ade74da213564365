import { setTimeout as wait } from 'node:timers/promises';
import { type CollectedLine, findCollectedLines } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { makeVisible } from '../../../text/index.ts';
import { printData, printText } from '../../terminal.ts';
import { type ClusterOptions, findClusterRoot } from './cluster-here.ts';

interface LogsOptions extends ClusterOptions {
  readonly namespace?: string;
  readonly pod?: string;
  readonly container?: string;
  readonly selector?: string;
  readonly grep?: string;
  readonly since?: string;
  readonly tail?: number;
  readonly follow?: boolean;
  readonly timestamps?: boolean;
  readonly json?: boolean;
}

/** Within this time, a line arrives. */
const patienceMs = 1000;
/** So often it looks for new lines. */
const followMs = 300;

/** Searches the collected logs of the cluster, which also runs without it. */
export async function logs({ grep, since, ...options }: LogsOptions): Promise<void> {
  const found = await findCollectedLines(await findClusterRoot(options), {
    ...options,
    ...(grep !== undefined && { text: grep }),
    ...(since !== undefined && { since: Date.now() - readDuration(since) }),
  }).catch(refuse);
  const print = (lines: readonly CollectedLine[]) =>
    printData(makeVisible(lines.map((line) => showLine(line, options)).join('')));
  let lines = inOrder(found.read());
  if (lines.length === 0) {
    // What was printed just now is still on its way.
    await wait(patienceMs);
    lines = inOrder(found.read());
  }
  print(options.tail ? lines.slice(-options.tail) : lines);
  if (!options.follow && lines.length === 0) printText('No lines found.\n', process.stderr);
  while (options.follow) {
    await wait(followMs);
    print(inOrder(found.read()));
  }
}

/** `90s`, `10m` or `1h30m` in milliseconds. Throws UsageError. */
export function readDuration(text: string): number {
  const units: Record<string, number> = { s: 1000, m: 60_000, h: 3_600_000 };
  if (!/^(\d+[smh])+$/.test(text))
    throw new UsageError(
      `${JSON.stringify(text)} isn't a valid duration.`,
      'For example: --since 10m',
    );
  const parts = text.match(/\d+[smh]/g)!;
  return parts.reduce((sum, part) => sum + Number.parseInt(part, 10) * units[part.at(-1)!]!, 0);
}

/** Containers are collected one after the other, so their lines must be sorted. */
function inOrder(lines: Iterable<CollectedLine>): CollectedLine[] {
  return [...lines].sort((one, other) =>
    one.time === other.time ? 0 : one.time < other.time ? -1 : 1,
  );
}

function showLine(line: CollectedLine, { timestamps, json }: LogsOptions): string {
  if (json) return `${JSON.stringify(line)}\n`;
  const { time, namespace, pod, container, text } = line;
  return `${timestamps ? `${time} ` : ''}${namespace}/${pod}/${container}: ${text}\n`;
}

function refuse(error: Error): never {
  if (error.name !== 'SelectorSyntaxError') throw error;
  throw new UsageError(error.message, 'For example: --selector app=web');
}
