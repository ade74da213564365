// The kinds of mistake that an interview can ask about. A line such as `if (!ready) continue;` names
// the input that it handles, so changing its condition gives the answer away. The best mistakes only
// matter under a condition that's on some other line.
import {
  contains,
  findAncestor,
  functionPattern,
  listDescendants,
  listResults,
  type Node,
  resolveVariable,
} from '../traps/syntax-tree.ts';

/**
 * Ranks the kinds of mistake by how much of the code one must understand to explain them. The
 * grader's README describes how that's measured.
 */
export const mutationScores = {
  'exit-branch': 10,
  'drop-exit': 9,
  'exit-search': 8.5,
  'move-update': 8.5,
  'drop-update': 8,
  'exit-loop': 7.5,
  'swap-jump': 7.5,
  'move-guard': 7,
  'skip-rest': 6.5,
  'drop-if': 6,
  'move-boundary': 6,
  'drop-operand': 5.5,
} as const;

export type MutationKind = keyof typeof mutationScores;

/** A mistake that replaces a node, inserts a statement after it, or moves it. */
export type Mutation = { readonly kind: MutationKind; readonly node: Node } & (
  | { readonly type: 'replace' | 'insert'; readonly text: string }
  | { readonly type: 'move'; readonly above: Node }
);

/** Skipping more tends to break nearly every test. */
const maxSkippedStatements = 3;
const loopPattern = /^(For|While|Do)Statement$/;
const exitTargetPattern = new RegExp(`${loopPattern.source}|${functionPattern.source}|^Switch`);

/** Lists the mistakes that could be made at a node. */
export function listMutations(node: Node): Mutation[] {
  // Where Lezer misreads valid code, it makes up empty nodes.
  if (node.text === '') return [];
  const mutators =
    node.parent?.name === 'Block'
      ? [dropStatement, exitEarly, skipRest, moveAboveGuard]
      : [moveBoundary, dropOperand];
  return [swapJump, ...mutators].flatMap((mutate) => mutate(node));
}

function replace(kind: MutationKind, node: Node, text: string): Mutation[] {
  return [{ type: 'replace', kind, node, text }];
}

function insert(kind: MutationKind, node: Node, text: string): Mutation[] {
  return [{ type: 'insert', kind, node, text }];
}

/** Deletes an update or an early exit, along with an `if` on the same line. */
function dropStatement(node: Node): Mutation[] {
  if (isExit(node)) return isBranch(node.parent!) ? replace('drop-exit', node, '') : [];
  if (isGuard(node)) return replace('drop-if', node, '');
  const statement = getConsequence(node) ?? node;
  // Without a default, the code just crashes.
  if (statement.name !== 'ExpressionStatement' || statement.text.includes('??=')) return [];
  // Such a loop may depend on the update to end.
  if (findAncestor(node, /^(While|Do)Statement$/)) return [];
  return replace(statement === node ? 'drop-update' : 'drop-if', node, '');
}

/** Turns `continue` into `break`, and the other way around. */
function swapJump(node: Node): Mutation[] {
  if (!/^(continue|break)$/.test(node.name) || !isInLoop(node)) return [];
  return replace('swap-jump', node, node.name === 'break' ? 'continue' : 'break');
}

/** Ends a branch or a loop's body with an exit, as if there were nothing left to do. */
function exitEarly(node: Node): Mutation[] {
  const block = node.parent!;
  if (node !== block.children.at(-1) || isExit(node)) return [];
  if (loopPattern.test(block.parent!.name)) {
    // Any two items expose a plain loop, but a search needs the right ones in the right order.
    const isSearch = listDescendants(block).some(({ name }) => name === 'ReturnStatement');
    return insert(isSearch ? 'exit-search' : 'exit-loop', node, 'break;');
  }
  if (!isBranch(block)) return [];
  const { exit, skipped } = findShortcut(node);
  return [
    ...(isInLoop(node) ? insert('exit-branch', node, 'break;') : []),
    ...(skipped.length > 0 ? insert('exit-branch', node, exit) : []),
  ];
}

