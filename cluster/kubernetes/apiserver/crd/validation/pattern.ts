import { RE2JS } from 're2js';

/** More patterns than that are not in use at once. */
const most = 1000;
/** Those that make no sense have the reason. */
const compiled = new Map<string, RE2JS | string>();

/**
 * Whether a text matches a pattern somewhere; without a pattern it does. Patterns have the syntax of Go, and are read by an engine that
 * needs no more time for evil ones: that of JavaScript could stand still for hours. Nothing matches what is no pattern.
 */
export function matchesPattern(text: string, pattern: string | undefined): boolean {
  if (pattern === undefined) return true;
  const found = compilePattern(pattern);
  return typeof found !== 'string' && found.test(text);
}

/**
 * What fits a pattern in a text, the first ones if `most` is less than all. Throws Error for what is no pattern. Each search can read
 * the rest of the text, and tells `spend` so.
 */
export function findMatches(
  text: string,
  pattern: string,
  most: number,
  spend: (work: number) => void,
): string[] {
  const compiled = compilePattern(pattern);
  if (typeof compiled === 'string') throw new Error(compiled);
  const matcher = compiled.matcher(text);
  const found: string[] = [];
  while (found.length < most && matcher.find()) {
    found.push(matcher.group() ?? '');
    spend(text.length / 10);
  }
  return found;
}

/** Why a text is no pattern, in the words of Go; undefined if it is one. */
export function findPatternMistake(pattern: string): string | undefined {
  const found = compilePattern(pattern);
  return typeof found === 'string' ? found : undefined;
}

function compilePattern(pattern: string): RE2JS | string {
  const known = compiled.get(pattern);
  if (known !== undefined) return known;
  if (compiled.size >= most) compiled.clear();
  const found = readPattern(pattern);
  compiled.set(pattern, found);
  return found;
}

function readPattern(pattern: string): RE2JS | string {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    return (error as Error).message;
  }
}
