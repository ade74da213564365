import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  findChild,
  functionPattern,
  getStatement,
  listUses,
  type Node,
  resolveVariable,
  splitAccess,
} from '../syntax/syntax-tree.ts';
import type { Symptoms } from '../verdict/symptoms.ts';
import { listWrongNumbers, neverRight, shows } from './evidence.ts';
import { inferType, is } from './infer-type.ts';
import type { Rule } from './rule.ts';

const commentMessage = msg(
  '`//` starts a comment, so nothing is divided. Write `Math.floor(a / b)`.',
);
const fractionMessage = msg(
  '`/` never rounds: `7 / 2` is 3.5. Round down with `Math.floor(a / b)`, or up with `Math.ceil(a / b)`.',
);

/** Traps in integer division. */
export const divisionRules: readonly Rule[] = [
  {
    name: 'no-floor-division',
    on: /^LineComment/,
    test: (node) => {
      const division = parseFloorDivision(node);
      // Nobody ends a remark with a semicolon, or comments on a midpoint with just "2".
      return (
        division &&
        (/;\s*$/.test(node.text) ||
          (/^2\b/.test(division.divisor) &&
            /\b(half|mid|quorum|majority)\w* = [^/>]*$/.test(division.code)))
      );
    },
    evidence: neverRight,
    message: commentMessage,
  },
  {
    name: 'no-divisor-in-comment',
    on: /^LineComment/,
    test: (node) => parseFloorDivision(node),
    evidence: shows(showsUndivided),
    message: commentMessage,
  },
  {
    name: 'no-fractional-index',
    on: /^Binary/,
    test: (node) =>
      node.children[1]?.text === '/' &&
      splitAccess(node.parent).index === node &&
      !findAncestor(node, functionPattern)?.text.includes('% 2'),
    evidence: neverRight,
    message: fractionMessage,
  },
  {
    name: 'no-unrounded-division',
    on: /^Binary/,
    test: (node) =>
      node.children[1]?.text === '/' &&
      node.parent?.children[1]?.name !== 'CompareOp' &&
      !isRounded(node),
    evidence: shows((symptoms) =>
      listWrongNumbers(symptoms).some(
        ({ expected, received }) => Number.isInteger(expected) && Math.abs(received - expected) < 1,
      ),
    ),
    message: fractionMessage,
  },
];

/** Reads a line with a trailing comment as Python would, if both sides could be numbers. */
function parseFloorDivision(comment: Node): { code: string; divisor: string } | undefined {
  const { file, from, text } = comment;
  const code = file.text.slice(file.text.lastIndexOf('\n', from) + 1, from).trim();
  const divisor = text
    .slice(2)
    .replace(/;?\s*(\/\/.*)?$/, '')
    .trim();
  if (!/(=|return )[^;]*[\w)\]!]$/.test(code)) return undefined;
  const isExpression =
    /^[\w(][\w.#?!()[\] +*/-]*$/.test(divisor) && !/[\w)\]] +[\w(]|\.$/.test(divisor);
  // A comment that repeats a word of its line is a label.
  if (
    !isExpression ||
    /^[01]$/.test(divisor) ||
    code
      .replace(/\w+ [!=>]=* 0/, '')
      .split(/\W+/)
      .includes(divisor)
  )
    return undefined;
  const variables = (divisor.match(/(?<![\w.#])[a-z]\w*/gi) ?? [])
    .filter((name) => !/^(this|Math)$/.test(name))
    .map((name) => ({ ...comment, name: 'VariableName', text: name }));
  const canDivide = (variable: Node) =>
    resolveVariable(variable) &&
    (variable.text !== divisor || /^(number|any| |$)/.test(inferType(variable)));
  return variables.every(canDivide) && followsNumber(comment) ? { code, divisor } : undefined;
}

/** Returns whether the operand before a comment could be a computed number. */
function followsNumber({ file, from }: Node): boolean {
  const end = file.text.slice(0, from).trimEnd().length;
  const operand = file.nodes.find(
    (node) =>
      node.from + node.text.length === end &&
      /^(VariableName|Number|(Member|Call|Parenthesized)Expression)$/.test(node.name),
  );
  if (!operand || operand.text === 'undefined' || /Math\.(floor|ceil|trunc)/.test(operand.text))
    return false;
  if (operand.parent?.children[1]?.name === 'ArithOp') return /[a-z]/i.test(operand.parent.text);
  return (
    operand.name !== 'Number' &&
    (is(operand, 'number') || (operand.name !== 'CallExpression' && inferType(operand) === ''))
  );
}

/** Returns whether dividing a received number would have produced the expected one. */
function showsUndivided(symptoms: Symptoms, comment: Node): boolean {
  const { code, divisor } = parseFloorDivision(comment)!;
  const wrong = listWrongNumbers(symptoms);
  if (/^[\d_]+$/.test(divisor)) {
    const value = Number(divisor.replaceAll('_', ''));
    // A small number is more often the number of a rule or a step.
    return (
      (value >= 60 || / \* |[=n] \(.*\)$/.test(code)) &&
      wrong.some(
        ({ expected, received }) =>
          expected > 0 && Math.floor(received / value) === expected && received > expected + 1,
      )
    );
  }
  return (
    wrong.every(({ expected, received }) => received >= 2 * expected) &&
    wrong.some(({ expected }) => expected >= minQuotient)
  );
}

/** Smaller numbers are also doubled by mistakes in counting. */
const minQuotient = 5;

/** Returns whether a quotient, or the variable that holds it, is rounded. */
function isRounded(node: Node): boolean {
  const variable = findChild(getStatement(node), 'VariableDefinition');
  return [node, ...(variable ? listUses(variable) : [])].some((each) =>
    /Math\.(floor|ceil|round|trunc)|parseInt|~~|[^|]\| 0/.test(getStatement(each).text),
  );
}
