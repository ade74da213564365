import { RE2JS } from 're2js';

/** The cache is cleared at this size, which normal use doesn't reach. */
const maxCachedPatterns = 1000;
/** Maps each pattern to its compiled form, or to its error message if it's invalid. */
const cache = new Map<string, RE2JS | string>();

/**
 * Returns true if a string contains a match, or if there is no pattern. An invalid pattern matches
 * nothing. Patterns use Go's syntax and run on RE2, which takes linear time; JavaScript's engine
 * could hang for hours on a malicious one.
 */
export function matchesPattern(text: string, pattern: string | undefined): boolean {
  if (pattern === undefined) return true;
  const result = compilePattern(pattern);
  return typeof result !== 'string' && result.test(text);
}

/**
 * Returns up to `maxMatches` matches. Throws if the pattern is invalid. Each search may scan the
 * rest of the string, so each is charged to `spend`.
 */
export function findMatches(
  text: string,
  pattern: string,
  maxMatches: number,
  spend: (cost: number) => void,
): string[] {
  const regex = compilePattern(pattern);
  if (typeof regex === 'string') throw new Error(regex);
  const matcher = regex.matcher(text);
  const matches: string[] = [];
  while (matches.length < maxMatches && matcher.find()) {
    matches.push(matcher.group() ?? '');
    spend(text.length / 10);
  }
  return matches;
}

/** Returns Go's error message for an invalid pattern, or undefined if it's valid. */
export function findPatternError(pattern: string): string | undefined {
  const result = compilePattern(pattern);
  return typeof result === 'string' ? result : undefined;
}

function compilePattern(pattern: string): RE2JS | string {
  const cached = cache.get(pattern);
  if (cached !== undefined) return cached;
  if (cache.size >= maxCachedPatterns) cache.clear();
  const result = tryCompile(pattern);
  cache.set(pattern, result);
  return result;
}

function tryCompile(pattern: string): RE2JS | string {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    return (error as Error).message;
  }
}
