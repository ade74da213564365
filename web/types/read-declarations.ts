import { readdirSync, readFileSync } from 'node:fs';
import { learnerCompilerOptions } from '../../grader/compiler-options.ts';
import { kitFolder, libraryFolder, type Texts } from './type-files.ts';

const kit = 'dist/kit-types';

/** For the build: the declarations of the kit, and of as much of the language as a workspace's tsconfig.json names. */
export function readDeclarations(): Texts {
  const texts: Record<string, string> = {};
  const names = new Set((learnerCompilerOptions('') as { lib: string[] }).lib);
  for (const name of names) {
    const text = readFileSync(`node_modules/typescript-6/lib/lib.${name}.d.ts`, 'utf8');
    texts[`${libraryFolder}/lib.${name}.d.ts`] = text;
    for (const [, other] of text.matchAll(/<reference lib="(.+?)"/g)) names.add(other!);
  }
  for (const name of readdirSync(kit, { recursive: true, encoding: 'utf8' }).sort())
    if (name.endsWith('.d.ts'))
      texts[`${kitFolder}/${name.replaceAll('\\', '/')}`] = readFileSync(`${kit}/${name}`, 'utf8');
  return texts;
}
