import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript-6';
import { learnerCompilerOptions } from '../../grader/compiler-options.ts';
import { type FileContents, kitFolder, libraryFolder } from './type-files.ts';

const kitTypesDir = 'dist/kit-types';
/** Maps a library's names to its file. TypeScript exports this without a type. */
const libMap: ReadonlyMap<string, string> = Reflect.get(ts, 'libMap');

/**
 * Reads, at build time, the kit's declarations and the TypeScript lib files that a workspace's
 * tsconfig.json needs.
 */
export function readDeclarations(): FileContents {
  const texts: Record<string, string> = {};
  const libraries = new Set((learnerCompilerOptions('') as { lib: string[] }).lib);
  const add = (path: string, source: string): void => {
    texts[path] = readFileSync(source, 'utf8');
    for (const [, name] of texts[path].matchAll(/<reference lib="(.+?)"/g)) libraries.add(name!);
  };
  for (const name of readdirSync(kitTypesDir, { recursive: true, encoding: 'utf8' }).sort()) {
    if (name.endsWith('.d.ts'))
      add(`${kitFolder}/${name.replaceAll('\\', '/')}`, `${kitTypesDir}/${name}`);
  }
  for (const name of libraries) {
    const file = libMap.get(name)!;
    add(`${libraryFolder}/${file}`, `node_modules/typescript-6/lib/${file}`);
  }
  return texts;
}
