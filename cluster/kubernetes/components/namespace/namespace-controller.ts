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
import { onAnyChange } from '#kubernetes-logic';
import { namespaceFinalizer } from '../../apiserver/defaults-and-validation/namespaces.ts';
import type { Discovery } from '../../manager/discovery.ts';
import { getDeletionConditions, type RemainingObjects } from './deletion-conditions.ts';

/** Limits the deletions in one sync, so that other components don't wait too long to run. */
const maxDeletionsPerSync = 500;

/**
 * All built-in namespaced resources. Events come last, because they report what happens to the
 * others.
 */
const builtInNamespacedResources = (Object.keys(apiResources) as ResourceName[])
  .filter((name) => apiResources[name].namespaced)
  .sort((a, b) => Number(a === 'events') - Number(b === 'events'));

export interface NamespaceControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly queue: WorkQueue;
  readonly namespaces: Informer<Namespace>;
  readonly discovery: Pick<Discovery, 'list'>;
}

/**
 * Deletes the contents of a terminating namespace and then removes its own finalizer. The namespace
 * remains while `spec.finalizers` has other entries.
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
    onAnyChange(namespaces, ({ metadata }) => queue.add(metadata.name));
  }

  sync(name: string): SyncResult {
    const namespace = this.#namespaces.get('', name);
    if (namespace && !namespace.metadata.deletionTimestamp) return undefined;
    // A namespace that was finalized manually may have left objects behind.
    const specFinalizers = namespace ? (namespace.spec?.finalizers ?? []) : [namespaceFinalizer];
    if (!specFinalizers.includes(namespaceFinalizer)) return undefined;
    const hasMore = !this.#deleteContent(name);
    const remaining = this.#listRemaining(name);
    if (namespace) this.#updateStatus(namespace, remaining);
    if (remaining.size > 0) return { requeueAfterMs: hasMore ? 1 : 1000 };
    if (namespace) this.#finalize(namespace, specFinalizers);
    return undefined;
  }

  get #namespacedResources(): readonly ResourceName[] {
    const customResources = this.#discovery.list().filter(({ namespaced }) => namespaced);
    return [...customResources.map(({ resource }) => resource), ...builtInNamespacedResources];
  }

  /**
   * Deletes the Pods first and, once they're gone, everything they may have used. Returns false if
   * it reached the limit for one sync.
   */
  #deleteContent(namespace: string): boolean {
    // A Job may hold on to a failed Pod until it has replaced it, which it no longer can.
    if (!this.#deleteAll(namespace, ['pods', 'jobs'])) return false;
    return this.#hasPods(namespace) || this.#deleteAll(namespace, this.#namespacedResources);
  }

  #hasPods(namespace: string): boolean {
    return this.#client.list('pods', namespace, { limit: 1 }).items.length > 0;
  }

  #deleteAll(namespace: string, resources: readonly ResourceName[]): boolean {
    let deleted = 0;
    for (const resource of resources) {
      for (const { metadata } of this.#list(resource, namespace)) {
        if (metadata.deletionTimestamp) continue;
        if (deleted === maxDeletionsPerSync) return false;
        this.#client.delete(resource, namespace, metadata.name);
        deleted += 1;
      }
    }
    return true;
  }

  /** Lists objects lazily, one page at a time. */
  *#list(resource: ResourceName, namespace: string): Generator<Stored> {
    let continueToken: string | undefined;
    do {
      const page = {
        limit: maxDeletionsPerSync,
        ...(continueToken && { continue: continueToken }),
      };
      const { items, metadata } = this.#client.list(resource, namespace, page);
      yield* items as readonly Stored[];
      continueToken = metadata.continue;
    } while (continueToken);
  }

  /** Lists the objects that are still waiting to be removed, up to one page per resource. */
  #listRemaining(namespace: string): RemainingObjects {
    const resources = this.#hasPods(namespace) ? (['pods'] as const) : this.#namespacedResources;
    const pages = resources.map((resource) => {
      const { items } = this.#client.list(resource, namespace, { limit: maxDeletionsPerSync });
      return [formatGroupResource(resource), items as readonly Stored[]] as const;
    });
    return new Map(pages.filter(([, { length }]) => length > 0));
  }

  #updateStatus({ metadata, status }: Stored<Namespace>, remaining: RemainingObjects): void {
    const conditions = getDeletionConditions(
      remaining,
      status?.conditions ?? [],
      this.#clock.now(),
    );
    const patch = { status: { phase: 'Terminating', conditions } };
    this.#client.patch('namespaces', '', metadata.name, { type: 'merge', patch }, 'status');
  }

  /** Removes this controller's finalizer. The namespace is deleted once no others remain. */
  #finalize(
    { metadata: { name, uid } }: Stored<Namespace>,
    specFinalizers: readonly string[],
  ): void {
    const finalizers = specFinalizers.filter((each) => each !== namespaceFinalizer);
    const patch = { metadata: { uid }, spec: { finalizers } };
    this.#client.patch('namespaces', '', name, { type: 'merge', patch });
  }
}

/** Formats a resource as `pods.`, `deployments.apps` or `widgets.example.com`. */
function formatGroupResource(resource: ResourceName): string {
  return Object.hasOwn(apiResources, resource)
    ? `${resource}.${apiResources[resource].group}`
    : resource;
}
