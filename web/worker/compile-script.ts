import { compileFunction } from 'node:vm';
import type { CompiledFunction } from '../../grader/browser.ts';

// Captured before the worker's globals are replaced with a sandbox's.
const { Blob } = globalThis;
const importScripts: (url: string) => void = Reflect.get(globalThis, 'importScripts');

/** The global through which a script hands over its function. */
const resultName = '__compiled';

/** WebKit's stack traces have neither a file nor a line for evaluated code. */
const hasEvalLocations: boolean = compileFunction('return new Error().stack', [], {
  filename: 'probe.ts',
})().includes('probe.ts:1');

/** The file behind each blob URL. */
const fileNames = new Map<string, string>();

/** Replaces the URLs from `compileScript` with file names, in any text that contains stack traces. */
export function restoreFileNames(text: string): string {
  return text.replace(/blob:\S+?\/[\da-f-]{36}/g, (url) => fileNames.get(url) ?? url);
}

/**
 * Like Node's `compileFunction`, but stack traces have line numbers in every browser. In WebKit,
 * that takes a script with a URL, and so does a file name that isn't valid as a `sourceURL`.
 */
export function compileScript(
  code: string,
  filename: string,
  parameters: readonly string[],
): CompiledFunction {
  if (hasEvalLocations && /^[\w./-]+$/.test(filename))
    return compileFunction(code, parameters, { filename }) as CompiledFunction;
  const source = `${resultName} = function (${parameters}) {${code}\n}`;
  const url = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  fileNames.set(url, filename);
  try {
    importScripts(url);
    return Reflect.get(globalThis, resultName);
  } finally {
    URL.revokeObjectURL(url);
  }
}
