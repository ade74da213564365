import { execFile } from 'node:child_process';
import {
  accessSync,
  constants,
  existsSync,
  mkdtempSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { setPriority, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { isWindows } from '../platform/index.ts';
import { makeVisible } from '../text/index.ts';
import { learnerCompilerOptions } from './compiler-options.ts';
import { courseRoot } from './course-root.ts';
import { kitTypes } from './kit-types.ts';
import { longestFile } from './max-file-size.ts';
import { nameFunctions, type TypeErrors } from './name-functions.ts';
import { onPath } from './sandbox/host.ts';

/** What the type checker says of each file; a file of which it says nothing is missing. */
export type CheckedFiles = ReadonlyMap<string, TypeErrors>;

/**
 * What the type checker says of files of a submission, in file order; null where no TypeScript is installed, no file can be
 * written, or the compiler fails without a word. A file that is too long to be an exercise is left out. The learner's own
 * tsconfig.json has no say, so that everyone is told the same. Takes about 0.2 s, and hardly more for many files.
 */
export async function typeErrors(
  root: string,
  files: readonly string[],
): Promise<CheckedFiles | null> {
  const compiler = findCompiler();
  if (!compiler) return null;
  const checked = files.filter((file) => !isTooLong(join(root, file)));
  if (checked.length === 0) return new Map();
  const folder = tryMakeFolder();
  if (!folder) return null;
  try {
    const project = join(folder, 'tsconfig.json');
    writeFileSync(project, JSON.stringify(projectFor(checked.map((file) => join(root, file)))));
    const said = await output(compiler, ['--project', project, '--pretty', 'false'], root);
    if (said === null) return null;
    return new Map(
      checked.map((file) => [file, nameFunctions(parseTypeErrors(said, file), join(root, file))]),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function isTooLong(path: string): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > longestFile;
}

/** A verdict does not fail because the temporary folder is full; `course doctor` tells of that. */
function tryMakeFolder(): string | null {
  try {
    return mkdtempSync(join(tmpdir(), 'course-types-'));
  } catch {
    return null;
  }
}

/** The TypeScript that would be used, for `course doctor`; null if there is none. */
export function findCompiler(): readonly string[] | null {
  try {
    const require = createRequire(join(courseRoot, 'package.json'));
    const home = dirname(require.resolve('typescript/package.json'));
    return nativeCompiler(home) ?? [process.execPath, join(home, 'bin', 'tsc')];
  } catch {
    const program = onPath('tsc');
    return program ? [program] : null;
  }
}

/** From version 7 on the compiler is a native program in a package beside; started directly it saves a node's start. */
function nativeCompiler(home: string): readonly string[] | null {
  const name = `@typescript/typescript-${process.platform}-${process.arch}`;
  try {
    const require = createRequire(join(home, 'package.json'));
    const program = join(
      dirname(require.resolve(`${name}/package.json`)),
      'lib',
      isWindows ? 'tsc.exe' : 'tsc',
    );
    accessSync(program, constants.X_OK);
    return [program];
  } catch {
    return null;
  }
}

/** Reads `file(line,column): error TS2322: message` lines; those of other files are left out. */
export function parseTypeErrors(text: string, file: string): TypeErrors {
  const errors: TypeErrors = [];
  for (const line of text.split(/\r?\n/)) {
    const [, path, row, column, message] =
      /^(.+)\((\d+),(\d+)\): error (TS\d+: .*)$/.exec(line) ?? [];
    if (path && (path === file || path.endsWith(`/${file}`)))
      errors.push({
        at: { file, line: Number(row), column: Number(column) },
        message: makeVisible(message!),
      });
  }
  return errors;
}

/** The text of a tsconfig.json for these files, which import the kit. */
export function projectFor(files: readonly string[]): object {
  const built = join(kitTypes, 'index.d.ts');
  const kit = existsSync(built) ? built : join(courseRoot, 'exercises', 'kit', 'index.ts');
  // Names of a file that exports nothing yet must not clash with those of another one.
  const compilerOptions = { ...learnerCompilerOptions(kit), moduleDetection: 'force' };
  // The kit declares the globals, such as `console`, also for a file that does not import it.
  return { compilerOptions, files: [...files, kit] };
}

function output(
  [program, ...first]: readonly string[],
  args: readonly string[],
  cwd: string,
): Promise<string | null> {
  // The native compiler then leaves the other processors to the grading, and takes a third less time of its own.
  const env = { PATH: process.env.PATH, GOMAXPROCS: '1', GOGC: '400' };
  return new Promise((resolve) => {
    const child = execFile(
      program!,
      [...first, ...args],
      { cwd, env, timeout: 60_000, maxBuffer: 4 << 20 },
      (error, stdout) => resolve(error && stdout === '' ? null : stdout),
    );
    stepBack(child.pid);
  });
}

/** The verdict comes first: it may be made at the same time. */
function stepBack(pid: number | undefined): void {
  try {
    if (pid !== undefined) setPriority(pid, niceness);
  } catch {
    // It runs as fast as everything else then.
  }
}

const niceness = 10;
