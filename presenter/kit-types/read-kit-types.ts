import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type DeclarationFile, parseDeclarationFile, type SymbolRef } from './declaration-file.ts';
import type { KitType, KitTypes } from './kit-type.ts';

/**
 * Reads the kit's declarations from the `.d.ts` files that the build wrote to `dir`, which editors
 * also use. Doesn't start a compiler.
 */
export function readKitTypes(dir: string): KitTypes {
  const files = new DeclarationFiles();
  const exported = files.exportsOf(join(dir, 'index.d.ts'));
  const publicNames = new Map([...exported].map(([name, ref]) => [getRefId(ref), name]));
  return new Map(
    [...exported].map(([name, ref]) => [name, createKitType(name, ref, files, publicNames)]),
  );
}

function getRefId({ path, name }: SymbolRef): string {
  return `${path}#${name}`;
}

function createKitType(
  name: string,
  ref: SymbolRef,
  files: DeclarationFiles,
  publicNames: ReadonlyMap<string, string>,
): KitType {
  const included = new Map([[getRefId(ref), ref]]);
  const uses = new Set<string>();
  for (const current of included.values()) {
    for (const used of files.usedBy(current)) {
      const publicName = publicNames.get(getRefId(used));
      if (publicName === undefined) included.set(getRefId(used), used);
      else if (publicName !== name) uses.add(publicName);
    }
  }
  const declaration = Array.from(included.values(), (current) => files.textOf(current))
    .join('\n\n')
    .replace(new RegExp(`^(\\w+) ${ref.name}\\b`, 'm'), `$1 ${name}`)
    .replace(/^ +(#private|private .*);\n/gm, '');
  const kind = /^(?:abstract )?(class|function|const) /.exec(withoutComments(declaration).trim());
  return {
    name,
    kind: (kind?.[1] ?? 'type') as KitType['kind'],
    summary: summarize(declaration),
    declaration,
    uses: [...uses],
  };
}

function summarize(declaration: string): string {
  const [, comment = ''] = /^\/\*\*([\s\S]*?)\*\//.exec(declaration) ?? [];
  const text = comment.replace(/\s*\n\s*\*?\s*/g, ' ').trim();
  return /^.*?[.?](?= [A-Z`]|$)/.exec(text)?.[0] ?? text;
}

function withoutComments(code: string): string {
  return code.replace(/\/\*[\s\S]*?\*\//g, '');
}

/**
 * Matches a string literal, or an identifier (optionally namespace-qualified) that isn't a field or
 * parameter name.
 */
const referencePattern = /'[^']*'|"[^"]*"|\b(\w+)(?:\.(\w+))?\b(?!\??[:(])/g;

/** Caches parsed declaration files and resolves names across them. */
class DeclarationFiles {
  readonly #files = new Map<string, DeclarationFile>();
  readonly #exports = new Map<string, Map<string, SymbolRef>>();

  /** Maps each name that a file exports to its declaration. */
  exportsOf(path: string): ReadonlyMap<string, SymbolRef> {
    const cached = this.#exports.get(path);
    if (cached) return cached;
    const { exported, starExports } = this.#load(path);
    const exports = new Map(starExports.flatMap((other) => [...this.exportsOf(other)]));
    this.#exports.set(path, exports);
    for (const [name, ref] of exported) {
      const declaredAt = ref.path === path ? ref : this.#resolve(ref);
      if (declaredAt) exports.set(name, declaredAt);
    }
    return exports;
  }

  textOf({ path, name }: SymbolRef): string {
    return this.#load(path).declared.get(name)!;
  }

  /** Returns the declarations that this one refers to. */
  usedBy(ref: SymbolRef): SymbolRef[] {
    const { declared, imported } = this.#load(ref.path);
    const matches = withoutComments(this.textOf(ref)).matchAll(referencePattern);
    return [...matches].flatMap(([, name = '', member = '']) => {
      if (declared.has(name)) return { path: ref.path, name };
      const from = imported.get(name);
      return (from && this.#resolve(from.name === '*' ? { ...from, name: member } : from)) ?? [];
    });
  }

  #resolve({ path, name }: SymbolRef): SymbolRef | undefined {
    return this.exportsOf(path).get(name);
  }

  #load(path: string): DeclarationFile {
    const file = this.#files.get(path) ?? parseDeclarationFile(path, readFileSync(path, 'utf8'));
    this.#files.set(path, file);
    return file;
  }
}
