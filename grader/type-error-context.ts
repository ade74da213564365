// Adds the line and the function to each type error, because a record doesn't include the source.
// This uses patterns instead of a parser, so that a passing file never has to load one.
import { existsSync, readFileSync } from 'node:fs';
import { escapeControlChars } from '../text/index.ts';
import type { ResultRecord } from './verdict/record.ts';

export type TypeErrors = NonNullable<ResultRecord['typeErrors']>;

/** Matches the first line of a top-level function, or of a method indented by one level. */
const declarationPattern =
  /^(?:export )?(?:function\*? |const )([\w$]+)|^(?: {2}| {4}|\t)(?:(?:async|get|set|static|private|protected|public) )*(?!(?:if|for|while|switch)\b)([#\w$]+)(?:<.*>)?\((?:.*\)(?::.*)? ?\{)?$/;
/**
 * Matches the lines that come before the useful one: "No overload matches this call", and one that
 * only the site's compiler puts before a missing property.
 */
const preamble =
  /(?<=^TS2769): [\s\S]*the following error\.\n +|(?<=^TS2345): .*\n +(?=Property '\w+' is missing|Type .* is missing the)/;
const unreachable = [
  /(?<=^TS7027: ).*/,
  'This code never runs. Is there a `throw` or `return` above it?',
] as const;
const maxLineLength = 500;

/** Takes errors with the compiler's whole messages, shortens those to one line, and adds context. */
export function addSourceContext(errors: TypeErrors, path: string): TypeErrors {
  if (errors.length === 0) return errors;
  const lines = (existsSync(path) ? readFileSync(path, 'utf8') : '').split(/\r?\n/).map((line) =>
    line
      .slice(0, maxLineLength)
      .replace(/(^|\s)\/\/.*|^\s*\/?\*.*/, '')
      .trimEnd(),
  );
  const owners: string[] = [];
  for (const line of lines)
    owners.push(declarationPattern.exec(line)?.slice(1).join('') ?? owners.at(-1) ?? '');
  return errors.map(({ at, message }) => {
    const within = owners[at.line - 1];
    return {
      at,
      message: escapeControlChars(
        message
          .replace(preamble, ': ')
          .replace(...unreachable)
          .split('\n')[0]!,
      ),
      code: escapeControlChars((lines[at.line - 1] ?? '').replaceAll('\t', ' ')),
      ...(within && { within }),
    };
  });
}
