import type { Exercise } from '../../../exercises/catalog.ts';
import type { DeclaredType } from '../../boundary/declared/declared-type.ts';
import { declaredTypes } from '../declared/declared-types.ts';
import { readReferenceSource } from './exercises.ts';

/** Alternative shapes for a result that still satisfy its type. */
export const styles = ['an extra field', 'a class'] as const;
export type Style = (typeof styles)[number];

/**
 * Returns the reference solution, rewritten so that its exported functions and methods return their
 * results in another style, such as class instances instead of object literals. This also applies
 * to calls within the file. The result is still a correct solution, so the suite must accept it.
 */
export function restyle(exercise: Exercise, style: Style): string {
  const text = readReferenceSource(exercise);
  const types = declaredTypes(exercise);
  const patches = Object.keys(types)
    .filter((name) => new RegExp(`^export (function|class) ${name}\\b`, 'm').test(text))
    .map((name) => {
      const call = `restyled(${name}, ${JSON.stringify(types[name])})`;
      return text.includes(`export class ${name}`) ? `${call};` : `${name} = ${call};`;
    });
  return [text, `const restyled = (${createRestyler})('${style}');`, ...patches].join('\n');
}

type Fields = Record<string, unknown>;
type Callable = (...args: unknown[]) => unknown;

/**
 * This function is appended to the solution as source text, so it can't use anything else in this
 * file.
 */
function createRestyler(style: Style) {
  let depth = 0;

  class Result {
    readonly #fields: Fields;
    readonly self = this;
    constructor(fields: Fields) {
      this.#fields = fields;
    }
    read(name: string): unknown {
      return this.#fields[name];
    }
    /**
     * Unwraps results that come back as arguments, because a reference solution may spread them,
     * which would lose the getters.
     */
    static unwrap(value: unknown): unknown {
      if (value instanceof Result) return { ...value.#fields };
      const hasResults = Array.isArray(value) && value.some((item) => item instanceof Result);
      return hasResults ? value.map(Result.unwrap) : value;
    }
  }

  /**
   * Code inside the file may spread or mutate a result, so getters and freezing are only used for
   * the outermost call (depth 0).
   */
  function createResult(fields: Fields): object {
    if (style === 'an extra field') {
      const extended = { why: 'I like it', ...fields };
      return depth > 0 ? extended : Object.freeze(Object.assign(Object.create(null), extended));
    }
    if (depth > 0) return Object.assign(new (class {})(), fields);
    const getters = Object.create(Result.prototype);
    for (const name in fields)
      Object.defineProperty(getters, name, {
        get(this: Result) {
          return this.read(name);
        },
      });
    return Object.setPrototypeOf(new Result(fields), getters);
  }

  function convert(value: unknown, type: DeclaredType): unknown {
    if (typeof value !== 'object' || !value || !type) return value;
    if (type.kind === 'list') return Array.from(value as [], (item) => convert(item, type.item));
    const original = value as Fields;
    const data = (type.kind === 'union' ? type.members : [type]).flatMap((member) =>
      member.kind === 'data' &&
      Object.keys(original).every((key) => key in member.fields || key === 'why')
        ? [member.fields]
        : [],
    )[0];
    if (!data) return value;
    const fields: Fields = {};
    for (const name of Object.keys(data).reverse()) {
      if (name in original || data[name]!.isOptional)
        fields[name] = convert(original[name], data[name]!.type);
    }
    return createResult(fields);
  }

  function convertResults(original: Callable, type: DeclaredType): Callable {
    return function (this: unknown, ...args) {
      let result: unknown;
      depth += 1;
      try {
        result = original.apply(this, args.map(Result.unwrap));
      } finally {
        depth -= 1;
      }
      return convert(result, type);
    };
  }

  return (target: Callable, type: DeclaredType): Callable => {
    if (type?.kind !== 'function') return target;
    if (!String(target).startsWith('class')) return convertResults(target, type.result);
    const members = type.result?.kind === 'live' ? type.result.members : {};
    for (const name of Object.getOwnPropertyNames(target.prototype).slice(1)) {
      const { value, get } = Object.getOwnPropertyDescriptor(target.prototype, name)!;
      const member = members[name] ?? null;
      const result = member?.kind === 'function' ? member.result : null;
      if (get) Object.defineProperty(target.prototype, name, { get: convertResults(get, member) });
      else target.prototype[name] = convertResults(value, result);
    }
    return target;
  };
}
