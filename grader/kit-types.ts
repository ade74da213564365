import { builtFile } from './bundle/built-file.ts';

/** The directory that contains the built type declarations of `course/kit`. */
export const kitTypes = builtFile('kit-types');

/** The code of `course/kit` as one ES module, which workspaces get a copy of. */
export const kitModule = builtFile('kit.mjs');
