import * as v from 'valibot';

/**
 * A mistake in the course's own content. The message names the file, the field, the problem and the
 * fix.
 */
export class AuthorError extends Error {
  override readonly name = 'AuthorError';
  constructor(
    readonly file: string,
    readonly field: string,
    readonly problem: string,
    readonly fix: string,
  ) {
    super(`${file}: ${field ? `${field} ` : ''}${problem}. Fix: ${fix}.`);
  }
}

/** A finding that `author check` reports without failing. */
export class AuthorWarning extends AuthorError {}

export function hasErrors(findings: readonly AuthorError[]): boolean {
  return findings.some((finding) => !(finding instanceof AuthorWarning));
}

/**
 * A translation or mutation score that lags behind its source. It blocks a release but not a change,
 * so `author check` only mentions it, and the nightly tests fail on it.
 */
export class StaleError extends AuthorWarning {}

/** Parses JSON and validates it against a schema. Throws AuthorError. */
export function parseContentJson<S extends v.GenericSchema>(
  schema: S,
  text: string,
  file: string,
): v.InferOutput<S> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new AuthorError(
      file,
      '',
      `is not valid JSON (${(error as Error).message})`,
      'correct the JSON syntax',
    );
  }
  return validateContent(schema, value, file);
}

/**
 * Validates a value read from `file` against a schema. Throws AuthorError for the first problem.
 */
export function validateContent<S extends v.GenericSchema>(
  schema: S,
  value: unknown,
  file: string,
): v.InferOutput<S> {
  const result = v.safeParse(schema, value);
  if (result.success) return result.output;
  const [issue] = result.issues;
  const field = v.getDotPath(issue) ?? '';
  const fix = issue.expected ? `change it to ${issue.expected}` : issue.message;
  throw new AuthorError(file, field, `is ${issue.received} (${issue.message})`, fix);
}
