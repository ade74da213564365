import { format, inspect } from '@vitest/utils/display';

/** A string, or a function or class whose name is used as the title. */
export type Title = string | { readonly name: string };

export function titleToString(title: Title): string {
  return typeof title === 'function' ? (title as Title & object).name || '<anonymous>' : `${title}`;
}

/**
 * Formats the title of one `it.each` case. It must match vitest exactly, because it is the test's
 * id. `%s` and the like consume the case's items in order, `%#` is the zero-based index, `%$` the
 * one-based index, and `$name` a property of the first item.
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
      return minus + format([placeholder, items[next++]]);
    });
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
  return inspect(property === undefined && isIndex ? items[Number(path)] : property);
}

function getByPath(object: object, path: string): unknown {
  return path.split('.').reduce<unknown>((value, key) => Object(value)[key], object);
}
