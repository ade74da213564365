import { setTimeout as wait } from 'node:timers/promises';
import { findCollectedLines, type LogLine } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { t } from '../../../text/messages.ts';
import { printData, printText } from '../../terminal.ts';
import { type ClusterOptions, findClusterRoot } from './current-cluster.ts';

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

/** The longest that the log collector takes to pick up a line. */
const collectionDelayMs = 1000;
/** How often `--follow` polls for new lines. */
const followIntervalMs = 300;

/** Searches the cluster's collected logs. Works even when the cluster isn't running. */
export async function logs({ grep, since, ...options }: LogsOptions): Promise<void> {
  const reader = await findCollectedLines(await findClusterRoot(options), {
    ...options,
    ...(grep !== undefined && { text: grep }),
    ...(since !== undefined && { since: Date.now() - parseDurationMs(since) }),
  }).catch(rethrowSelectorError);
  const print = (lines: readonly LogLine[]) =>
    printData(escapeControlChars(lines.map((line) => formatLine(line, options)).join('')));
  let lines = sortByTime(reader.read());
  if (lines.length === 0) {
    // A line that was just logged may not have been collected yet.
    await wait(collectionDelayMs);
    lines = sortByTime(reader.read());
  }
  print(options.tail ? lines.slice(-options.tail) : lines);
  if (!options.follow && lines.length === 0) printText(`${t('No lines found.')}\n`, process.stderr);
  while (options.follow) {
    await wait(followIntervalMs);
    print(sortByTime(reader.read()));
  }
}

/** Parses a duration such as `90s`, `10m` or `1h30m` into milliseconds. Throws UsageError. */
export function parseDurationMs(text: string): number {
  const units: Record<string, number> = { s: 1000, m: 60_000, h: 3_600_000 };
  if (!/^(\d+[smh])+$/.test(text))
    throw new UsageError(
      t("{text} isn't a valid duration.", { text: JSON.stringify(text) }),
      t('For example: --since 10m'),
    );
  const parts = text.match(/\d+[smh]/g)!;
  return parts.reduce((sum, part) => sum + Number.parseInt(part, 10) * units[part.at(-1)!]!, 0);
}

/** Sorts lines by time, because the collector reads one container at a time. */
function sortByTime(lines: Iterable<LogLine>): LogLine[] {
  return [...lines].sort((a, b) => (a.time === b.time ? 0 : a.time < b.time ? -1 : 1));
}

function formatLine(line: LogLine, { timestamps, json }: LogsOptions): string {
  if (json) return `${JSON.stringify(line)}\n`;
  const { time, namespace, pod, container, file, text } = line;
  const source = file ?? `${namespace}/${pod}/${container}`;
  return `${timestamps ? `${time} ` : ''}${source}: ${text}\n`;
}

function rethrowSelectorError(error: Error): never {
  if (error.name !== 'SelectorSyntaxError') throw error;
  throw new UsageError(error.message, t('For example: --selector app=web'));
}
