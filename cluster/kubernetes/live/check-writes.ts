import type { Write } from '#small-cluster';
import type { Fault } from './exchange.ts';

type Nonsense = Omit<Fault, 'at'>;

/** Looks at what parts have written, and notices at once what cannot be: what comes of it later would be hard to explain. */
export class WriteChecks {
  readonly #hasNode: (name: string) => boolean;
  /** The highest one that was seen. */
  #revision = 0;

  constructor(hasNode: (name: string) => boolean) {
    this.#hasNode = hasNode;
  }

  /** The first thing that makes no sense, because others mostly follow from it. `writes` is what was written since the last call. */
  find(writes: readonly Write[]): Nonsense | undefined {
    const before = this.#revision;
    this.#revision = Math.max(before, ...writes.map(({ revision }) => revision || 0));
    for (const write of writes) {
      const found = this.#judge(write, before);
      if (found) return { ...found, request: tellWrite(write) };
    }
    return undefined;
  }

  #judge({ by, verb, after, revision }: Write, before: number): Nonsense | undefined {
    const { name, uid, resourceVersion } = after?.metadata ?? {};
    if (after && !(name && uid && resourceVersion)) {
      const metadata = JSON.stringify({ name, uid, resourceVersion });
      const error = `the registry returned an object without a name, uid or resourceVersion: ${metadata}`;
      return { component: 'apiserver', error };
    }
    if (!(revision > before)) {
      const error = `a write got revision ${revision}, but the revision was already ${before}`;
      return { component: 'etcd', error };
    }
    const node = verb === 'bind' && (after as { spec?: { nodeName?: string } }).spec?.nodeName;
    if (node === false || (node && this.#hasNode(node))) return undefined;
    return {
      component: by,
      error: `a Pod was bound to ${node || 'no node'}, which doesn't exist`,
    };
  }
}

function tellWrite({ verb, resource, key }: Write): string {
  return `${verb} ${resource} ${key}`;
}
