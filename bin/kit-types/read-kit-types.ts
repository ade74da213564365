import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type DeclarationFile, type Link, parseDeclarationFile } from './declaration-file.ts';
import type { KitType, KitTypes } from './kit-type.ts';

/** Reads the declarations that the build wrote to `dir`, the same that editors show. It starts no compiler. */
export function readKitTypes(dir: string): KitTypes {
  const files = new DeclarationFiles();
  const exported = files.exportsOf(join(dir, 'index.d.ts'));
  const publicNames = new Map([...exported].map(([name, link]) => [idOf(link), name]));
  return new Map(
    [...exported].map(([name, link]) => [name, describe(name, link, files, publicNames)]),
  );
}

function idOf({ path, name }: Link): string {
  return `${path}#${name}`;
}

function describe(
  name: string,
  link: Link,
  files: DeclarationFiles,
  publicNames: ReadonlyMap<string, string>,
): KitType {
  const shown = new Map([[idOf(link), link]]);
  const uses = new Set<string>();
  for (const each of shown.values())
    for (const used of files.usedBy(each)) {
      const known = publicNames.get(idOf(used));
      if (known === undefined) shown.set(idOf(used), used);
      else if (known !== name) uses.add(known);
    }
  const declaration = Array.from(shown.values(), (each) => files.textOf(each))
    .join('\n\n')
    .replace(new RegExp(`^(\\w+) ${link.name}\\b`, 'm'), `$1 ${name}`)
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
  const words = comment.replace(/\s*\n\s*\*?\s*/g, ' ').trim();
  return /^.*?[.?](?= [A-Z`]|$)/.exec(words)?.[0] ?? words;
}

function withoutComments(code: string): string {
  return code.replace(/\/\*[\s\S]*?\*\//g, '');
}

/** A quoted text, or a name that is no field and no parameter, perhaps behind that of a whole file. */
const mentions = /'[^']*'|"[^"]*"|\b(\w+)(?:\.(\w+))?\b(?!\??[:(])/g;

/** The files, each read once, and where their names lead. */
class DeclarationFiles {
  readonly #files = new Map<string, DeclarationFile>();
  readonly #exports = new Map<string, Map<string, Link>>();

  /** Where each name that a file exports is declared. */
  exportsOf(path: string): ReadonlyMap<string, Link> {
    const known = this.#exports.get(path);
    if (known) return known;
    const { exported, passedOn } = this.#file(path);
    const all = new Map(passedOn.flatMap((other) => [...this.exportsOf(other)]));
    this.#exports.set(path, all);
    for (const [name, link] of exported) {
      const home = link.path === path ? link : this.#follow(link);
      if (home) all.set(name, home);
    }
    return all;
  }

  textOf({ path, name }: Link): string {
    return this.#file(path).declared.get(name)!;
  }

  /** The declarations that this one names. */
  usedBy(link: Link): Link[] {
    const { declared, imported } = this.#file(link.path);
    const found = withoutComments(this.textOf(link)).matchAll(mentions);
    return [...found].flatMap(([, name = '', member = '']) => {
      if (declared.has(name)) return { path: link.path, name };
      const from = imported.get(name);
      return (from && this.#follow(from.name === '*' ? { ...from, name: member } : from)) ?? [];
    });
  }

  #follow({ path, name }: Link): Link | undefined {
    return this.exportsOf(path).get(name);
  }

  #file(path: string): DeclarationFile {
    const file = this.#files.get(path) ?? parseDeclarationFile(path, readFileSync(path, 'utf8'));
    this.#files.set(path, file);
    return file;
  }
}
