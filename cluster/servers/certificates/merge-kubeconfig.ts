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
 * Puts the cluster and the first user (its admin) of a fresh kubeconfig into one that people have changed, and whatever that one
 * lacks. All else stays. Undefined if `kept` is no kubeconfig.
 */
export function mergeKubeconfig(kept: string, fresh: string): string | undefined {
  const ours: Kubeconfig = parse(fresh);
  try {
    const theirs: Kubeconfig = parse(kept, { logLevel: 'error' });
    if (Object.getPrototypeOf(theirs) !== Object.prototype) return undefined;
    const contexts = unite(theirs.contexts, ours.contexts);
    const current = contexts.find(({ name }) => name === theirs['current-context']);
    const merged = {
      ...ours,
      ...theirs,
      'current-context': current?.name ?? ours['current-context'],
      contexts,
      clusters: unite(ours.clusters, theirs.clusters),
      users: unite(ours.users?.slice(0, 1), unite(theirs.users, ours.users)),
    };
    // kubectl reads YAML 1.1, in which a namespace `no` needs quotes.
    return stringify(merged, { lineWidth: 0, version: '1.1' });
  } catch {
    return undefined;
  }
}

/** Of two entries with the same name, that of the first list stays. */
function unite(first: Kubeconfig['users'], second: Kubeconfig['users']): Entry[] {
  const names = new Set(first?.map(({ name }) => name));
  return [...(first ?? []), ...(second ?? []).filter(({ name }) => !names.has(name))];
}