/** Leaves out the last steps of a function or a loop's body. */
function skipRest(node: Node): Mutation[] {
  // The window leaves room for a final `return`, which isn't skipped.
  const isNearEnd = node.parent!.children.slice(-maxSkippedStatements - 2, -1).includes(node);
  if (!isNearEnd || node.name === 'VariableDeclaration') return [];
  const { exit, skipped } = findShortcut(node);
  // Skipping a single line would only disguise its deletion.
  const isSeveralLines = skipped.length > 1 || skipped[0]?.text.includes('\n');
  if (!isSeveralLines || skipped.length > maxSkippedStatements || skipped.some(isExit)) return [];
  return insert('skip-rest', node, exit);
}

/**
 * Finds the exit that jumps from a statement to the end of its loop's body or function. If there is
 * no valid one, nothing is skipped.
 */
function findShortcut(node: Node): { exit: string; skipped: Node[] } {
  const skipped = listLaterStatements(node);
  if (isInLoop(node)) return { exit: 'continue;', skipped };
  if (listResults(findAncestor(node, functionPattern)).length === 0)
    return { exit: 'return;', skipped };
  const last = skipped.pop();
  const isValid = last?.name === 'ReturnStatement' && !dependsOn(last, skipped);
  return isValid ? { exit: last.text, skipped } : { exit: '', skipped: [] };
}

/** Moves a statement above the nearest early exit, so that it also runs in that case. */
function moveAboveGuard(node: Node): Mutation[] {
  if (!/^(If|Expression)Statement$/.test(node.name)) return [];
  // The order of two guards doesn't matter if they exit in the same way.
  const isOtherGuard = (other: Node) =>
    isGuard(other) && getConsequence(other)?.text !== getConsequence(node)?.text;
  const siblings = node.parent!.children;
  const earlier = siblings.slice(0, siblings.indexOf(node));
  const above = earlier.findLast(isOtherGuard);
  if (!above || dependsOn(node, earlier.slice(earlier.indexOf(above)))) return [];
  return [{ type: 'move', kind: isGuard(node) ? 'move-guard' : 'move-update', node, above }];
}

/** Turns `<` into `<=`, and so on. */
function moveBoundary(node: Node): Mutation[] {
  if (node.name !== 'CompareOp' || !/^[<>]=?$/.test(node.text)) return [];
  return replace('move-boundary', node, node.text.endsWith('=') ? node.text[0]! : `${node.text}=`);
}

/** Turns `a && b` or `a || b` into `a`, and into `b`. */
function dropOperand(node: Node): Mutation[] {
  const [left, operator, right] = node.name === 'BinaryExpression' ? node.children : [];
  if (!left || !right || !/^(&&|\|\|)$/.test(operator?.text ?? '')) return [];
  const drop = (dropped: Node, kept: Node): Mutation[] => {
    const subject = dropped.text.replace(/^!|\s*[!=]==?\s*(undefined|null)$/g, '');
    // Without a check for a missing value, the code just crashes.
    return kept.text.includes(subject) ? [] : replace('drop-operand', node, kept.text);
  };
  return [...drop(left, right), ...drop(right, left)];
}

/** Returns the last statement that an `if` without an `else` runs. */
function getConsequence({ name, children }: Node): Node | undefined {
  const body = name === 'IfStatement' && children.length === 3 ? children[2] : undefined;
  return body?.name === 'Block' ? body.children.at(-1) : body;
}

function isExit(node: Node | undefined): boolean {
  return /^(Return|Break|Continue|Throw)Statement$/.test(node?.name ?? '');
}

function isGuard(node: Node): boolean {
  return isExit(getConsequence(node));
}

function isBranch(block: Node): boolean {
  return /^(IfStatement|CatchClause)$/.test(block.parent!.name);
}

function isInLoop(node: Node): boolean {
  return loopPattern.test(findAncestor(node, exitTargetPattern)?.name ?? '');
}

/** Lists the statements that run after a node, up to the end of its loop or function. */
function listLaterStatements({ parent, from }: Node): Node[] {
  if (!parent || exitTargetPattern.test(parent.name)) return [];
  const later = parent.name === 'Block' ? parent.children.filter((each) => each.from > from) : [];
  return [...later, ...listLaterStatements(parent)];
}

/** Returns whether a node uses a variable that one of the statements declares. */
function dependsOn(node: Node, statements: readonly Node[]): boolean {
  return listDescendants(node).some((each) => {
    const definition = resolveVariable(each);
    return definition && statements.some((statement) => contains(statement, definition));
  });
}
