import { compileChooseNode } from './compile-choose-node.ts';

/** Enough that a random choice won't stay even by luck. */
const rounds = 20;

/**
 * Returns whether the visitor's function keeps three nodes level as they fill up. It runs a separate
 * copy of the function, which may have state such as a counter.
 */
export async function spreadsEvenly(code: string): Promise<boolean> {
  const nodes = [1, 2, 3].map((number) => ({ name: `node-${number}`, pods: 0, ready: true }));
  try {
    const chooseNode = await compileChooseNode(code);
    for (let placed = 0; placed < rounds * nodes.length; placed++) {
      const chosen = chooseNode(nodes);
      const node = nodes.find(({ name }) => name === chosen);
      if (!node || nodes.some(({ pods }) => pods < node.pods)) return false;
      node.pods++;
    }
    return true;
  } catch {
    return false;
  }
}
