// Adds what `findLikelyTypeError` needs to know about the source, which a record doesn't include.
// This uses patterns instead of a parser, so that a passing file never has to load one.
import { existsSync, readFileSync } from 'node:fs';
import { escapeControlChars } from '../text/index.ts';
import type { ResultRecord } from './verdict/record.ts';

export type TypeErrors = NonNullable<ResultRecord['typeErrors']>;

/** Matches the first line of a top-level function, or of a method indented by one level. */
const declarationPattern =
  /^(?:export )?(?:function\*? |const )([\w$]+)|^(?: {2}| {4}|\t)(?:(?:async|get|set|static|private|protected|public) )*(?!(?:if|for|while|switch)\b)([#\w$]+)(?:<.*>)?\((?:.*\)(?::.*)? ?\{)?$/;
/** The site's compiler puts this line before a missing property, and the terminal's doesn't. */
const argumentPreamble = /(?<=^TS2345): .*\n +(?=Property '\w+' is missing|Type .* is missing the)/;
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
  const source = lines.join('\n');
  return errors.map(({ at, message }) => {
    const within = owners[at.line - 1];
    const code = lines[at.line - 1] ?? '';
    const isBug = changesBehavior(message, code.slice(at.column - 1), source);
    return {
      at,
      message: escapeControlChars(message.replace(argumentPreamble, ': ').split('\n')[0]!),
      code: escapeControlChars(code.replaceAll('\t', ' ')),
      ...(within && { within }),
      ...(within && isBug && { affects: listCallers(within, lines, owners) }),
    };
  });
}

/** Returns whether an error is a bug at run time too. `code` starts at the error's column. */
function changesBehavior(message: string, code: string, source: string): boolean {
  const name = /^[#\w]*/.exec(code)![0];
  const [, needed, given] = /^TS255[45]: \D*(\d+).* got (\d+)/.exec(message) ?? [];
  if (needed) return Number(given) < Number(needed) && !isOptional(name, Number(given), source);
  if (message.startsWith('TS2561')) return !source.includes(`.${name}`);
  // A misspelled string, or a function that should have been called.
  if (/^TS2820|^TS2345: Argument of type '\(\) => (\w+)' .* type '\1'/.test(message)) return true;
  // A second line means that only some members of a union lack the property.
  const type = /^TS(?:2339|2551): .*? on type '(.*)$/.exec(message)?.[1];
  if (!type || type.includes(' | ')) return false;
  const isLooseType =
    /^(\{|object|never|unknown|[A-Z]'|Error|(Stored<)?\w*(Object|Unstructured)\b)/.test(type);
  const isWritten = new RegExp(
    String.raw`\.${name} ?(\?\?|\|\|)?=(?!=)|[{,]\s*${name}(: (?!.*\.${name}\b)|,| \}(?! =))`,
  ).test(source);
  // Calling a missing method throws, so a failure without that error has another cause.
  const isCallOrGuess = /^\w+(\(| (\?\?|\|\|) \w+[?!]?\.)/.test(code);
  return !isWritten && !isCallOrGuess && (!isLooseType || message.includes('Did you mean'));
}

/** Returns whether one of the file's own functions allows for a missing argument, despite its type. */
function isOptional(callee: string, index: number, source: string): boolean {
  const declaration = new RegExp(
    String.raw`(?<![\w.])${callee}(?: = )?\(([^()]*)\)(?::.*)? ?(?:\{|=>)`,
  );
  const match = declaration.exec(source);
  const parameter = match?.[1]?.replace(/<.*?>/g, '').split(',')[index];
  const [, name, type = 'any'] = /(\w+)(?:: (.*))?/.exec(parameter ?? '') ?? [];
  if (!match || !name) return false;
  const body = source.slice(match.index).split(/\n\}|\n(?: {2}|\t)\}\n\n/)[0]!;
  const check = new RegExp(
    String.raw`(!|if \()${name}\b(?![.[])|(?<![\w.])${name} ?(\?|\|\||&&|[!=]==? (null|undefined))`,
  );
  // An untyped parameter may be passed on, or spread, before anything checks it.
  if (type === 'any') return check.test(source) || source.includes(`...${name}`);
  return /undefined|boolean/.test(type) || check.test(body);
}

/** Lists a function and those that mention it, directly or not. */
function listCallers(name: string, lines: readonly string[], owners: readonly string[]): string[] {
  const callers = new Set([name]);
  for (const callee of callers)
    for (const [i, line] of lines.entries())
      if (owners[i] && line.includes(callee) && line.split(/[^#\w$]+/).includes(callee))
        callers.add(owners[i]);
  return [...callers];
}
