import { readFileSync, statSync } from 'node:fs';

/**
 * The versions of each stub, by the learner's file. Versions share most of their lines, so each is
 * stored as ranges of indexes into `lines`, such as `0-11,40,13-39`. The newest comes first.
 */
export type StubHistory = Readonly<
  Record<string, { readonly versions: readonly string[]; readonly lines: readonly string[] }>
>;

/** The name of a history file, both in the course's `exercises/` and in a workspace's `.course/`. */
export const stubHistoryFile = 'stub-history.json';

const cache = new Map<string, { size: number; history: StubHistory }>();

/** Reads a history file. One that's missing or isn't JSON counts as empty. */
export function readStubHistory(path: string): StubHistory {
  // A history only grows, so its size shows whether it has changed.
  const size = statSync(path, { throwIfNoEntry: false })?.size;
  if (size === undefined) return {};
  try {
    if (cache.get(path)?.size !== size)
      cache.set(path, { size, history: { ...JSON.parse(readFileSync(path, 'utf8')) } });
    return cache.get(path)!.history;
  } catch {
    return {};
  }
}

export function serializeStubHistory(history: StubHistory): string {
  return `${JSON.stringify(history, null, '\t')}\n`;
}

/** Returns the text of each version of a stub, newest first. */
export function listStubVersions(history: StubHistory, file: string): string[] {
  const { versions = [], lines = [] } = history[file] ?? {};
  const readRange = (range: string) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return lines.slice(first, last + 1).join('\n');
  };
  return versions.map((version) => version.split(',').map(readRange).join('\n'));
}

/** Adds a version of a stub, unless the history already has it. */
export function addStubVersion(history: StubHistory, file: string, stub: string): StubHistory {
  if (listStubVersions(history, file).includes(stub)) return history;
  const { versions = [], lines: known = [] } = history[file] ?? {};
  const lines = [...known];
  const ranges: [first: number, last: number][] = [];
  for (const line of stub.split('\n')) {
    const range = ranges.at(-1);
    let index = range && lines[range[1] + 1] === line ? range[1] + 1 : known.indexOf(line);
    if (index < 0) index = lines.push(line) - 1;
    if (range?.[1] === index - 1) range[1] = index;
    else ranges.push([index, index]);
  }
  const version = ranges.map((range) => [...new Set(range)].join('-')).join(',');
  return { ...history, [file]: { versions: [version, ...versions], lines } };
}
