import {
  apiResources,
  type Client,
  type Clock,
  type Controller,
  type Informer,
  type Namespace,
  type ResourceName,
  type Stored,
  type SyncResult,
  type WorkQueue,
} from 'course/kit';
import { contentHold } from '../../apiserver/defaults-and-validation/namespaces.ts';
import type { Discovery } from '../../manager/discovery.ts';
import { describeDeletion, type Remaining } from './deletion-conditions.ts';

/** So many objects in one turn, or others would wait too long for theirs. */
const mostDeletions = 500;

/** Everything built-in that can be in a namespace. Events come last, for they tell what becomes of the others. */
const contents = (Object.keys(apiResources) as ResourceName[])
  .filter((name) => apiResources[name].namespaced)
  .sort((a, b) => Number(a === 'events') - Number(b === 'events'));

/** What a NamespaceController works with. */
export interface NamespaceControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly queue: WorkQueue;
  readonly namespaces: Informer<Namespace>;
  readonly discovery: Pick<Discovery, 'list'>;
}

/**
 * Empties a namespace that is being deleted, and then lets it go, unless others hold it in its `spec.finalizers`.
 * Upstream: kubernetes pkg/controller/namespace/deletion/namespaced_resources_deleter.go.
 */
export class NamespaceController implements Controller {
  readonly #client: Client;
  readonly #clock: Clock;
  readonly #namespaces: Informer<Namespace>;
  readonly #discovery: Pick<Discovery, 'list'>;

  constructor({ client, clock, queue, namespaces, discovery }: NamespaceControllerOptions) {
    this.#client = client;
    this.#clock = clock;
    this.#discovery = discovery;
    this.#namespaces = namespaces;
    const look = ({ metadata }: Stored) => queue.add(metadata.name);
    namespaces.addEventHandler({
      onAdd: look,
      onUpdate: (_, after) => look(after),
      onDelete: (gone) => look('lastKnown' in gone ? gone.lastKnown : gone),
    });
  }

  sync(name: string): SyncResult {
    const namespace = this.#namespaces.get('', name);
    if (namespace && !namespace.metadata.deletionTimestamp) return undefined;
    // One that somebody has finalized by hand can have left something behind.
    const holds = namespace ? (namespace.spec?.finalizers ?? []) : [contentHold];
    if (!holds.includes(contentHold)) return undefined;
    const hasMore = !this.#empty(name);
    const remaining = this.#listRemaining(name);
    if (namespace) this.#tell(namespace, remaining);
    if (remaining.size > 0) return { requeueAfterMs: hasMore ? 1 : 1000 };
    if (namespace) this.#release(namespace, holds);
    return undefined;
  }

  get #contents(): readonly ResourceName[] {
    const defined = this.#discovery.list().filter(({ namespaced }) => namespaced);
    return [...defined.map(({ resource }) => resource), ...contents];
  }

  /** Deletes the Pods, and when they are gone what they may have used. False if there is more than fits into one turn. */
  #empty(namespace: string): boolean {
    if (!this.#deleteAll(namespace, ['pods'])) return false;
    return this.#hasPods(namespace) || this.#deleteAll(namespace, this.#contents);
  }

  #hasPods(namespace: string): boolean {
    return this.#client.list('pods', namespace, { limit: 1 }).items.length > 0;
  }

  #deleteAll(namespace: string, resources: readonly ResourceName[]): boolean {
    let deleted = 0;
    for (const resource of resources)
      for (const { metadata } of this.#list(resource, namespace)) {
        if (metadata.deletionTimestamp) continue;
        if (deleted === mostDeletions) return false;
        this.#client.delete(resource, namespace, metadata.name);
        deleted += 1;
      }
    return true;
  }

  /** Reads no more than somebody looks at. */
  *#list(resource: ResourceName, namespace: string): Generator<Stored> {
    let more: string | undefined;
    do {
      const page = { limit: mostDeletions, ...(more && { continue: more }) };
      const { items, metadata } = this.#client.list(resource, namespace, page);
      yield* items as readonly Stored[];
      more = metadata.continue;
    } while (more);
  }

  /** What should be gone: of each resource as much as a page holds. */
  #listRemaining(namespace: string): Remaining {
    const resources = this.#hasPods(namespace) ? (['pods'] as const) : this.#contents;
    const pages = resources.map((resource) => {
      const { items } = this.#client.list(resource, namespace, { limit: mostDeletions });
      return [nameResource(resource), items as readonly Stored[]] as const;
    });
    return new Map(pages.filter(([, { length }]) => length > 0));
  }

  #tell({ metadata, status }: Stored<Namespace>, remaining: Remaining): void {
    const conditions = describeDeletion(remaining, status?.conditions ?? [], this.#clock.now());
    const patch = { status: { phase: 'Terminating', conditions } };
    this.#client.patch('namespaces', '', metadata.name, { type: 'merge', patch }, 'status');
  }

  /** A namespace goes when nobody else holds it. */
  #release({ metadata: { name, uid } }: Stored<Namespace>, holds: readonly string[]): void {
    const finalizers = holds.filter((each) => each !== contentHold);
    const patch = { metadata: { uid }, spec: { finalizers } };
    this.#client.patch('namespaces', '', name, { type: 'merge', patch });
  }
}

/** `pods.`, `deployments.apps`, `widgets.example.com` */
function nameResource(resource: ResourceName): string {
  return Object.hasOwn(apiResources, resource)
    ? `${resource}.${apiResources[resource].group}`
    : resource;
}
