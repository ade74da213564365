/** An import of one of the learner's own files. */
export interface RelativeImport {
  readonly specifier: string;
  /** True for `import type` and `export type`, which never load the file. */
  readonly isTypeOnly: boolean;
}

/** Returns whether a specifier is a path such as `./keys` or `..`, and not a package's name. */
export function isRelativeSpecifier(specifier: string): boolean {
  return /^\.\.?(?:\/|$)/.test(specifier);
}

/**
 * Lists the relative imports in TypeScript source. It only scans tokens, so it accepts unfinished
 * code, takes linear time on any input, and adds no parser to the site.
 */
export function listRelativeImports(code: string): RelativeImport[] {
  if (!/['"`]\.\.?[/'"`]/.test(code)) return [];
  const { tokens } = scanTokens(code);
  const imports: RelativeImport[] = [];
  let isTypeClause = false;
  for (const [index, token] of tokens.entries()) {
    const at = (offset: number): string => tokens[index + offset] ?? '';
    if (token === 'import' || token === 'export')
      isTypeClause = at(1) === 'type' && at(2) !== ',' && at(2) !== 'from';
    if (!/^(['"`]).*\1$/.test(token)) continue;
    const isCall = /^(?:import|require)\([),]$/.test(at(-2) + at(-1) + at(1)) && at(-3) !== '.';
    if (!isCall && at(-1) !== 'from' && at(-1) !== 'import') continue;
    const specifier = unquote(token);
    if (isRelativeSpecifier(specifier))
      imports.push({ specifier, isTypeOnly: isTypeClause && !isCall });
  }
  return imports;
}

// Closing delimiters are optional, so that no pattern fails after a long scan.
const spaceOrComment = /\s+|\/\/.*|^#!.*|\/\*[\s\S]*?(?:\*\/|$)/y;
const plainToken =
  /'(?:\\\r?[\s\S]|[^'\\\n])*'?|"(?:\\\r?[\s\S]|[^"\\\n])*"?|[\p{ID_Continue}$]+|\+\+|--|\.\.\.|\S/uy;
const templatePart = /[`}](?:\\[\s\S]|\$(?!\{)|[^`\\$])*(?:`|\$\{)?/y;
const regexLiteral = /\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]?|[^/\\\n])*\/?/y;

const operandEnd = /[\p{ID_Continue}$'"`\]]$|^(?:\+\+|--|\/.+)$/u;
const keywordBeforeOperand =
  /^(?:await|case|default|delete|do|else|in|instanceof|new|of|return|throw|typeof|void|yield)$/;

/** Splits code into tokens, without whitespace and comments. `offsets` says where each one starts. */
export function scanTokens(code: string): { tokens: string[]; offsets: number[] } {
  const tokens: string[] = [];
  const offsets: number[] = [];
  const openBraces: ('block' | 'template')[] = [];
  const tokensBeforeParens: string[] = [];
  // A slash after an operand divides it. Anywhere else, it starts a regular expression.
  let isAfterOperand = false;
  let position = 0;
  const take = (pattern: RegExp): string => {
    pattern.lastIndex = position;
    const text = pattern.exec(code)?.[0] ?? '';
    position += text.length;
    return text;
  };
  while (position < code.length) {
    if (take(spaceOrComment)) continue;
    offsets.push(position);
    const [char, previous = ''] = [code[position], tokens.at(-1)];
    const isTemplate = char === '`' || (char === '}' && openBraces.pop() === 'template');
    const isRegex: boolean = char === '/' && !isAfterOperand;
    const token = take(isTemplate ? templatePart : isRegex ? regexLiteral : plainToken);
    if (token === '{') openBraces.push('block');
    if (isTemplate && token.endsWith('{')) openBraces.push('template');
    if (token === '(') tokensBeforeParens.push(previous);
    if (token === ')') isAfterOperand = !/^(?:if|for|while)$/.test(tokensBeforeParens.pop() ?? '');
    else if (keywordBeforeOperand.test(token)) isAfterOperand = previous === '.';
    else if (token !== '!') isAfterOperand = operandEnd.test(token);
    tokens.push(token);
  }
  return { tokens, offsets };
}

const escapeSequence = /\\(?:(x[\da-f]{2}|u[\da-f]{4}|u\{[\da-f]{1,5}\})|(.))/gi;

function unquote(literal: string): string {
  return literal
    .slice(1, -1)
    .replace(escapeSequence, (_, code: string | undefined, char: string) =>
      code ? String.fromCodePoint(Number.parseInt(code.replace(/[xu{}]/gi, ''), 16)) : char,
    );
}
