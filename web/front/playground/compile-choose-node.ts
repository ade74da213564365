import { seededRandom } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import { t } from '../../../text/messages.ts';
import { stripTypes } from '../../grading/type-stripper.ts';
import { loopGuard } from '../../worker/protocol.ts';

/**
 * The visitor's scheduling function. Returns a node's name or null, and throws errors worded for
 * the visitor.
 */
export type ChooseNode = (nodes: readonly NodeLoad[]) => string | null;

const maxLoopIterations = 1_000_000;
/**
 * A fixed seed gives every visitor the same result, so the first frame can be prerendered. This one
 * spreads out the initial Pods.
 */
const seed = 8;

/** Compiles the visitor's code. Rejects with an error worded for the visitor. */
export async function compileChooseNode(text: string): Promise<ChooseNode> {
  const { code } = await stripTypes(text, { sourcefile: 'choose-node.ts' }).catch((error) => {
    const { line } = error.errors[0].location;
    throw new Error(
      t('Line {line} has a syntax error: {reason}.', { line, reason: error.message }),
    );
  });
  let iterations = 0;
  const guard = () => {
    if (++iterations > maxLoopIterations) throw new Error(t('infinite loop'));
  };
  const random = seededRandom(seed);
  const math = Object.create(Math, { random: { value: () => random.next() } });
  const visitorFunction = runVisitorCode(() =>
    new Function('exports', 'Math', loopGuard, `${code}\n;return chooseNode`)({}, math, guard),
  );
  return (nodes) => {
    iterations = 0;
    const names = nodes.map(({ name }) => name);
    const chosen = runVisitorCode(() => visitorFunction(structuredClone(nodes)));
    if (chosen === null || names.includes(chosen)) return chosen;
    const shown = runVisitorCode(() => JSON.stringify(chosen) ?? String(chosen)).slice(0, 60);
    throw new Error(
      t("Your function returned {value}. It must return a node's name or null.", { value: shown }),
    );
  };
}

function runVisitorCode<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(t('Your function failed: {reason}.', { reason }));
  }
}

/** Formats a call as code, followed by its outcome. */
export function formatChooseNodeCall(nodes: readonly NodeLoad[], outcome: string): string {
  const rows = nodes.map(
    ({ name, pods, ready }) => `  { name: '${name}', pods: ${pods}, ready: ${ready} },`,
  );
  return ['chooseNode([', ...rows, `]) ${outcome}`].join('\n');
}
