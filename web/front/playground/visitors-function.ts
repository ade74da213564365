import { seededRandom } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import { stripTypes } from '../../grading/type-stripper.ts';
import { loopGuard } from '../../worker/protocol.ts';

/** Gives the name of one of the nodes, or null. Throws what is to be said to the visitor. */
export type ChooseNode = (nodes: readonly NodeLoad[]) => string | null;

const mostTurns = 1_000_000;
/** Each visitor gets the same dice, so that the page can hold the first picture. These spread the first Pods. */
const seed = 8;

/** Rejects with what is to be said to the visitor. */
export async function compileChooseNode(text: string): Promise<ChooseNode> {
  const { code } = await stripTypes(text, { sourcefile: 'choose-node.ts' }).catch((error) => {
    throw new Error(`Line ${error.errors[0].location.line} has a syntax error: ${error.message}.`);
  });
  let turns = 0;
  const guard = () => {
    if (++turns > mostTurns) throw new Error('infinite loop');
  };
  const dice = seededRandom(seed);
  const math = Object.create(Math, { random: { value: () => dice.next() } });
  const found = attempt(() =>
    new Function('exports', 'Math', loopGuard, `${code}\n;return chooseNode`)({}, math, guard),
  );
  return (nodes) => {
    turns = 0;
    const names = nodes.map(({ name }) => name);
    const chosen = attempt(() => found(nodes));
    if (chosen === null || names.includes(chosen)) return chosen;
    const shown = attempt(() => JSON.stringify(chosen) ?? String(chosen)).slice(0, 60);
    throw new Error(`Your function returned ${shown}. It must return a node's name or null.`);
  };
}

function attempt<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw new Error(`Your function failed: ${error instanceof Error ? error.message : error}.`);
  }
}

/** A call and its result, as code. */
export function writeCall(nodes: readonly NodeLoad[], chosen: string | null): string {
  const rows = nodes.map(
    ({ name, pods, ready }) => `  { name: '${name}', pods: ${pods}, ready: ${ready} },`,
  );
  return ['chooseNode([', ...rows, `]) → ${chosen === null ? null : `'${chosen}'`}`].join('\n');
}
