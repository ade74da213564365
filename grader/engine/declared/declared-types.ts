import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type * as ts from 'typescript/unstable/sync';
import { type Exercise, publicFiles } from '../../../exercises/index.ts';
import type { DeclaredExports } from '../../boundary/declared/declared-type.ts';
import { readBuilt, writeBuilt } from '../../bundle/built-file.ts';
import { hashText } from '../../bundle/hash.ts';
import { courseRoot } from '../../course-root.ts';
import { requirePackage } from '../../require-package.ts';
import { createTsconfig } from '../../type-check.ts';
import { TypeReader } from './type-reader.ts';

type Home = Pick<Exercise, 'dir'>;

/** By the hash of the stub's text. */
type ByStub = Record<string, DeclaredExports>;

const builtPath = join('dist', 'declared-types.json.gz');
let known: ByStub | undefined;

/** What the stub of an exercise declares of its exports. Only a stub that the build has not seen starts the compiler. */
export function declaredTypes(exercise: Home): DeclaredExports {
  const stub = stubOf(exercise);
  if (!existsSync(stub)) return {};
  known ??= readBuilt<ByStub>(builtPath) ?? {};
  const hash = hashStub(stub);
  known[hash] ??= readStubs([stub])[hash]!;
  return known[hash];
}

/** Puts the declared types of these exercises into dist/. */
export function buildDeclaredTypes(exercises: readonly Home[]): void {
  writeBuilt(builtPath, readStubs(exercises.map(stubOf).filter((stub) => existsSync(stub))));
}

function readStubs(stubs: readonly string[]): ByStub {
  const compiler = requirePackage('typescript/unstable/sync') as typeof ts;
  // This file is nowhere on the disk.
  const config = join(courseRoot, 'tsconfig.stubs.json');
  // On Windows, too, the compiler writes its paths with `/`.
  const isConfig = (path: string) => relative(path, config) === '';
  const fs = {
    fileExists: (path: string) => isConfig(path) || undefined,
    readFile: (path: string) =>
      isConfig(path) ? JSON.stringify(createTsconfig(stubs)) : undefined,
  };
  const api = new compiler.API({ cwd: courseRoot, fs });
  try {
    const project = api.updateSnapshot({ openProjects: [config] }).getProject(config)!;
    return Object.fromEntries(
      stubs.map((stub) => [hashStub(stub), readExports(compiler, project, stub)]),
    );
  } finally {
    api.close();
  }
}

function readExports(
  compiler: typeof ts,
  { checker, program }: ts.Project,
  stub: string,
): DeclaredExports {
  const module = checker.getSymbolAtLocation(program.getSourceFile(stub)!);
  if (!module) return {};
  const symbols = checker.getPropertiesOfType(checker.getTypeOfSymbol(module)!);
  const first = new TypeReader(compiler, checker);
  first.readSymbols(symbols, 'out');
  const bothWays = new Set([...first.met.in].filter((id) => first.met.out.has(id)));
  const types = new TypeReader(compiler, checker, bothWays).readSymbols(symbols, 'out');
  return Object.fromEntries(Object.entries(types).filter(([, type]) => type));
}

function stubOf({ dir }: Home): string {
  return join(dir, publicFiles.stub);
}

function hashStub(stub: string): string {
  return hashText(readFileSync(stub));
}
