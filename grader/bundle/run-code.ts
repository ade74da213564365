import { compileFunction } from 'node:vm';

/** Resolves the imports of a CommonJS script. */
export type Require = (name: string) => unknown;
type ModuleFunction = (require: Require, module: object, exports: object) => void;

const parameters = ['require', 'module', 'exports'];
/** Compiled module functions, keyed by their source. */
const compiledFunctions = new Map<string, ModuleFunction>();

/**
 * Runs one of the course's own CommonJS scripts in this process, without a sandbox. Each call
 * returns the exports of a fresh module instance.
 */
export function runCode(code: string, file: string, require: Require): Record<string, unknown> {
  const module = { exports: {} };
  compileCached(code, file)(require, module, module.exports);
  return module.exports;
}

/**
 * Compiles a script and caches the function, so that later runs skip compilation and reuse V8's
 * optimizations.
 */
function compileCached(code: string, file: string): ModuleFunction {
  const cached = compiledFunctions.get(code);
  if (cached) return cached;
  const compiled = compileFunction(code, parameters, { filename: file }) as ModuleFunction;
  compiledFunctions.set(code, compiled);
  return compiled;
}
