import { msg } from '../../text/messages.ts';

export const foreignSyntaxMessage = msg(
  "This looks like another language's syntax. In TypeScript, write `{fix}`.",
);

/** Specific patterns come first. They only see a line that has a syntax error, so they can be loose. */
const patterns: readonly (readonly [RegExp, string])[] = [
  [/(^|\s)# /, '// comment'],
  [/\S.* for \(?[\w, ]+ (in|of) /, 'items.filter((x) => condition).map((x) => value)'],
  [
    /^for (?!\(|await).*\b(range|in|of)\b|^for ?\([\w<> ]+:[^=]*\)|^for ?\((\w+ )?\w+, \w+ (of|in) /,
    'for (const item of items) { ... }`, `for (const [i, item] of items.entries()) { ... }',
  ],
  [/^for (\w+ :=|\(int )/, 'for (let i = 0; i < n; i++) { ... }'],
  [/^(const |let |var )?\w+(, ?\w+)+ ?:?=/, 'const [a, b] = pair`, `const { a, b } = result'],
  [/:=/, 'let name = value'],
  [/\belif\b/, 'else if (condition) { ... }'],
  [/ not in /, '!items.includes(item)'],
  [/ is not (None|null|undefined)/, 'a != null'],
  [/ is not /, 'a !== b'],
  [/ is (None|null|undefined)/, 'a == null'],
  [/ and\b/, 'a && b'],
  [/ or\b/, 'a || b'],
  [/\bnot[ (]/, '!condition'],
  [/[\w)\]'] if .* else /, 'condition ? a : b'],
  [/^(\} )?(else )?if [^(]|^(if|else)\b.*:$/, 'if (condition) { ... } else { ... }'],
  [/^(while|for) (?!\(|await)/, 'while (condition) { ... }'],
  [/^switch [^(]/, 'switch (value) { ... }'],
  [/^(def|func) \w/, 'function name(parameter: Type) { ... }'],
  [/\blambda\b|->|\bfunc\(/, '(x) => value'],
  [/[\w)]\[[^[\]?{]*:[^[\]]*\]/, 'items.slice(from, to)'],
  [/\bf''/, "'text' + value"],
  [/^defer /, 'try { ... } finally { ... }'],
  [/\w::\w/, '(x) => x.method()'],
  [/[=(,] ?&?[A-Z]\w*\{|return &?[A-Z]\w*\{/, '{ field: value }'],
  [/\((int|long)\) ?\w/, 'Math.trunc(x)'],
  [/\.\([A-Z*]|[=(] ?\([A-Z]\w*\) ?\w/, 'value as Type'],
  [/^raise /, 'throw new Error(message)'],
  [/\bexcept\b|^try:|catch \(\w+ \w+\)/, 'try { ... } catch (error) { ... }'],
  [/^del /, 'map.delete(key)`, `delete object[key]'],
  [/\bmap\[\w+\]\w|Map<>/, 'new Map<Key, Value>()'],
  [/\[\]\w|List<>/, 'const items: Type[] = []'],
  [/[([{,] ?\*+\w|\w\.\.\.\)/, '...items'],
  [
    /^(final |var \w+ \w|(int|long|double|boolean|string|[A-Z]\w*)(<.*>|\[\])? \w+ ?[=;])/,
    'let name: Type = value',
  ],
];

/** Returns the TypeScript for the Go, Python or Java syntax on a line, if there is any. */
export function findSyntaxFix(line: string): string | undefined {
  const code = line.replace(/(['"`]).*?\1/g, "''").trim();
  if (/\$\{[^{}?]*:\.\d+f\}/.test(line)) return 'x.toFixed(digits)';
  if (hidesClosingBracket(code)) return 'Math.floor(a / b)';
  return patterns.find(([pattern]) => pattern.test(code.replace(/\s*\/\/.*/, '')))?.[1];
}

/** Detects `f(a // b)`, where the comment swallows the end of an expression. */
export function hidesClosingBracket(line: string): boolean {
  const [, code, comment] = /^(.*?[\w)\]!]) ?\/\/(.*)/.exec(line) ?? [];
  const countOpen = (text = '') => text.split(/[([{]/).length - text.split(/[)\]}]/).length;
  return countOpen(code) > 0 && countOpen(comment) < 0;
}
