import { t } from '../../../../text/messages.ts';
import type { SourceLocation } from '../../ports.ts';

/**
 * Finds the first learner file location in an error message, written as
 * `scheduler/node-affinity.ts, line 41` or `...ts:41:7`.
 */
export function parseErrorLocation(
  error: string,
): (SourceLocation & { readonly exercise: string }) | undefined {
  const match = /([\w-]+\/[\w-]+)\.ts(?:, line |:)(\d+)(?::(\d+))?/.exec(error);
  if (!match) return undefined;
  const [, exercise, line, column = 1] = match;
  return {
    exercise: exercise!,
    file: `${exercise}.ts`,
    line: Number(line),
    column: Number(column),
  };
}

/** Summarizes an error in a few words, preferring its location to its message. */
export function summarizeError(error: string): string {
  const location = parseErrorLocation(error);
  return location
    ? t('failed at {file}:{line}', { file: location.file.split('/')[1]!, line: location.line })
    : t('failed: {error}', { error });
}
