import { pathToFileURL } from 'node:url';
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import type { Location, TransformFailure, TransformOptions } from 'esbuild';
import { moduleWrapperPrefix } from '../../boundary/debug/module-wrapper.ts';
import { keepLines, type MappedCode } from './keep-lines.ts';
import { stripTypes } from './type-stripper.ts';

/** A learner's file as JavaScript that node can compile, and the way back to the TypeScript. */
export interface LearnerCode {
  readonly code: string;
  /** The TypeScript as it was written. */
  readonly text: string;
  /** A position of the JavaScript in the TypeScript; both count from 1. Null when there is none. */
  original(line: number, column: number): { line: number; column: number } | null;
}

/** The learner's file is not TypeScript. Line and column count from 1. */
export class LearnerSyntaxError extends Error {
  override readonly name = 'LearnerSyntaxError';
  constructor(
    message: string,
    readonly line: number,
    readonly column: number,
  ) {
    super(message);
  }
}

/** The body of a function of `exports`, `require` and `module`. */
const forBox: TransformOptions = {
  sourcemap: 'external',
  sourcesContent: false,
  // Not for size: indenting a thousand nested blocks makes megabytes of spaces.
  minifyWhitespace: true,
};

/**
 * For a box that lets debuggers in: an expression that gives the function. Debuggers find the text of the file at `path`, absolute,
 * in it, and the names that the learner wrote. Each statement is on its line of that file, because `node inspect` reads no source map.
 */
export async function transformForDebugger(
  file: string,
  text: string,
  path: string,
): Promise<LearnerCode> {
  const url = pathToFileURL(path).href;
  const made = await transform(file, text, {
    sourcefile: url,
    sourcemap: 'external',
    sourcesContent: true,
    // So no line ends inside of a string.
    supported: { 'template-literal': false },
    banner: moduleWrapperPrefix,
  });
  const { code, map } = keepLines(made, text);
  const mapUrl = `data:application/json;base64,${Buffer.from(map).toString('base64')}`;
  return {
    code: `${code}\n})\n//# sourceURL=${url}\n//# sourceMappingURL=${mapUrl}\n`,
    text,
    original: reader(map),
  };
}

/**
 * Strips the types and turns imports into calls of `require`. One file alone, with fixed options:
 * no tsconfig.json or other file of the learner's has a say. Throws LearnerSyntaxError, or NeverEnds.
 */
export async function transformLearnerFile(file: string, text: string): Promise<LearnerCode> {
  const { code, map } = await transform(file, text, forBox);
  return { code, text, original: reader(map) };
}

async function transform(
  file: string,
  text: string,
  options: TransformOptions,
): Promise<MappedCode> {
  refuseExportAssignment(text);
  try {
    return await stripTypes(text, {
      loader: 'ts',
      format: 'cjs',
      target: 'node20',
      sourcefile: file,
      tsconfigRaw: '{}',
      logLevel: 'silent',
      ...options,
    });
  } catch (error) {
    const [first] = (error as TransformFailure).errors ?? [];
    if (!first) throw error;
    const said = /^Top-level await/.test(first.text) ? noAwait : first.text;
    throw new LearnerSyntaxError(said, first.location?.line ?? 1, columnOf(first.location));
  }
}

const noAwait = '`await` only works inside an async function, and everything here is synchronous';

/** The type checker accepts `export = ...`, but nobody could find the names in it. */
function refuseExportAssignment(text: string): void {
  const found = /^export\s*=/m.exec(text);
  if (!found) return;
  const line = text.slice(0, found.index).split('\n').length;
  const said =
    '`export =` hides your exports from the tests: put `export` before each function or class instead';
  throw new LearnerSyntaxError(said, line, 1);
}

/** esbuild counts bytes; people and editors count letters. */
function columnOf(location: Location | null): number {
  if (!location) return 1;
  return Buffer.from(location.lineText).subarray(0, location.column).toString().length + 1;
}

function reader(map: string): LearnerCode['original'] {
  let trace: TraceMap | undefined;
  return (line, column) => {
    if (line < 1 || column < 1) return null;
    trace ??= new TraceMap(map);
    const found = originalPositionFor(trace, { line, column: column - 1 });
    return found.line === null ? null : { line: found.line, column: found.column + 1 };
  };
}
