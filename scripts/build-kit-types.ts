import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import { courseRoot } from '../grader/index.ts';
import { workspaceGlobals } from './workspace-globals.ts';

const kitDir = join(courseRoot, 'libraries', 'kit');
const { resolve: resolveModule } = createRequire(import.meta.url);
const upstreamDir = dirname(resolveModule('kubernetes-types/package.json'));

/**
 * Writes the kit's types to `outDir`: index.d.ts and its dependencies. All imports are relative, so
 * a workspace can map `course/kit` to them without installing anything. Throws Error if the kit
 * doesn't type-check.
 */
export function buildKitTypes(outDir: string): void {
  emitDeclarations(outDir);
  const modules = listDeclarationFiles(outDir).flatMap((file) => rewriteImports(file, outDir));
  for (const module of withImports(modules)) copyUpstream(module, outDir);
  copyFileSync(join(upstreamDir, 'package.json'), join(outDir, 'kubernetes-types', 'package.json'));
  addGlobals(outDir);
}

const compilerOptions = [
  ['--target', 'es2023'],
  ['--lib', 'es2023'],
  ['--module', 'preserve'],
  ['--moduleResolution', 'bundler'],
  ['--types', 'node'],
  ['--strict', '--skipLibCheck', '--verbatimModuleSyntax', '--allowImportingTsExtensions'],
  ['--declaration', '--emitDeclarationOnly', '--noEmitOnError', '--ignoreConfig'],
].flat();

function emitDeclarations(outDir: string): void {
  const compiler = join(dirname(resolveModule('typescript/package.json')), 'bin', 'tsc');
  const args = [
    compiler,
    join(kitDir, 'index.ts'),
    ...compilerOptions,
    '--rootDir',
    kitDir,
    '--outDir',
    outDir,
  ];
  try {
    execFileSync(process.execPath, args, { encoding: 'utf8', cwd: kitDir });
  } catch (error) {
    const { stdout = '', message } = error as Error & { stdout?: string };
    throw new Error(`The types of course/kit could not be built: ${stdout || message}`);
  }
}

function listDeclarationFiles(dir: string): string[] {
  return readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => join(dir, file));
}

const upstreamImport = /(?<=(?:from|module) ['"])kubernetes-types\/([\w/]+)(?=['"])/g;
const kitImport = /(from ['"]\.[^'"]*)\.ts(?=['"])/g;

/** Makes the imports in one of the kit's own files relative, and returns the upstream modules it imports. */
function rewriteImports(file: string, outDir: string): string[] {
  const text = readFileSync(file, 'utf8');
  const pathToRoot = relative(dirname(file), outDir).split(sep).join('/') || '.';
  const rewritten = text
    .replace(kitImport, '$1.js')
    .replace(upstreamImport, (_, module) => `${pathToRoot}/kubernetes-types/${module}.js`);
  writeFileSync(file, rewritten);
  return Array.from(text.matchAll(upstreamImport), ([, module]) => module!);
}

/** Returns the modules and their transitive imports, without duplicates. */
function withImports(modules: readonly string[]): Set<string> {
  const all = new Set(modules);
  for (const module of all) {
    for (const imported of upstreamImports(module)) all.add(imported);
  }
  return all;
}

const relativeImport = /(?<=from ")(\.[^"]+)(?=")/g;

function upstreamImports(module: string): string[] {
  const imports = readUpstream(module).matchAll(relativeImport);
  return Array.from(imports, ([path]) => join(dirname(module), path).split(sep).join('/'));
}

/** These two comments are repeated in every kind and make up a tenth of the total size. */
const repeatedComments =
  / *\/\*\* (APIVersion defines the versioned schema|Kind is a string value representing)[^\n]*\*\/\n/g;

function copyUpstream(module: string, outDir: string): void {
  const target = join(outDir, 'kubernetes-types', `${module}.d.ts`);
  mkdirSync(dirname(target), { recursive: true });
  const text = readUpstream(module).replace(relativeImport, '$1.js').replace(repeatedComments, '');
  writeFileSync(target, attribution + text);
}

const attribution = `// From the package kubernetes-types (Apache-2.0).
// Changed: imports end in .js; the comments of apiVersion and kind are left out.
`;

function readUpstream(module: string): string {
  return readFileSync(join(upstreamDir, `${module}.d.ts`), 'utf8');
}

function addGlobals(outDir: string): void {
  writeFileSync(join(outDir, 'globals.d.ts'), workspaceGlobals);
  const index = join(outDir, 'index.d.ts');
  writeFileSync(index, `/// <reference path="./globals.d.ts" />\n${readFileSync(index, 'utf8')}`);
}
