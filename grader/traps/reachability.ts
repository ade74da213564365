import {
  contains,
  findAncestor,
  listDescendants,
  type Node,
  type SourceFile,
} from '../syntax/syntax-tree.ts';
import type { Symptoms } from '../verdict/symptoms.ts';

/**
 * Returns a function that estimates how far a node is from a failure: 0 if the last call can reach
 * it, 1 if an earlier call can, 2 if the log leaves it open, and Infinity if the test didn't run it.
 */
export function measureDistance(
  file: SourceFile,
  { called, calls }: Symptoms,
): (node: Node) => number {
  const byLastCall = listReachable(file, called.slice(-1));
  const byAnyCall = listReachable(file, called);
  // The call that damaged an object may have been left out of the log.
  const isComplete = calls.startsWith('new ') && !/\d+ (\w+ )*calls?\b/.test(calls);
  const mayRunAnyMethod = !isComplete && (byLastCall.length === 0 || byAnyCall.some(isMember));
  const methods = file.nodes.filter(
    ({ name, parent }) => name.endsWith('Definition') && isMember(parent!),
  );
  const byAnyMethod = mayRunAnyMethod
    ? listReachable(
        file,
        methods.map(({ text }) => text),
      )
    : [];
  return (node) => {
    const distance = [byLastCall, byAnyCall, byAnyMethod].findIndex((declarations) =>
      declarations.some((each) => contains(each, node)),
    );
    if (distance >= 0) return distance;
    const isTopLevel = !findAncestor(node, /Function|Class|^Property$/);
    return byAnyCall.length === 0 || isTopLevel ? 2 : Infinity;
  };
}

function isMember({ parent }: Node): boolean {
  return parent?.name === 'ClassBody';
}

/** Lists the declarations with these names, and those that they mention, directly or not. */
function listReachable({ definitions }: SourceFile, roots: readonly string[]): Node[] {
  const names = new Set(roots);
  const reached: Node[] = [];
  for (const name of names) {
    for (const { parent } of definitions.get(name) ?? []) {
      if (!parent || !/^(Script|ExportDeclaration|ClassBody)$/.test(parent.parent?.name ?? ''))
        continue;
      if (parent.name === 'ClassDeclaration') {
        names.add('constructor');
        continue;
      }
      reached.push(parent);
      for (const each of listDescendants(parent)) {
        if (/(Variable|Property)Name$/.test(each.name)) names.add(each.text);
      }
    }
  }
  return reached;
}
