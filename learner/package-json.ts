// Makes `course/kit` and `npx course` resolve inside a workspace, and never to the unrelated npm
// package named `course`. Its package.json does that in two ways:
//
// - It's named `course` and exports `./kit`. A package can import itself by name, so a fresh clone
//   needs no install. A name that the learner chose stays, though.
// - It depends on `.course-bin/` as `course`. That works under any name. It also puts the command in
//   node_modules/.bin, where npx looks once vitest has left a node_modules in a subdirectory.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { readIfExists } from './disk/try-read.ts';
import { kitFile, launcherFile, localPackageDir } from './launcher-script.ts';

const dependenciesSchema = v.optional(v.record(v.string(), v.string()));
const manifestSchema = v.looseObject({
  dependencies: dependenciesSchema,
  devDependencies: dependenciesSchema,
});
const lockSchema = v.looseObject({ packages: v.looseObject({ '': manifestSchema }) });

/** The contents of a package.json. */
export type Manifest = v.InferOutput<typeof manifestSchema>;

const localSpec = `file:${localPackageDir}`;
const oldBinPattern = /^(?:\.\/)?\.course\/run\.mjs$/;

/** Reads a workspace's package.json. Returns null if it's missing or invalid. */
export function readManifest(dir: string): Manifest | null {
  return parseJson(manifestSchema, readIfExists(join(dir, 'package.json')) ?? '');
}

/** Returns the version or path of the dependency named `course`, if there is one. */
export function getCourseSpec({ dependencies, devDependencies }: Manifest): string | undefined {
  return devDependencies?.course ?? dependencies?.course;
}

export function dependsOnLocalPackage(manifest: Manifest): boolean {
  return getCourseSpec(manifest)?.replace(/\/$/, '').endsWith(localPackageDir) ?? false;
}

/** Returns whether Node resolves `course/...` to the package itself, ignoring node_modules. */
export function isSelfReferencing({ name, exports }: Manifest): boolean {
  return name === 'course' && exports !== undefined;
}

/** Adds the fields for the kit and the command. Every value that the learner chose stays. */
export function withCourseFields(manifest: Manifest): Manifest {
  const { name = 'course', bin = {}, exports = {}, dependencies } = manifest;
  const next = { ...manifest };
  if (isObject(bin) && (bin.course === undefined || oldBinPattern.test(String(bin.course))))
    next.bin = { ...bin, course: `./${launcherFile}` };
  if (name === 'course' || (name === 'my-cluster' && manifest.exports === undefined)) {
    next.name = 'course';
    const subpaths = isSubpathMap(exports) ? exports : { '.': exports };
    next.exports = { ...subpaths, './kit': subpaths['./kit'] ?? `./${kitFile}` };
  }
  if (getCourseSpec(manifest) === undefined)
    next.dependencies = { course: localSpec, ...dependencies };
  return next;
}

/** Returns the upgraded text of the package.json in `dir`. An invalid one stays as it is. */
export function upgradePackageJson(text: string, dir: string): string {
  return editJson(manifestSchema, text, (manifest) => ({
    ...withCourseFields(manifest),
    // The type would change what the learner's own .js files mean.
    ...(manifest.type === undefined && !containsJavaScript(dir) && { type: 'module' }),
  }));
}

/** Adds the local package to a package-lock.json, because `npm ci` would reject it otherwise. */
export function upgradePackageLock(text: string, dir: string): string {
  const current = readManifest(dir);
  const manifest = current && withCourseFields(current);
  if (manifest?.dependencies?.course !== localSpec) return text;
  return editJson(lockSchema, text, (lock) => {
    if ('node_modules/course' in lock.packages) return lock;
    const root = lock.packages[''];
    const packages = {
      ...lock.packages,
      '': { ...root, dependencies: { course: localSpec, ...root.dependencies } },
      [localPackageDir]: { name: 'course', bin: { course: 'course.mjs' } },
      'node_modules/course': { resolved: localPackageDir, link: true },
    };
    return { ...lock, packages };
  });
}

/** Edits JSON as npm does, keeping its key order, indentation and line endings. */
function editJson<T>(schema: v.GenericSchema<T>, text: string, edit: (value: T) => object): string {
  const before = parseJson(schema, text);
  const after = before && edit(before);
  if (JSON.stringify(after) === JSON.stringify(before)) return text;
  const [, newline = '\n', indent = ''] = /(\r?\n)([ \t]*)"/.exec(text) ?? [];
  const edited = JSON.stringify(after, null, indent).replaceAll('\n', newline);
  return text.replace(/\{.*\}/s, () => edited);
}

function parseJson<T>(schema: v.GenericSchema<T>, text: string): T | null {
  try {
    // Trimming removes a byte order mark.
    const value: unknown = JSON.parse(text.trim());
    return isObject(value) && v.is(schema, value) ? value : null;
  } catch {
    return null;
  }
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isSubpathMap(exports: unknown): exports is Record<string, unknown> {
  return isObject(exports) && Object.keys(exports).every((key) => key.startsWith('.'));
}

/** A directory that can't be read might contain some. */
function containsJavaScript(dir: string): boolean {
  try {
    return readdirSync(dir, { withFileTypes: true }).some((entry) =>
      entry.isDirectory()
        ? !/^(?:\.|node_modules$)/.test(entry.name) && containsJavaScript(join(dir, entry.name))
        : entry.name.endsWith('.js'),
    );
  } catch {
    return true;
  }
}
