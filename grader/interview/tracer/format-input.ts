import { getResultPath, isQuery } from './replay.ts';
import { Copy, type Entry, formatLeaf, joinPath } from './snapshot.ts';
import { formatCollection } from './view.ts';

/** A longer object or array gets a line for each entry. */
const maxLineLength = 76;

/** Formats a call's input as lines such as `pod.spec.priority = 5` and `clock.now() returns 20`. */
export function formatInput(root: Copy, omitted: ReadonlySet<Entry>): string[] {
  const paths = new Map<Copy, string>();
  const mocks: [Copy, string][] = [];

  /** Returns no lines for a value that has only functions in it. */
  function format(value: unknown, path: string): { text: string; lines: string[] } {
    const whole = (text: string) => ({ text, lines: [`${path} = ${text}`] });
    if (!(value instanceof Copy)) return whole(formatLeaf(value));
    if (paths.has(value)) return whole(paths.get(value)!);
    paths.set(value, path);
    const { kind } = value;
    if (kind === 'function') {
      mocks.push([value, path]);
      return { text: '', lines: [] };
    }
    const kept = value.entries.filter((entry) => !omitted.has(entry));
    const parts = kept.map(({ key, value: item }) => ({
      key,
      ...format(item, joinPath(path, kind, key)),
    }));
    const shown = parts.filter(({ lines }) => kind !== 'object' || lines.length > 0);
    // Only functions are elided. An object that lost all its fields really is empty in the replay.
    const isElided = shown.length === 0 && kept.length > 0;
    const text = isElided
      ? '‹an object with methods›'
      : formatCollection(
          kind,
          shown.map((part) => [part.key, part.text || '[object]']),
        );
    const isSplit =
      path === '' ||
      path === 'this' ||
      (kind === 'object' && kept.length > 0 && shown.length <= 1 && !/\]$/.test(path)) ||
      (kind !== 'set' &&
        path.length + text.length > maxLineLength * (kind === 'object' ? 1.5 : 1) &&
        /[{[]/.test(text.slice(1)));
    return isSplit ? { text, lines: shown.flatMap(({ lines }) => lines) } : whole(text);
  }

  const { lines } = format(root, '');
  for (const [mock, path] of mocks) {
    const matters = (entry: Entry) =>
      entry.key === 'throws' || (entry.value === undefined ? isQuery(path) : !omitted.has(entry));
    const outcomes = mock.entries
      .slice(0, mock.entries.findLastIndex(matters) + 1)
      .map(
        (entry, index) =>
          `${entry.key} ${(matters(entry) && format(entry.value, getResultPath(path, index)).text) || 'normally'}`,
      );
    const isConstant = new Set(outcomes).size === 1 && outcomes.length === mock.entries.length;
    if (outcomes.length > 0)
      lines.push(
        `${getResultPath(path, 0)} ${isConstant ? outcomes[0] : outcomes.join(', then ')}`,
      );
  }
  return lines;
}
