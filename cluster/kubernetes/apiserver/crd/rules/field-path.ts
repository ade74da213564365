import type { Schema } from '../schema.ts';

const segmentPattern = /\.([^.[\]']+)|\['((?:[^'\\]|\\.)*)'\]/gy;

/**
 * Normalizes a rule's `fieldPath` for error messages: `.labels['app']` becomes `.labels[app]`.
 * Returns undefined if the schema has no such field.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/cel/validation.go, ValidFieldPath.
 */
export function normalizeFieldPath(path: string, schema: Schema): string | undefined {
  const segments = [...path.matchAll(segmentPattern)];
  if (segments.map(([match]) => match).join('') !== path) return undefined;
  let normalized = '';
  let current = schema;
  for (const [, unquoted, quoted] of segments) {
    const name = unquoted ?? quoted!.replace(/\\(.)/g, '$1');
    const { properties = {}, additionalProperties: additional } = current;
    if (Object.hasOwn(properties, name))
      [normalized, current] = [`${normalized}.${name}`, properties[name]!];
    else if (typeof additional === 'object')
      [normalized, current] = [`${normalized}[${name}]`, additional];
    else return undefined;
  }
  return normalized;
}
