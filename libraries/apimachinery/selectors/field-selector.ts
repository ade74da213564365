import { badRequest } from 'course/kit';

/** One term of a field selector, such as `status.phase!=Running`. */
export interface FieldRequirement {
  readonly field: string;
  readonly value: string;
  /** True for `=` and `==`, false for `!=`. */
  readonly equals: boolean;
}

/**
 * Parses a field selector: comma-separated terms with `=`, `==` or `!=`. In a value, a backslash
 * escapes a comma, an equals sign or another backslash. Whitespace is significant. Throws ApiError
 * 400.
 * Upstream: apimachinery pkg/fields/selector.go, ParseSelector.
 */
export function parseFieldSelector(text: string): FieldRequirement[] {
  const terms = text.match(/(?:\\.|[^,\\]|\\$)+/gs) ?? [];
  return terms.map((term) => {
    const [, field, operator, value] = /^(.*?)(!=|==|=)(.*)$/s.exec(term) ?? [];
    if (field === undefined || value === undefined)
      throw badRequest(`invalid selector: '${text}'; can't understand '${term}'`);
    return { field, value: unescapeValue(value), equals: operator !== '!=' };
  });
}

function unescapeValue(value: string): string {
  return value.replace(/\\(.?)|=/gs, (match, escaped) => {
    if (match === '=') throw badRequest('invalid field selector: unescaped character in value: 61');
    if (!['\\', ',', '='].includes(escaped))
      throw badRequest(`invalid field selector: invalid escape sequence: ${match}`);
    return escaped;
  });
}
