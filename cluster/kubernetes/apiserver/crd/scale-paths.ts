import { type FieldError, isObject, type Unstructured } from 'course/kit';
import { invalidValue } from '#apimachinery';
import { invalidIf, requiredIf } from '../defaults-and-validation/fields/validators.ts';
import type { ScalePaths } from './crd.ts';

const maxReplicas = 2 ** 31 - 1;

/** Returns the value at a path such as `.spec.replicas`, or undefined if there is none. */
export function readPath(object: unknown, path: string): unknown {
  return splitPath(path).reduce(
    (value, name) => (isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined),
    object,
  );
}

/** Returns a copy of an object with the value at a path replaced. */
export function writePath(object: unknown, path: string, value: unknown): unknown {
  const write = (current: unknown, [name, ...rest]: readonly string[]): unknown => {
    if (name === undefined) return value;
    const fields = isObject(current) ? current : {};
    return { ...fields, [name]: write(fields[name], rest) };
  };
  return write(object, splitPath(path));
}

function splitPath(path: string): string[] {
  return path.replace(/^\./, '').split('.');
}

/**
 * Validates a custom object's replica counts.
 * Upstream: apiextensions-apiserver pkg/registry/customresource/validator.go.
 */
export function validateScale(
  object: Unstructured,
  { specReplicasPath, statusReplicasPath }: ScalePaths,
): FieldError[] {
  return [specReplicasPath, statusReplicasPath].flatMap((path) => {
    const replicas = readPath(object, path) ?? 0;
    if (typeof replicas !== 'number') return [];
    if (replicas < 0) return [invalidValue(path, replicas, 'should be a non-negative integer')];
    return invalidIf(
      replicas > maxReplicas,
      path,
      replicas,
      `should be less than or equal to ${maxReplicas}`,
    );
  });
}

/** Validates the paths of a CRD's scale subresource. */
export function validateScalePaths(parentPath: string, paths: Partial<ScalePaths>): FieldError[] {
  const allowedRoots = {
    specReplicasPath: ['.spec'],
    statusReplicasPath: ['.status'],
    labelSelectorPath: ['.spec', '.status'],
  };
  return Object.entries(allowedRoots).flatMap(([name, roots]) => {
    const fieldPath = `${parentPath}.${name}`;
    const path = paths[name as keyof ScalePaths];
    if (!path) return requiredIf(name !== 'labelSelectorPath', fieldPath);
    if (!path.startsWith('.'))
      return [invalidValue(fieldPath, path, 'must be a simple json path starting with .')];
    const message = `should be a json path under ${roots.length > 1 ? 'either ' : ''}${roots.join(' or ')}`;
    return invalidIf(!roots.some((root) => path.startsWith(`${root}.`)), fieldPath, path, message);
  });
}
