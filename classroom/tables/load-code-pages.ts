import { createRequire } from 'node:module';
import { builtFile } from '../../grader/index.ts';

/** Loads the code page libraries. It can't use `import()`, because its callers are synchronous. */
export function loadCodePages(): typeof import('./code-pages.ts') {
  return createRequire(import.meta.url)(builtFile('code-pages.js'));
}
