import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { builtFile } from '../bundle/built-file.ts';
import { readLoaderPath } from './loader.ts';
import { listPathLinks } from './path-links.ts';
import { getSandboxReport } from './strength.ts';

// The path must be short, because it overwrites the loader's path in a copy of the Node binary.
const folder = mkdtempSync('/tmp/');
chmodSync(folder, 0o755);
afterAll(() => rmSync(folder, { recursive: true }));

/**
 * Mimics Debian on arm64, where /lib is a symlink and the loader in it links into the library
 * directory.
 */
function createLinkedLoader(loader: string): string {
  mkdirSync(join(folder, 'usr/lib'), { recursive: true });
  symlinkSync('usr/lib', join(folder, 'lib'));
  symlinkSync(loader, join(folder, 'usr/lib/ld'));
  return join(folder, 'lib/ld');
}

const loader = process.platform === 'linux' ? readLoaderPath(process.execPath) : null;

it.runIf(loader !== null && getSandboxReport().strength === 'bubblewrap')(
  'starts Node in bubblewrap when its loader is a symlink into another directory',
  () => {
    const linked = createLinkedLoader(loader!);
    expect(listPathLinks(linked).slice(0, 2)).toEqual([
      { link: join(folder, 'lib'), to: 'usr/lib' },
      { link: join(folder, 'usr/lib/ld'), to: loader },
    ]);
    const program = readFileSync(process.execPath);
    program.write(linked.padEnd(loader!.length, '\0'), program.indexOf(`${loader}\0`));
    const node = join(folder, 'node');
    writeFileSync(node, program, { mode: 0o755 });
    expect(readLoaderPath(node)).toBe(linked);
    const out = execFileSync(node, [builtFile('course.js'), 'doctor'], {
      cwd: folder,
      encoding: 'utf8',
    });
    expect(out).toMatch(/✓ sandbox +bubblewrap/);
  },
);
