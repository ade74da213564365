import * as v from 'valibot';
import { parse } from 'yaml';
import { AuthorError } from '../exercises/index.ts';

/** The schema of a required, non-empty string. */
export const text = v.pipe(v.string('a string'), v.trim(), v.minLength(1, 'fill it in'));

/** Parses YAML. Throws an AuthorError that names the `part` of the file and the line within it. */
export function readYaml(yaml: string, file: string, part: string): unknown {
  try {
    return parse(yaml, { prettyErrors: true });
  } catch (error) {
    const [problem] = (error as Error).message.split('\n');
    throw new AuthorError(
      file,
      part,
      `is not valid YAML: ${problem?.replace(/:$/, '')}`,
      'fix the syntax there',
    );
  }
}

/** Adds `part` to the field of any AuthorError that `read` throws. */
export function withErrorLocation<T>(part: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof AuthorError)) throw error;
    const field = [part, error.field].filter(Boolean).join(', ');
    throw new AuthorError(error.file, field, error.problem, error.fix);
  }
}
