import { dirname, join } from 'node:path';

/** A name in another file; `*` stands for the whole file. */
export interface Link {
  readonly path: string;
  readonly name: string;
}

/** What a `.d.ts` file declares, imports and exports. */
export interface DeclarationFile {
  /** The text of each name, with its comment. Overloads stand together. */
  readonly declared: ReadonlyMap<string, string>;
  readonly imported: ReadonlyMap<string, Link>;
  readonly exported: ReadonlyMap<string, Link>;
  /** The files of `export *`. */
  readonly passedOn: readonly string[];
}

/** The compiler begins each statement at the margin, and indents or closes with all its other lines. */
const statements = /^(\/\*\*(?:[^*]|\*(?!\/))*\*\/\n)?([a-z].*(?:\n[ \t})\]>].*)*)/gm;
const declaration =
  /^(export )?(?:declare )?(?:abstract )?(?:interface|type|class|function|const) (\w+)/;
const link = /^(import|export) (?:type )?(?:\{([^}]*)\}|\*(?: as (\w+))?) from ['"](.+)\.js['"]/;

/** Reads a `.d.ts` file as the compiler writes it. */
export function parseDeclarationFile(path: string, text: string): DeclarationFile {
  const declared = new Map<string, string>();
  const links = { import: new Map<string, Link>(), export: new Map<string, Link>() };
  const passedOn: string[] = [];
  for (const [, comment = '', code = ''] of text.matchAll(statements)) {
    const [, isExported, name] = declaration.exec(code) ?? [];
    if (name) {
      const plain = comment + code.replace(/^(export )?(declare )?/, '');
      declared.set(name, declared.has(name) ? `${declared.get(name)}\n${plain}` : plain);
      if (isExported) links.export.set(name, { path, name });
    }
    const [, way, list, whole, from] = link.exec(code) ?? [];
    if (!from) continue;
    const target = join(dirname(path), `${from}.d.ts`);
    if (list === undefined && !whole) passedOn.push(target);
    for (const [there, here] of whole ? [['*', whole] as const] : listNames(list ?? ''))
      links[way as keyof typeof links].set(here, { path: target, name: there });
  }
  return { declared, imported: links.import, exported: links.export, passedOn };
}

/** `type A, B as C` gives `[A, A]` and `[B, C]`. */
function listNames(list: string): (readonly [string, string])[] {
  const items = list.matchAll(/(?:\btype )?(\w+)(?: as (\w+))?/g);
  return Array.from(items, ([, there, here = there]) => [there!, here!]);
}
