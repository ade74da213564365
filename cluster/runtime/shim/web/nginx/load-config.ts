import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Directive, parseConfig } from './parse-config.ts';

const main = '/etc/nginx/nginx.conf';
const others = '/etc/nginx/conf.d/*.conf';

/** What the image itself has there. */
const usual = 'server { listen 80; root /usr/share/nginx/html; }';

/** The settings that people have given this server, with all that they include. Throws if they make no sense. */
export function loadConfig(root: string): readonly Directive[] {
  return existsSync(join(root, main)) ? readFile(root, main) : include(root, others);
}

/** A file that is missing here is there in the real image, and says nothing that matters. */
function include(root: string, pattern: string): readonly Directive[] {
  const files = findFiles(root, pattern);
  if (files.length === 0 && pattern === others) return parseConfig(usual);
  return files.flatMap((each) => readFile(root, each));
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

function readFile(root: string, path: string): readonly Directive[] {
  try {
    return fill(root, parseConfig(readFileSync(join(root, path), 'utf8')));
  } catch (error) {
    const { message } = error as Error;
    throw message.includes(' in /') ? error : new Error(`${message} in ${path}`);
  }
}

function fill(root: string, directives: readonly Directive[]): readonly Directive[] {
  return directives.flatMap((each) => {
    if (each.name === 'include') return include(root, resolve('/etc/nginx', each.words[0] ?? ''));
    return each.block ? { ...each, block: fill(root, each.block) } : each;
  });
}
