import type { Schema } from '../schema.ts';

const step = /\.([^.[\]']+)|\['((?:[^'\\]|\\.)*)'\]/gy;

/**
 * A rule's `fieldPath` as errors show it: `.labels[app]` for `.labels['app']`. Undefined if the schema has no such field.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/cel/validation.go, ValidFieldPath.
 */
export function readFieldPath(path: string, schema: Schema): string | undefined {
  const steps = [...path.matchAll(step)];
  if (steps.map(([all]) => all).join('') !== path) return undefined;
  let [shown, at] = ['', schema];
  for (const [, plain, quoted] of steps) {
    const name = plain ?? quoted!.replace(/\\(.)/g, '$1');
    const { properties = {}, additionalProperties: others } = at;
    if (Object.hasOwn(properties, name)) [shown, at] = [`${shown}.${name}`, properties[name]!];
    else if (typeof others === 'object') [shown, at] = [`${shown}[${name}]`, others];
    else return undefined;
  }
  return shown;
}
