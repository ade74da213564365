import { foldForSearch } from '../../text/index.ts';

/** A name that `course/kit` exports: a type, a class, a function or a constant. */
export interface KitType {
  readonly name: string;
  readonly kind: 'type' | 'class' | 'function' | 'const';
  /** The first sentence of its comment; empty if it has none. */
  readonly summary: string;
  /** Its declaration with all comments, and then those that it needs and that the kit does not export. */
  readonly declaration: string;
  /** The exported names that the declaration uses, in its order. */
  readonly uses: readonly string[];
}

/** All of the kit, by name. */
export type KitTypes = ReadonlyMap<string, KitType>;

/** The names of the kit that a file imports, sorted. */
export function listKitImports(code: string): string[] {
  const lists = code.matchAll(/^(?:import|export) (?:type )?\{([^}]*)\} from 'course\/kit'/gm);
  const names = [...lists].flatMap(([, list]) =>
    list!.split(',').flatMap((item) => /^\s*(?:type )?(\w+)/.exec(item)?.[1] ?? []),
  );
  return [...new Set(names)].sort((a, b) => a.localeCompare(b, 'en'));
}

/** The names that contain a word, the shortest first; then those that have a field or a method of that name. */
export function searchKit(kit: KitTypes, word: string): string[] {
  const wanted = foldForSearch(word).trim();
  const all = [...kit.values()];
  const byName = all
    .filter(({ name }) => name.toLowerCase().includes(wanted))
    .sort((a, b) => a.name.length - b.name.length);
  const member = new RegExp(`^ +(readonly )?${wanted.replace(/\W/g, '\\$&')}[?:(<]`, 'im');
  const byMember = all.filter(({ declaration }) => member.test(declaration));
  return [...new Set([...byName, ...byMember].map(({ name }) => name))];
}
