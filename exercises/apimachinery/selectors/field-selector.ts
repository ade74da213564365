import { badRequest } from 'course/kit';

/** One condition on a field, `status.phase!=Running`. */
export interface FieldRequirement {
  readonly field: string;
  readonly value: string;
  /** Whether the field must have the value, or must not. */
  readonly equals: boolean;
}

/**
 * Reads a field selector: `=`, `==` and `!=`, commas between them, and a backslash before a comma, an equals sign or a backslash
 * that belongs to a value. Blanks count. Throws ApiError 400.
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
  return value.replace(/\\(.?)|=/gs, (found, escaped) => {
    if (found === '=') throw badRequest('invalid field selector: unescaped character in value: 61');
    if (!['\\', ',', '='].includes(escaped))
      throw badRequest(`invalid field selector: invalid escape sequence: ${found}`);
    return escaped;
  });
}
