import { msg } from '../../text/messages.ts';
import { getStatement, resolveVariable } from '../syntax/syntax-tree.ts';
import { listNumbers, neverRight, shows } from './evidence.ts';
import { is } from './infer-type.ts';
import type { Rule } from './rule.ts';

/** Traps in operators and literals. */
export const operatorRules: readonly Rule[] = [
  {
    name: 'no-chained-comparison',
    on: /^Binary/,
    test: ({ children: [left, operator] }) =>
      [operator, left?.children[1]].every(
        (each) => each?.name === 'CompareOp' && /^[<>]/.test(each.text),
      ),
    evidence: neverRight,
    message: msg(
      "Comparisons don't chain: `a < b < c` compares a boolean with `c`. Write `a < b && b < c`.",
    ),
  },
  {
    name: 'no-unsafe-negation',
    on: /^Binary/,
    test: ({ children: [left, operator, right] }) =>
      left?.name === 'UnaryExpression' &&
      /^![^!]/.test(left.text) &&
      (/^(in|instanceof|[<>]=?)$/.test(operator?.text ?? '') ||
        (operator?.name === 'CompareOp' && is(right, 'string', 'number'))),
    evidence: neverRight,
    message: msg(
      '`!` applies only to the left side. Put the whole test in parentheses: `!(key in object)`.',
    ),
  },
  {
    name: 'use-isnan',
    on: /^Binary/,
    test: ({ children: [, operator, right] }) =>
      operator?.name === 'CompareOp' && right?.text === 'NaN',
    evidence: neverRight,
    message: msg("`NaN` isn't equal to anything, even itself. Write `Number.isNaN(value)`."),
  },
  {
    name: 'no-string-arithmetic',
    on: /^Binary/,
    test: ({ children: [left, operator, right], text }) =>
      /^[-*%]$/.test(operator?.text ?? '') &&
      is(left, 'string') &&
      // Arithmetic does work on a string of digits.
      (left!.name.endsWith('String') || (is(right, 'string') && !/version/i.test(text))),
    evidence: neverRight,
    message: msg(
      'Arithmetic on text yields `NaN`. Compare with `a < b ? -1 : a > b ? 1 : 0`, repeat with `text.repeat(n)`, and format with a template literal.',
    ),
  },
  {
    name: 'no-mixed-operands',
    on: /^(Binary|Assignment)/,
    test: ({ children: [left, operator, right] }) =>
      /^(\+=?|[!=]==)$/.test(operator?.text ?? '') &&
      ((is(left, 'number') && is(right, 'string') && !right?.name.endsWith('String')) ||
        (is(left, 'string') && !left?.name.endsWith('String') && right?.name === 'Number')),
    evidence: neverRight,
    message: msg(
      "One side is a string, so `'1' + 1` is `'11'`, and `'1' === 1` is false. Convert it with `Number(text)`.",
    ),
  },
  {
    name: 'no-version-string-ordering',
    on: /^Binary/,
    test: ({ text, children }) =>
      !children.some((side) => is(side, 'number')) &&
      /^[\w.?!]*[rR]esourceVersion!? [<>]=? [\w.?!]*[rR]esourceVersion!?$/.test(text),
    evidence: neverRight,
    message: msg(
      "Strings are compared character by character, so `'10' < '9'`. Convert them with `Number(text)`.",
    ),
  },
  {
    name: 'no-min-value',
    on: /^Member/,
    test: ({ text }) => text === 'Number.MIN_VALUE',
    evidence: shows(
      ({ calls, received }) =>
        received.includes('5e-324') || listNumbers(calls).some((each) => each <= 0),
    ),
    message: msg(
      '`Number.MIN_VALUE` is a tiny positive number. Write `-Infinity` for the lowest one.',
    ),
  },
  {
    name: 'no-bare-alternative',
    on: /^Binary/,
    test: ({ children: [left, operator, right] }) =>
      /^(\|\||&&)$/.test(operator?.text ?? '') &&
      right?.name === 'String' &&
      /^[!=]==? ['"]/.test(
        left?.children
          .slice(1)
          .map(({ text }) => text)
          .join(' ') ?? '',
      ) &&
      (operator?.text === '||') === left?.children[1]?.text.startsWith('=') &&
      `${left!.text} ${operator!.text} ${left!.children[0]!.text} ${left!.children[1]!.text} ${right.text}`,
    evidence: neverRight,
    message: msg("A string on its own is truthy, and isn't compared with anything. Write `{fix}`."),
  },
  {
    name: 'no-sequences',
    on: /^Sequence/,
    test: ({ parent, children: [first] }) =>
      !/^(ForSpec|CaseLabel)$/.test(parent!.name) &&
      !/^(Assignment|Postfix|Call)/.test(first?.name ?? ''),
    evidence: neverRight,
    message: msg(
      "A comma doesn't make a tuple: `a, b` is just `b`. Write `[a, b]`, swap with `[a, b] = [b, a]`, and index with `x[i][j]` or `x.slice(i, j)`.",
    ),
  },
  {
    name: 'no-template-curly-in-string',
    on: /^(String|TemplateString)/,
    test: (node) => {
      const pattern =
        node.name === 'String' ? /\{([a-z]\w*)[\w.]*\}/ : /(?<!\$)\{([a-z]\w*)[\w.]*\}/;
      const text = pattern.exec(node.text)?.[1];
      return (
        text &&
        !getStatement(node).text.includes('.replace') &&
        (text === 'this' || resolveVariable({ ...node, text }))
      );
    },
    evidence: neverRight,
    message: msg(
      'These braces stay in the string as they are. To insert a value, enclose the string in backticks and put `$` before the opening brace.',
    ),
  },
];
