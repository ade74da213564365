import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
// Imported to ensure a fresh build.
import '../../../grader/bundle/built-file.ts';

const chunks = join(import.meta.dirname, '../../../dist/chunks');

/** Returns the code of a chunk and of everything that it imports statically. */
function readWithImports(entry: string): string {
  const paths = new Set([entry]);
  let code = '';
  for (const path of paths) {
    const text = readFileSync(path, 'utf8');
    for (const [, file] of text.matchAll(/(?:from|import)"(\.[^"]+\.js)"/g))
      paths.add(join(dirname(path), file!));
    code += text;
  }
  return code;
}

it('loads no large library before it knows which command to run', () => {
  const entry = readdirSync(chunks).find((name) => /^run-[A-Z0-9]{8}\.js$/.test(name))!;
  const code = readWithImports(join(chunks, entry));
  expect(code).toContain('node_modules/commander/');
  expect(code.match(/node_modules\/(yaml|highlight\.js|isexe|react)\//g)).toBeNull();
});
