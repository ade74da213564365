import type { ClusterPicture } from '#simulation';

/** An action that a visitor can perform on the cluster. */
export type PlaygroundAction =
  | { readonly do: 'scale'; readonly by: 1 | -1 }
  | { readonly do: 'delete'; readonly pod: string }
  | { readonly do: 'switch'; readonly node: string }
  /** Replaces the source code of `chooseNode`. */
  | { readonly do: 'choose'; readonly code: string }
  /** Like `choose`, but skips ahead until the cluster has settled. */
  | { readonly do: 'restore'; readonly code: string };

/** The state of the cluster after one event. */
export interface PlaygroundFrame {
  readonly picture: ClusterPicture;
  readonly replicas: number;
  /** The nodes that are powered off. */
  readonly off: readonly string[];
  /** A sentence or two describing the event. */
  readonly text: string;
  /** The arguments and result of the last call to the visitor's current code, if any. */
  readonly lastCall: string;
  /** The error in the visitor's function, if any. */
  readonly error?: string;
  /** Whether the visitor's function meets the page's challenge. */
  readonly spreadsEvenly: boolean;
  /** Whether nothing more will happen until the visitor acts. */
  readonly isSettled: boolean;
}

/** The number of Pods that fit on one node in the diagram. */
export const maxReplicas = 9;

/** Preset lines that a button inserts into the function. The first is the default. */
export const indexLines: Readonly<Record<string, string>> = {
  'at random': 'const index = Math.floor(Math.random() * ready.length);',
  'the first': 'const index = 0;',
  'the last': 'const index = ready.length - 1;',
};

/** Returns the source of `chooseNode`. It has the warm-up's signature, but isn't its solution. */
export function formatChooseNode(indexLine = indexLines['at random']): string {
  return `function chooseNode(nodes: NodeLoad[]) {
  const ready = nodes.filter((node) => node.ready);
  ${indexLine}
  return ready[index]?.name ?? null;
}`;
}

/** Returns whether the code is neither blank nor one of the presets, ignoring whitespace. */
export function isOwnCode(code: string): boolean {
  const presets = Object.values(indexLines).map(formatChooseNode);
  return ['', ...presets].every((each) => each.replace(/\s/g, '') !== code.replace(/\s/g, ''));
}
