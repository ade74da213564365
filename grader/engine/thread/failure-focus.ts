import type { FailureFocus } from '../../boundary/logged-call.ts';
import type { Explanation } from '../../verdict/explain-error.ts';
import { getSubject } from '../../verdict/matchers.ts';
import type { Difference } from '../../verdict/record.ts';

/**
 * Returns the fields and values that a failure is about, so that they stay visible when the call
 * log is shortened.
 */
export function getFailureFocus(
  error: unknown,
  { differences = [], message }: Explanation,
  testName: string,
): FailureFocus {
  const { expected, actual } = (error ?? {}) as { expected?: unknown; actual?: unknown };
  const mentionedFields = `${testName} ${message}`.match(/\b[a-z]+[A-Z]\w+/g) ?? [];
  return {
    subject: getSubject(error)?.value,
    highlights: new Set([...differences.flatMap(getSearchTerms), ...mentionedFields]),
    ...(differences.length > 0 && { compared: { expected, actual } }),
    getWrongIndexes: (size) => {
      if (!Array.isArray(actual) || actual.length !== size) return [];
      const indexes = differences.map(({ at }) => /^\[(\d+)\]/.exec(at)?.[1] ?? -1);
      return [...new Set(indexes.map(Number))].filter((i) => i >= 0 && i < size);
    },
  };
}

/**
 * Returns the search terms for a difference: the field name, plus each string and each API object
 * name in its values, quoted as they are printed.
 */
function getSearchTerms({ at, expected, received }: Difference): string[] {
  const [name] = /[A-Za-z_$][\w$]*$/.exec(at) ?? [];
  const strings: string[] = `${expected} ${received}`.match(/"(?:[^"\\]|\\.)*"/g) ?? [];
  const objects = `${expected} ${received}`.matchAll(
    /\b(?:[A-Z]\w+|object) (?:[\w.-]+\/)?([\w.:-]+)/g,
  );
  strings.push(...[...objects].map(([, objectName]) => `"${objectName}"`));
  return [
    ...(name ? [name] : []),
    ...strings.filter((text) => text !== '""'),
    ...(received === 'undefined' ? [received] : []),
  ];
}
