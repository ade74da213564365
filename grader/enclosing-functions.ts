import { existsSync, readFileSync } from 'node:fs';
import type { ResultRecord } from './verdict/record.ts';

export type TypeErrors = NonNullable<ResultRecord['typeErrors']>;

/** Matches the first line of a top-level function, or of a method indented by one level. */
const declarationPattern =
  /^(?:export )?(?:function\*? |const )([\w$]+)|^(?: {2}| {4}|\t)(?:\w+ )*(?!(?:if|for|while|switch)\b)([#\w$]+)(?:<.*>)?\((?:.*\{)?$/;

/** Sets `within` on each error to the name of the nearest function declared above it. */
export function addEnclosingFunctions(errors: TypeErrors, path: string): TypeErrors {
  if (errors.length === 0 || !existsSync(path)) return errors;
  const namesByLine = readFileSync(path, 'utf8')
    .split(/\r?\n/)
    .map((line) => declarationPattern.exec(line)?.slice(1).join(''));
  return errors.map((error) => {
    const within = namesByLine.slice(0, error.at.line).findLast(Boolean);
    return within ? { ...error, within } : error;
  });
}
