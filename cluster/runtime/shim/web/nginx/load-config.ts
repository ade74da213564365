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
    const own = findFiles(root, pattern).map(read);
    if (pattern !== usualServers.pattern) return own.flat();
    const all = [...own, ...readTemplates(root)];
    return all.length > 0 ? all.flat() : parseConfig(usualServers.text, pattern);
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

/** The official image fills the container's variables into these files, and puts them among its servers. */
function readTemplates(root: string): Directive[][] {
  return findFiles(root, '/etc/nginx/templates/*.conf.template').map((path) => {
    const text = readFileSync(join(root, path), 'utf8').replace(
      /\$(?:\{(\w+)\}|(\w+))/g,
      (whole, braced, bare) => process.env[braced ?? bare] ?? whole,
    );
    return parseConfig(text, path);
  });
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
