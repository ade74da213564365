import { parse, stringify } from 'yaml';

interface Entry {
  readonly name: string;
}

interface Kubeconfig {
  readonly 'current-context'?: string;
  readonly clusters?: readonly Entry[] | null;
  readonly contexts?: readonly Entry[] | null;
  readonly users?: readonly Entry[] | null;
}

/**
 * Merges a fresh kubeconfig into one that the user has edited. The cluster and the first user (the
 * admin) are replaced, missing entries are added, and everything else is preserved. Returns
 * undefined if `existing` isn't a kubeconfig.
 */
export function mergeKubeconfig(existing: string, fresh: string): string | undefined {
  const generated: Kubeconfig = parse(fresh);
  try {
    const edited: Kubeconfig = parse(existing, { logLevel: 'error' });
    if (Object.getPrototypeOf(edited) !== Object.prototype) return undefined;
    const contexts = mergeByName(edited.contexts, generated.contexts);
    const current = contexts.find(({ name }) => name === edited['current-context']);
    const merged = {
      ...generated,
      ...edited,
      'current-context': current?.name ?? generated['current-context'],
      contexts,
      clusters: mergeByName(generated.clusters, edited.clusters),
      users: mergeByName(generated.users?.slice(0, 1), mergeByName(edited.users, generated.users)),
    };
    // kubectl reads YAML 1.1, where a namespace called `no` must be quoted.
    return stringify(merged, { lineWidth: 0, version: '1.1' });
  } catch {
    return undefined;
  }
}

/** Merges two lists by name. On a conflict, the first list wins. */
function mergeByName(first: Kubeconfig['users'], second: Kubeconfig['users']): Entry[] {
  const names = new Set(first?.map(({ name }) => name));
  return [...(first ?? []), ...(second ?? []).filter(({ name }) => !names.has(name))];
}
