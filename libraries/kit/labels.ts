import { type FieldError, fieldErrorText } from './field-error.ts';

/** A requirement's operator, named as upstream (apimachinery pkg/selection/operator.go). */
export type SelectorOperator = '=' | '==' | '!=' | 'in' | 'notin' | 'exists' | '!' | 'gt' | 'lt';

/**
 * One condition on labels. Both selector strings and selector objects convert to a list of these, all of which must hold.
 * For example, `zone in (a,b)` becomes `{ key: 'zone', operator: 'in', values: ['a', 'b'] }`.
 */
export interface SelectorRequirement {
  readonly key: string;
  readonly operator: SelectorOperator;
  /** One or more for `in` and `notin`, none for `exists` and `!`, and one otherwise. */
  readonly values: readonly string[];
}

/** Thrown when a selector string can't be parsed. `problem` says what was found and what was expected. */
export class SelectorSyntaxError extends Error {
  override readonly name = 'SelectorSyntaxError';
  constructor(
    readonly text: string,
    readonly problem: string,
  ) {
    super(`cannot read selector ${JSON.stringify(text)}: ${problem}`);
  }
}

/** Thrown when a selector is invalid and can't be evaluated. `errors` lists all of its problems. */
export class InvalidSelectorError extends Error {
  override readonly name = 'InvalidSelectorError';
  constructor(readonly errors: readonly FieldError[]) {
    super(errors.map(fieldErrorText).join(', '));
  }
}

const namePattern = /^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$/;
const subdomainPattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** Returns the problem with a label key (`zone`, `topology.kubernetes.io/zone`), or undefined if it's valid. */
export function labelKeyProblem(key: string): string | undefined {
  const parts = key.split('/');
  if (parts.length > 2) return 'must have at most one /';
  if (!isName(parts.at(-1)!))
    return 'its name must be 1 to 63 characters of a-z, A-Z, 0-9, -, _ or ., and start and end with a letter or digit';
  const prefix = parts.length === 2 ? parts[0]! : undefined;
  if (prefix !== undefined && (prefix.length > 253 || !subdomainPattern.test(prefix)))
    return 'its prefix must be a DNS subdomain of at most 253 characters';
  return undefined;
}

/** Returns the problem with a label value (`eu-1a`, or ''), or undefined if it's valid. */
export function labelValueProblem(value: string): string | undefined {
  if (value === '' || isName(value)) return undefined;
  return 'must be empty, or at most 63 characters of a-z, A-Z, 0-9, -, _ or ., and start and end with a letter or digit';
}

function isName(text: string): boolean {
  return text.length <= 63 && namePattern.test(text);
}
