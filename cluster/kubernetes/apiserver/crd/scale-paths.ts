import { type FieldError, isObject, type Unstructured } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import type { ScalePaths } from './definition.ts';

const most = 2 ** 31 - 1;

/** What is at a path such as `.spec.replicas`; undefined: nothing. */
export function readPath(object: unknown, path: string): unknown {
  return namesIn(path).reduce(
    (value, name) => (isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined),
    object,
  );
}

/** A copy of an object with another value at a path. */
export function writePath(object: unknown, path: string, value: unknown): unknown {
  const write = (at: unknown, [name, ...rest]: readonly string[]): unknown => {
    if (name === undefined) return value;
    const fields = isObject(at) ? at : {};
    return { ...fields, [name]: write(fields[name], rest) };
  };
  return write(object, namesIn(path));
}

function namesIn(path: string): string[] {
  return path.replace(/^\./, '').split('.');
}

/** What is wrong with the sizes of an object. Upstream: apiextensions-apiserver pkg/registry/customresource/validator.go. */
export function checkScale(
  object: Unstructured,
  { specReplicasPath, statusReplicasPath }: ScalePaths,
): FieldError[] {
  return [specReplicasPath, statusReplicasPath].flatMap((path) => {
    const size = readPath(object, path) ?? 0;
    if (typeof size !== 'number') return [];
    if (size < 0) return [invalidValue(path, size, 'should be a non-negative integer')];
    return size > most ? [invalidValue(path, size, `should be less than or equal to ${most}`)] : [];
  });
}

/** What is wrong with the paths in a definition. */
export function checkScalePaths(field: string, paths: Partial<ScalePaths>): FieldError[] {
  const within = {
    specReplicasPath: ['.spec'],
    statusReplicasPath: ['.status'],
    labelSelectorPath: ['.spec', '.status'],
  };
  return Object.entries(within).flatMap(([name, starts]) => {
    const [at, path] = [`${field}.${name}`, paths[name as keyof ScalePaths]];
    if (!path) return name === 'labelSelectorPath' ? [] : [requiredValue(at)];
    if (!path.startsWith('.'))
      return [invalidValue(at, path, 'must be a simple json path starting with .')];
    const rule = `should be a json path under ${starts.length > 1 ? 'either ' : ''}${starts.join(' or ')}`;
    return starts.some((start) => path.startsWith(`${start}.`))
      ? []
      : [invalidValue(at, path, rule)];
  });
}
