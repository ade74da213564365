import { chai } from '@vitest/expect';
import { format } from '@vitest/utils/display';

/** A string, or a function or class whose name is used as the title. */
export type Title = string | { readonly name: string };

export function titleToString(title: Title): string {
  return typeof title === 'function' ? (title as Title & object).name || '<anonymous>' : `${title}`;
}

/**
 * Formats the title of one `it.each` case. `%s` and the like consume the case's items in order, `%#`
 * is the zero-based index, `%$` the one-based index, and `$name` a property of the first item.
 *
 * The result must never change. Titles make up a test's id, which a `mutants.ts` and stored results
 * refer to, and a group's title selects its points. So values are printed by chai, as they were
 * until vitest 4, although vitest 5 prints objects differently and `$name` without quotes.
 */
export function formatTitle(template: string, items: readonly unknown[], index: number): string {
  let next = 0;
  let floats = 0;
  return template
    .replace(
      /%[%#$]/g,
      (placeholder) => ({ '%#': `${index}`, '%$': `${index + 1}` })[placeholder] ?? placeholder,
    )
    .replace(/%[sdjifoOc%]|\$([$\w.]+)/g, (placeholder: string, path?: string) => {
      if (path !== undefined) return formatVariable(path, items) ?? placeholder;
      const minus = placeholder === '%f' && Object.is(items[floats++], -0) ? '-' : '';
      return minus + formatItem(placeholder, items[next++]);
    });
}

function formatItem(placeholder: string, item: unknown): string {
  if (placeholder === '%o' || placeholder === '%O')
    return inspectInFull(item, placeholder === '%o');
  if (typeof item === 'object' && item !== null) {
    if (placeholder === '%s' && !hasCustomToString(item)) return inspectInFull(item);
    // As in vitest, `%%` consumes an item too, and appends it.
    if (placeholder === '%%') return `% ${inspectInFull(item)}`;
  }
  return format([placeholder, item]);
}

function hasCustomToString({ toString: method }: object): boolean {
  return typeof method === 'function' && method !== Object.prototype.toString;
}

/** Chai's `inspect` has no parameter for the length, and reads it from the global config. */
function inspectInFull(item: unknown, showHidden = false): string {
  const { truncateThreshold } = chai.config;
  chai.config.truncateThreshold = 0;
  try {
    return chai.util.inspect(item, showHidden);
  } finally {
    chai.config.truncateThreshold = truncateThreshold;
  }
}

/**
 * Formats `$a.b` (a property of the first item, if that is an object) or `$1` (an item by index).
 * Returns undefined if neither applies.
 */
function formatVariable(path: string, items: readonly unknown[]): string | undefined {
  const [first] = items;
  const isObject = typeof first === 'object' && first !== null && !Array.isArray(first);
  const isIndex = /^\d+$/.test(path);
  if (!isObject && !isIndex) return undefined;
  const property = isObject ? getByPath(first, path) : undefined;
  const value = property === undefined && isIndex ? items[Number(path)] : property;
  // Chai's types say that this returns nothing.
  return String(chai.util.objDisplay(value as object));
}

function getByPath(object: object, path: string): unknown {
  return path.split('.').reduce<unknown>((value, key) => Object(value)[key], object);
}
