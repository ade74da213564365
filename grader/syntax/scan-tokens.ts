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
