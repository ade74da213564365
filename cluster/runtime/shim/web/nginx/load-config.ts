import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Layout, layouts } from './layouts.ts';
import { type Directive, parseConfig } from './parse-config.ts';

/** What the official image has in its folder of servers. */
const usualServers = {
  pattern: '/etc/nginx/conf.d/*.conf',
  text: 'server { listen 80; root /usr/share/nginx/html; }',
};

/** The settings of this server, with all that they include. `given` is the file after `-c`. Throws if they cannot be read. */
export function loadConfig(
  root: string,
  layout: Layout = layouts.official,
  given?: string,
): readonly Directive[] {
  const folder = dirname(layout.main);
  const main = resolve(folder, given ?? layout.main);
  const read = (path: string) => parseConfig(readFileSync(join(root, path), 'utf8'), path);
  // A file that is missing here is there in the real image, and says nothing that matters.
  const include = (pattern: string) => {
    const files = findFiles(root, pattern);
    const isUsual = files.length === 0 && pattern === usualServers.pattern;
    return isUsual ? parseConfig(usualServers.text, pattern) : files.flatMap(read);
  };
  const fill = (directives: readonly Directive[]): Directive[] =>
    directives.flatMap((each) => {
      if (each.name === 'include') return fill(include(resolve(folder, each.words[0] ?? '')));
      return each.block ? { ...each, block: fill(each.block) } : each;
    });
  if (existsSync(join(root, main))) return fill(read(main));
  if (main !== layout.main)
    throw new Error(`open() "${main}" failed (2: No such file or directory)`);
  return fill(parseConfig(layout.usual(root), main));
}

function findFiles(root: string, pattern: string): string[] {
  const [folder, name] = [dirname(pattern), basename(pattern)];
  const [start = '', end] = name.split('*');
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder))
    .filter((each) =>
      end === undefined ? each === name : each.startsWith(start) && each.endsWith(end),
    )
    .sort()
    .map((each) => join(folder, each));
}
