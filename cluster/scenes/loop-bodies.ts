import type { parser } from '@lezer/javascript';

export type Node = ReturnType<typeof parser.parse>['topNode'];

/** For each kind of loop, the syntax nodes that can come right before its body. */
const loopHeads: Readonly<Record<string, readonly string[]>> = {
  ForStatement: ['ForSpec', 'ForInSpec', 'ForOfSpec'],
  WhileStatement: ['ParenthesizedExpression'],
  DoStatement: ['do'],
};

/**
 * Returns the offset where each loop's body starts. Returns none if the code has a parse error,
 * because something else might be mistaken for a loop.
 */
export function findLoopBodies(root: Node): number[] {
  const offsets: number[] = [];
  for (const cursor = root.cursor(); cursor.next();) {
    if (cursor.type.isError) return [];
    const head = loopHeads[cursor.name]?.map((name) => cursor.node.getChild(name)).find(Boolean);
    if (head) offsets.push(head.to);
  }
  return offsets;
}
