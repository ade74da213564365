import { foldForSearch } from '../../text/index.ts';

/** One export of `course/kit`: a type, class, function or constant. */
export interface KitType {
  readonly name: string;
  readonly kind: 'type' | 'class' | 'function' | 'const';
  /** The first sentence of its doc comment, or an empty string. */
  readonly summary: string;
  /**
   * Its declaration with comments, followed by the declarations it depends on that the kit doesn't
   * export.
   */
  readonly declaration: string;
  /** The kit exports that the declaration uses, in order of appearance. */
  readonly uses: readonly string[];
}

/** All of the kit's exports, by name. */
export type KitTypes = ReadonlyMap<string, KitType>;

/** Returns the names that a file imports from the kit, sorted. */
export function listKitImports(code: string): string[] {
  const lists = code.matchAll(/^(?:import|export) (?:type )?\{([^}]*)\} from 'course\/kit'/gm);
  const names = [...lists].flatMap(([, list]) =>
    list!.split(',').flatMap((item) => /^\s*(?:type )?(\w+)/.exec(item)?.[1] ?? []),
  );
  return [...new Set(names)].sort((a, b) => a.localeCompare(b, 'en'));
}

/**
 * Returns the names that contain the query, shortest first, followed by the types that have a field
 * or method of that name.
 */
export function searchKit(kit: KitTypes, query: string): string[] {
  const needle = foldForSearch(query).trim();
  const types = [...kit.values()];
  const byName = types
    .filter(({ name }) => name.toLowerCase().includes(needle))
    .sort((a, b) => a.name.length - b.name.length);
  const memberPattern = new RegExp(`^ +(readonly )?${RegExp.escape(needle)}[?:(<]`, 'im');
  const byMember = types.filter(({ declaration }) => memberPattern.test(declaration));
  return [...new Set([...byName, ...byMember].map(({ name }) => name))];
}
