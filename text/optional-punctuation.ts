import type { Token } from './scan-tokens.ts';

/** Operators, from the one that binds most loosely. Any other token has precedence 0. */
const precedences = new Map(
  [
    '= => ? : yield',
    '?? ||',
    '&&',
    '|',
    '^',
    '&',
    '== != === !==',
    '< > <= >= in instanceof as satisfies',
    '+ -',
    '* / %',
    '**',
    '! ~ await typeof void delete',
    '?.',
    '. [ (',
  ].flatMap((level, index) => level.split(' ').map((operator) => [operator, index + 1] as const)),
);
const assignment = precedences.get('=')!;
const prefix = precedences.get('!')!;
const member = precedences.get('.')!;

/** A bracket that hasn't been closed yet. */
interface Group {
  readonly start: number;
  /** The lowest precedence of the operators directly inside it. */
  loosest: number;
}

/**
 * Finds the punctuation that a formatter may add or remove: separators, a union's leading `|`, and
 * parentheses that don't change the order of operations. `tokens` must not include comments.
 */
export function findOptionalPunctuation(tokens: readonly Token[]): Set<Token> {
  const optional = new Set<Token>();
  const groups: Group[] = [];
  const addOperator = (precedence: number) => {
    const group = groups.at(-1);
    if (group && precedence > 0) group.loosest = Math.min(group.loosest, precedence);
  };
  tokens.forEach((token, index) => {
    const { kind, text } = token;
    if (kind === 'punctuation' && isSeparator(tokens, index)) optional.add(token);
    else if (groups.length > 0) addOperator(getPrecedence(token));
    if (kind !== 'punctuation' && kind !== 'template') return;
    const group = ')]}'.includes(text[0]!) ? groups.pop() : undefined;
    if ('([{'.includes(text.at(-1)!)) groups.push({ start: index, loosest: member });
    if (!group || text !== ')' || !isRedundant(tokens, group, index)) return;
    addOperator(group.loosest);
    optional.add(token);
    // This tells an object from a block. Formatters only disagree about where it's closed.
    const startsObject =
      tokens[group.start - 1]?.text === '=>' && tokens[group.start + 1]!.text === '{';
    if (!startsObject) optional.add(tokens[group.start]!);
  });
  return optional;
}

function isSeparator(tokens: readonly Token[], index: number): boolean {
  const { text } = tokens[index]!;
  const previous = tokens[index - 1]?.text ?? '';
  if (text === '|') return /^(?:[=:<([,?]|=>|as|extends)$/.test(previous);
  // The comma matters in `[, b]` and in `f(a, -b)`.
  if (text === ',')
    return !/^[[,]$/.test(previous) && !/^[-+[]$/.test(tokens[index + 1]?.text ?? '');
  return text === ';';
}

function isRedundant(tokens: readonly Token[], { start, loosest }: Group, end: number): boolean {
  const before = tokens[start - 1];
  const open = tokens[start]!;
  const after = tokens[end + 1];
  // A lone parameter needs no parentheses, even if a trailing comma follows it.
  if (after?.text === '=>') return end - start === (tokens[end - 1]!.text === ',' ? 3 : 2);
  const followsTypeArguments = before?.text === '>' && before.offset + 1 === open.offset;
  if (open.followsOperand || followsTypeArguments || before?.text === '?.') return false;
  return loosest >= Math.max(getLeftBinding(before), getRightBinding(after));
}

/** Returns the precedence that an expression needs to stay whole after this token. */
function getLeftBinding(token: Token | undefined): number {
  if (!token || token.text === '(' || token.text === '[') return 0;
  const precedence = getPrecedence(token);
  // Prettier rewrites `a && (b && c)` as `a && b && c`, but `a - (b - c)` must stay.
  const isAssociative = /^(?:&&|\|\||\?\?|\*\*)$/.test(token.text);
  return isAssociative || precedence === assignment || precedence === prefix
    ? precedence
    : precedence + 1;
}

/** Returns the precedence that an expression needs to stay whole before this token. */
function getRightBinding(token: Token | undefined): number {
  const precedence = token ? getPrecedence(token) : 0;
  // Without semicolons, a prefix operator may start the next statement.
  if (precedence === prefix) return 0;
  return token?.text === '?' || token?.text === '**' ? precedence + 1 : precedence;
}

function getPrecedence({ text, followsOperand }: Token): number {
  if (text === '!' && followsOperand) return member;
  return (text === '-' || text === '+') && !followsOperand ? prefix : (precedences.get(text) ?? 0);
}
