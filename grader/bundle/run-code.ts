import { compileFunction } from 'node:vm';

/** Gives a CommonJS text what it imports. */
export type Require = (name: string) => unknown;
type ModuleFunction = (require: Require, module: object, exports: object) => void;

const parameters = ['require', 'module', 'exports'];
/** By their text. */
const functions = new Map<string, ModuleFunction>();

/** Runs a CommonJS text of the course's own, here and without a box. Each call gives the exports of a fresh module. */
export function runCode(code: string, file: string, require: Require): Record<string, unknown> {
  const module = { exports: {} };
  functionOf(code, file)(require, module, module.exports);
  return module.exports;
}

/** The function is kept, so that the next run needs no compiler and node has it warm. */
function functionOf(code: string, file: string): ModuleFunction {
  const known = functions.get(code);
  if (known) return known;
  const made = compileFunction(code, parameters, { filename: file }) as ModuleFunction;
  functions.set(code, made);
  return made;
}
