import { createRequire } from 'node:module';
import { builtFile } from '../../../grader/index.ts';
import type { Encoding } from './encoding.ts';

/** Loads the code pages. It can't use `import()`, because its callers are synchronous. */
export function loadCodePages(): readonly Encoding[] {
  return createRequire(import.meta.url)(builtFile('code-pages.js')).codePages;
}
