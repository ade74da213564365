import { builtFile } from './bundle/built-file.ts';

/** The directory that contains the built type declarations of `course/kit`. */
export const kitTypes = builtFile('kit-types');
