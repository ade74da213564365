import { posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import type { Location, TransformFailure, TransformOptions } from 'esbuild';
import { moduleWrapperPrefix } from '../../boundary/debug/module-wrapper.ts';
import { findConflictMarker } from '../../solution/find-conflict.ts';
import { alignToSourceLines, type MappedCode } from './align-to-source-lines.ts';
import { stripTypes } from './type-stripper.ts';

/** A learner's file compiled to JavaScript, with a mapping back to the TypeScript. */
export interface LearnerCode {
  readonly code: string;
  /** The original TypeScript source. */
  readonly text: string;
  /**
   * Maps a JavaScript position to the TypeScript source (both 1-based). Returns null if there is no
   * mapping.
   */
  original(line: number, column: number): { line: number; column: number } | null;
}

/** Thrown when a learner's file isn't valid TypeScript. Line and column are 1-based. */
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

const useStrict = '"use strict";';

/**
 * Options for normal grading. The output is the body of a function of `exports`, `require` and
 * `module`.
 */
const sandboxOptions: TransformOptions = {
  sourcemap: 'external',
  sourcesContent: false,
  // Without this, indenting a thousand nested blocks would produce megabytes of spaces.
  minifyWhitespace: true,
};

/**
 * Compiles a file for the debug sandbox, as a function expression. Its inline source map gives
 * debuggers the source at the absolute `path` and the learner's original names. Each statement
 * stays on its original line, because `node inspect` ignores source maps.
 */
export async function transformForDebugger(
  file: string,
  text: string,
  path: string,
): Promise<LearnerCode> {
  const url = pathToFileURL(path).href;
  const compiled = await transform(file, text, {
    sourcefile: url,
    sourcemap: 'external',
    sourcesContent: true,
    // This keeps line breaks out of strings.
    supported: { 'template-literal': false },
    banner: `${moduleWrapperPrefix}${useStrict}`,
  });
  const { code, map } = alignToSourceLines(compiled, text);
  const mapUrl = `data:application/json;base64,${Buffer.from(map).toString('base64')}`;
  return {
    code: `${code}\n})\n//# sourceURL=${url}\n//# sourceMappingURL=${mapUrl}\n`,
    text,
    original: createPositionMapper(map),
  };
}

/**
 * Strips the types and converts imports to `require` calls. It compiles a single file with fixed
 * options, so the learner's tsconfig.json and other files have no effect. Throws
 * LearnerSyntaxError or ParseTimeoutError.
 */
export async function transformLearnerFile(file: string, text: string): Promise<LearnerCode> {
  const { code, map } = await transform(file, text, sandboxOptions);
  return { code, text, original: createPositionMapper(map) };
}

async function transform(
  file: string,
  text: string,
  options: TransformOptions,
): Promise<MappedCode> {
  rejectExportAssignment(text);
  // A shebang is only valid at the very start of a script, and this code ends up in a function.
  const source = text.replace(/^#!/, '//');
  try {
    return await stripTypes(source, {
      loader: 'ts',
      format: 'cjs',
      target: 'node26',
      sourcefile: file,
      tsconfigRaw: '{}',
      // The output is CommonJS, but it must behave like the ES module that the learner wrote. With
      // `alwaysStrict` instead of a banner, esbuild would parse nested scopes as sloppy code.
      banner: useStrict,
      define: { this: 'undefined', 'import.meta': JSON.stringify(createImportMeta(file)) },
      logLevel: 'silent',
      ...options,
    });
  } catch (error) {
    const [first] = (error as TransformFailure).errors ?? [];
    if (!first) throw error;
    const marker = findConflictMarker(text);
    if (marker) throw new LearnerSyntaxError(conflictMessage, marker.line, marker.column);
    const message = /^Top-level await/.test(first.text) ? topLevelAwaitMessage : first.text;
    throw new LearnerSyntaxError(message, first.location?.line ?? 1, getColumn(first.location));
  }
}

/**
 * The workspace's real path is left out, so that it can't affect a verdict. A graded file is never
 * the main module, so code under `if (import.meta.main)` only runs with `node <file>`.
 */
function createImportMeta(file: string): object {
  const filename = `/workspace/${file}`;
  const url = `file://${encodeURI(filename)}`;
  return { url, filename, dirname: posix.dirname(filename), main: false, env: {} };
}

const conflictMessage =
  'unresolved git conflict: keep the version that you want, and delete the other one and the marker lines (<<<<<<<, =======, >>>>>>>)';

const topLevelAwaitMessage =
  '`await` only works inside an async function, and everything here is synchronous';

/**
 * Rejects `export = ...`. The type checker accepts it, but tests couldn't find the exported names.
 */
function rejectExportAssignment(text: string): void {
  const match = /^export\s*=/m.exec(text);
  if (!match) return;
  const line = text.slice(0, match.index).split('\n').length;
  const message =
    '`export =` hides your exports from the tests: put `export` before each function or class instead';
  throw new LearnerSyntaxError(message, line, 1);
}

/** Converts esbuild's byte offset to a 1-based column in characters, as editors show it. */
function getColumn(location: Location | null): number {
  if (!location) return 1;
  return Buffer.from(location.lineText).subarray(0, location.column).toString().length + 1;
}

function createPositionMapper(map: string): LearnerCode['original'] {
  let trace: TraceMap | undefined;
  return (line, column) => {
    if (line < 1 || column < 1) return null;
    trace ??= new TraceMap(map);
    const position = originalPositionFor(trace, { line, column: column - 1 });
    return position.line === null ? null : { line: position.line, column: position.column + 1 };
  };
}
