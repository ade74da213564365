/** Why the course cannot run where it was started, and what to do. */
export interface Unsupported {
  readonly what: string;
  readonly fix: string;
}

interface Runtime {
  readonly versions: { readonly node: string; readonly bun?: string; readonly deno?: string };
}

const installNode =
  'Install the current version of Node from https://nodejs.org, or run: nvm install --lts';

/** Undefined where the course can run. An old Node must be able to read this file. */
export function findUnsupported({ versions }: Runtime = process): Unsupported | undefined {
  const other = versions.bun ? `Bun ${versions.bun}` : versions.deno && `Deno ${versions.deno}`;
  if (other)
    return {
      what: `The course requires Node, but you're running ${other}.`,
      fix: `${installNode}. Then start the course with npx.`,
    };
  const [major = 0, minor = 0] = versions.node.split('.').map(Number);
  if (major > 20 || (major === 20 && minor >= 19)) return undefined;
  return {
    what: `The course requires Node 20.19 or newer, but you're running Node ${versions.node}.`,
    fix: installNode,
  };
}
