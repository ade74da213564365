import { execFile } from 'node:child_process';
import { accessSync, constants, existsSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { createTempFolder, isWindows, lowerPriority, removeTempFolder } from '../platform/index.ts';
import { learnerCompilerOptions } from './compiler-options.ts';
import { courseRoot } from './course-root.ts';
import { kitTypes } from './kit-types.ts';
import { maxFileBytes } from './max-file-size.ts';
import { findOnPath } from './sandbox/host.ts';
import { addSourceContext, type TypeErrors } from './type-error-context.ts';

/** Type errors by file. Files that weren't checked have no entry. */
export type CheckedFiles = ReadonlyMap<string, TypeErrors>;

/**
 * Type-checks a submission's files and returns the errors in file order. Returns null if TypeScript
 * isn't installed, no temporary file can be written, or the compiler fails without output. Skips
 * files that are too large to be a solution, and ignores the learner's tsconfig.json so that
 * everyone gets the same errors. Takes about 0.2 s, almost regardless of the number of files.
 */
export async function findTypeErrors(
  root: string,
  files: readonly string[],
): Promise<CheckedFiles | null> {
  const compiler = findCompiler();
  if (!compiler) return null;
  const checked = files.filter((file) => !isTooLarge(join(root, file)));
  if (checked.length === 0) return new Map();
  const folder = tryCreateTempFolder();
  if (!folder) return null;
  try {
    const project = join(folder, 'tsconfig.json');
    writeFileSync(project, JSON.stringify(createTsconfig(checked.map((file) => join(root, file)))));
    const compilerOutput = await runCompiler(
      compiler,
      ['--project', project, '--pretty', 'false'],
      root,
    );
    if (compilerOutput === null) return null;
    if (checked.length > 1 && syntaxErrorPattern.test(compilerOutput))
      return await checkSeparately(root, checked, compilerOutput);
    return new Map(
      checked.map((file) => [
        file,
        addSourceContext(parseTypeErrors(compilerOutput, file), join(root, file)),
      ]),
    );
  } finally {
    removeTempFolder(folder);
  }
}

const syntaxErrorPattern = /: error TS1\d{3}:/;

/**
 * After a syntax error in any file, the compiler reports no type errors at all. This checks the
 * files that had errors apart from the rest, or each half if that doesn't divide them.
 */
async function checkSeparately(
  root: string,
  files: readonly string[],
  compilerOutput: string,
): Promise<CheckedFiles> {
  const broken = files.filter((file) => parseTypeErrors(compilerOutput, file).length > 0);
  const first =
    broken.length > 0 && broken.length < files.length ? broken : files.slice(0, files.length >> 1);
  const rest = files.filter((file) => !first.includes(file));
  return new Map([
    ...((await findTypeErrors(root, first)) ?? []),
    ...((await findTypeErrors(root, rest)) ?? []),
  ]);
}

function isTooLarge(path: string): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > maxFileBytes;
}

/**
 * Returns null on failure, because a full temporary directory shouldn't fail a verdict.
 * `course doctor` reports that problem.
 */
function tryCreateTempFolder(): string | null {
  try {
    return createTempFolder('course-types-');
  } catch {
    return null;
  }
}

/**
 * Returns the command line of the TypeScript compiler, or null if there is none. Also used by
 * `course doctor`.
 */
export function findCompiler(): readonly string[] | null {
  try {
    const require = createRequire(join(courseRoot, 'package.json'));
    const packageRoot = dirname(require.resolve('typescript/package.json'));
    return findNativeCompiler(packageRoot) ?? [process.execPath, join(packageRoot, 'bin', 'tsc')];
  } catch {
    const program = findOnPath('tsc');
    return program ? [program] : null;
  }
}

/**
 * Finds the native compiler that TypeScript 7 and later ship in a platform package. Running it
 * directly avoids starting Node.
 */
function findNativeCompiler(packageRoot: string): readonly string[] | null {
  const name = `@typescript/typescript-${process.platform}-${process.arch}`;
  try {
    const require = createRequire(join(packageRoot, 'package.json'));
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

/** Parses `file(line,column): error TS2322: message` and its indented details, ignoring other files. */
export function parseTypeErrors(text: string, file: string): TypeErrors {
  const errors: TypeErrors = [];
  for (const entry of text.replaceAll('\r', '').split(/\n(?! )/)) {
    const [, path, row, column, message] =
      /^(.+)\((\d+),(\d+)\): error (TS\d+: [\s\S]*)$/.exec(entry) ?? [];
    if (path && (path === file || path.endsWith(`/${file}`)))
      errors.push({
        at: { file, line: Number(row), column: Number(column) },
        message: message!,
      });
  }
  return errors;
}

/** Creates a tsconfig.json for files that import the kit. */
export function createTsconfig(files: readonly string[]): object {
  const built = join(kitTypes, 'index.d.ts');
  const kit = existsSync(built) ? built : join(courseRoot, 'libraries', 'kit', 'index.ts');
  // Always include the kit, because it declares globals such as `console`.
  return { compilerOptions: learnerCompilerOptions(kit), files: [...files, kit] };
}

function runCompiler(
  [program, ...leadingArgs]: readonly string[],
  args: readonly string[],
  cwd: string,
): Promise<string | null> {
  // These settings leave the other cores free for grading, and cut the native compiler's CPU time
  // by a third.
  const env = { PATH: process.env.PATH, GOMAXPROCS: '1', GOGC: '400' };
  return new Promise((resolve) => {
    const child = execFile(
      program!,
      [...leadingArgs, ...args],
      { cwd, env, timeout: 60_000, maxBuffer: 4 << 20 },
      (error, stdout) => resolve(error && stdout === '' ? null : stdout),
    );
    lowerPriority(child.pid);
  });
}
