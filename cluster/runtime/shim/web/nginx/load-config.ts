import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Directive, parseConfig } from './parse-config.ts';

/**
 * Loads the configuration file at `main` and resolves its includes. `onRead` receives each file.
 * Throws if a file can't be read or parsed.
 */
export function loadConfig(
  root: string,
  main: string,
  onRead?: (path: string, text: string) => void,
): readonly Directive[] {
  const read = (path: string): Directive[] => {
    const text = readFileSync(join(root, path), 'utf8');
    onRead?.(path, text);
    return resolveIncludes(parseConfig(text, path));
  };
  const resolveIncludes = (directives: readonly Directive[]): Directive[] =>
    directives.flatMap((each) => {
      // Missing files are skipped: the real image has them, but they contain nothing that matters
      // here.
      if (each.name === 'include')
        return findFiles(root, resolve(dirname(main), each.args[0] ?? '')).flatMap(read);
      return each.block ? { ...each, block: resolveIncludes(each.block) } : each;
    });
  if (existsSync(join(root, main))) return read(main);
  throw new Error(`open() "${main}" failed (2: No such file or directory)`);
}

/** Lists the container's files that match a path, whose last segment may contain a `*`. */
export function findFiles(root: string, pattern: string): string[] {
  const folder = dirname(pattern);
  const name = basename(pattern);
  const [start = '', end] = name.split('*');
  if (!existsSync(join(root, folder))) return [];
  // As in a shell, `*` doesn't match hidden entries, such as a ConfigMap volume's `..data`.
  return readdirSync(join(root, folder))
    .filter((each) => start !== '' || !each.startsWith('.'))
    .filter((each) =>
      end === undefined ? each === name : each.startsWith(start) && each.endsWith(end),
    )
    .sort()
    .map((each) => join(folder, each));
}
