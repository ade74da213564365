/** Why the course can't run on this JavaScript runtime, and how to fix it. */
export interface RuntimeProblem {
  readonly message: string;
  readonly fix: string;
}

interface Runtime {
  readonly versions: { readonly node: string; readonly bun?: string; readonly deno?: string };
}

const installNode =
  'Install the current version of Node from https://nodejs.org, or run: nvm install --lts';

/**
 * Returns undefined if the runtime is supported. This file must use only syntax that an old Node
 * can parse.
 */
export function findRuntimeProblem({ versions }: Runtime = process): RuntimeProblem | undefined {
  const otherRuntime = versions.bun
    ? `Bun ${versions.bun}`
    : versions.deno && `Deno ${versions.deno}`;
  if (otherRuntime)
    return {
      message: `The course requires Node, but you're running ${otherRuntime}.`,
      fix: `${installNode}. Then start the course with npx.`,
    };
  if (Number.parseInt(versions.node, 10) >= 26) return undefined;
  return {
    message: `The course requires Node 26 or newer, but you're running Node ${versions.node}.`,
    fix: installNode,
  };
}
