import { isObject } from 'course/kit';

/**
 * Removes the fields of disabled features, which are listed by the path of their parent. A path
 * passes through lists.
 */
export function dropAlphaFields<T>(
  object: T,
  namesByPath: Readonly<Record<string, readonly string[]>>,
): T {
  return Object.entries(namesByPath).reduce(
    (result, [path, names]) => drop(result, path.split('.'), names) as T,
    object,
  );
}

function drop(value: unknown, path: readonly string[], names: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((each) => drop(each, path, names));
  if (!isObject(value)) return value;
  const [step, ...rest] = path;
  const entries = Object.entries(value);
  return Object.fromEntries(
    step
      ? entries.map(([key, child]) => [key, step === key ? drop(child, rest, names) : child])
      : entries.filter(([key]) => !names.includes(key)),
  );
}
