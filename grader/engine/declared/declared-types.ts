import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type * as ts from 'typescript/sync';
import { type Exercise, publicFiles } from '../../../exercises/index.ts';
import type { DeclaredExports } from '../../boundary/declared/declared-type.ts';
import { readBuilt, writeBuilt } from '../../bundle/built-file.ts';
import { hashText } from '../../bundle/hash.ts';
import { courseRoot } from '../../course-root.ts';
import { requirePackage } from '../../require-package.ts';
import { createTsconfig } from '../../type-check.ts';
import { TypeReader } from './type-reader.ts';

type ExerciseDir = Pick<Exercise, 'dir'>;

/** Declared types, keyed by the hash of the stub's source. */
type TypesByStubHash = Record<string, DeclaredExports>;

const builtPath = join('dist', 'declared-types.json.gz');
let cache: TypesByStubHash | undefined;

/**
 * Returns the types that an exercise's stub declares for its exports. It only starts the compiler
 * for a stub that the build hasn't seen.
 */
export function declaredTypes(exercise: ExerciseDir): DeclaredExports {
  const stub = getStubPath(exercise);
  if (!existsSync(stub)) return {};
  cache ??= readBuilt<TypesByStubHash>(builtPath) ?? {};
  const hash = hashStub(stub);
  cache[hash] ??= readStubs([stub])[hash]!;
  return cache[hash];
}

/** Writes the declared types of these exercises to dist/. */
export function buildDeclaredTypes(exercises: readonly ExerciseDir[]): void {
  writeBuilt(builtPath, readStubs(exercises.map(getStubPath).filter((stub) => existsSync(stub))));
}

function readStubs(stubs: readonly string[]): TypesByStubHash {
  const compiler = requirePackage('typescript/sync') as typeof ts;
  using api = new compiler.API({ cwd: courseRoot });
  const config = api.parseJsonConfigFileContent(createTsconfig(stubs), {
    configDirectory: courseRoot,
  });
  const project = api.createProgram(config.fileNames, config.options).getProject();
  return Object.fromEntries(
    stubs.map((stub) => [hashStub(stub), readExports(compiler, project, stub)]),
  );
}

function readExports(
  compiler: typeof ts,
  { checker, program }: ts.Project,
  stub: string,
): DeclaredExports {
  const module = checker.getSymbolAtLocation(program.getSourceFile(stub)!);
  if (!module) return {};
  const symbols = checker.getPropertiesOfType(checker.getTypeOfSymbol(module)!);
  const firstPass = new TypeReader(compiler, checker);
  firstPass.readSymbols(symbols, 'out');
  const bothWays = new Set([...firstPass.seenIds.in].filter((id) => firstPass.seenIds.out.has(id)));
  const types = new TypeReader(compiler, checker, bothWays).readSymbols(symbols, 'out');
  return Object.fromEntries(Object.entries(types).filter(([, type]) => type));
}

function getStubPath({ dir }: ExerciseDir): string {
  return join(dir, publicFiles.stub);
}

function hashStub(stub: string): string {
  return hashText(readFileSync(stub));
}
