import { constants, createContext, runInContext, Script } from 'node:vm';
import { buildSync } from 'esbuild';
import type { installGlobals } from '../globals.ts';
import { hostFunctions } from '../host-functions.ts';

export type Realm = (code: string) => unknown;

const built = buildSync({
  entryPoints: [`${import.meta.dirname}/../globals.ts`],
  bundle: true,
  write: false,
  format: 'iife',
  globalName: 'inside',
  target: 'node26',
});
const globalsScript = new Script(
  `'use strict'; (() => { ${built.outputFiles[0]!.text}; return inside.installGlobals; })()`,
  { filename: 'realm-globals.js' },
);

/** Creates a realm with the sandbox's globals, and returns a function that runs code in it. */
export function createRealm(): Realm {
  // As in the sandbox. A contextified Node object would expose the host realm's Object class.
  const context = createContext(constants.DONT_CONTEXTIFY);
  const install = globalsScript.runInContext(context) as typeof installGlobals;
  install(hostFunctions);
  return (code) => runInContext(code, context);
}
