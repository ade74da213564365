import { parser } from '@lezer/javascript';
import { findLoopBodies } from '../../cluster/browser.ts';
import type { MappedCode } from '../../grader/browser.ts';
import { loopGuard } from '../worker/protocol.ts';
import { type Insertion, insertText } from './insert-text.ts';

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** Rewrites compiled learner code so that any browser can report where it hung or failed. */
export function instrument(compiled: MappedCode): MappedCode {
  const root = parser.parse(compiled.code).topNode;
  const nodes: SyntaxNode[] = [];
  for (const cursor = root.cursor(); cursor.next();) nodes.push(cursor.node);
  if (nodes.some(({ type }) => type.isError)) return compiled;
  return insertText(compiled, [
    ...guardLoops(root),
    ...preventTailCalls(nodes),
    ...markConstAssignments(nodes, compiled.code),
  ]);
}

/**
 * Inserts a time limit check into every loop iteration. The page can't ask a stuck worker where it
 * is, but a loop that aborts itself reports its line, and the test keeps its recorded calls and
 * output.
 */
function guardLoops(root: SyntaxNode): Insertion[] {
  // This is valid before any statement, and can't capture an `else` that belongs to another `if`.
  const text = ` if(${loopGuard}());else `;
  return findLoopBodies(root).map((offset) => ({ offset, text }));
}

/**
 * Turns `return f()` into `return [f()][0]`. Safari eliminates tail calls, which drops the caller's
 * line from stack traces and makes infinite recursion hang instead of overflowing the stack.
 */
function preventTailCalls(nodes: readonly SyntaxNode[]): Insertion[] {
  const calls = nodes
    .filter(({ name }) => name === 'ReturnStatement' || name === 'ArrowFunction')
    .flatMap((node) => node.getChildren('Expression').flatMap(findTailCalls));
  return calls.flatMap(({ from, to }) => [
    { offset: from, text: '[' },
    { offset: to, text: '][0]' },
  ]);
}

/** Finds the calls that could be the last thing that an expression evaluates. */
function findTailCalls(expression: SyntaxNode): SyntaxNode[] {
  const operands = expression.getChildren('Expression');
  switch (expression.name) {
    case 'CallExpression':
    case 'TaggedTemplateExpression':
      return [expression];
    case 'ConditionalExpression':
      return operands.slice(1).flatMap(findTailCalls);
    case 'BinaryExpression':
      return expression.getChild('LogicOp') ? operands.slice(-1).flatMap(findTailCalls) : [];
    case 'ParenthesizedExpression':
    case 'SequenceExpression':
      return operands.slice(-1).flatMap(findTailCalls);
    default:
      return [];
  }
}

/**
 * Safari reports an assignment to a constant at the previous operation that could have thrown, so
 * this puts one on the same line. It ignores scopes, because an extra one is harmless.
 */
function markConstAssignments(nodes: readonly SyntaxNode[], code: string): Insertion[] {
  const getText = ({ from, to }: SyntaxNode) => code.slice(from, to);
  const constants = nodes.flatMap((node) =>
    node.name === 'const' ? node.parent!.getChildren('VariableDefinition') : [],
  );
  const names = new Set(constants.map(getText));
  const isConstAssignment = (node: SyntaxNode) =>
    /^(Assignment|Postfix)Expression$/.test(node.name) && names.has(getText(node.firstChild!));
  return nodes
    .filter((node) => node.name === 'ExpressionStatement' && isConstAssignment(node.firstChild!))
    .map(({ from }) => ({ offset: from, text: ' if([][0]);else ' }));
}
