import { readdirSync, readFileSync } from 'node:fs';
import { learnerCompilerOptions } from '../../grader/compiler-options.ts';
import { type FileContents, kitFolder, libraryFolder } from './type-files.ts';

const kitTypesDir = 'dist/kit-types';

/**
 * Reads, at build time, the kit's declarations and the TypeScript lib files that a workspace's
 * tsconfig.json needs.
 */
export function readDeclarations(): FileContents {
  const texts: Record<string, string> = {};
  const names = new Set((learnerCompilerOptions('') as { lib: string[] }).lib);
  for (const name of names) {
    const text = readFileSync(`node_modules/typescript-6/lib/lib.${name}.d.ts`, 'utf8');
    texts[`${libraryFolder}/lib.${name}.d.ts`] = text;
    for (const [, referencedLib] of text.matchAll(/<reference lib="(.+?)"/g))
      names.add(referencedLib!);
  }
  for (const name of readdirSync(kitTypesDir, { recursive: true, encoding: 'utf8' }).sort())
    if (name.endsWith('.d.ts'))
      texts[`${kitFolder}/${name.replaceAll('\\', '/')}`] = readFileSync(
        `${kitTypesDir}/${name}`,
        'utf8',
      );
  return texts;
}
