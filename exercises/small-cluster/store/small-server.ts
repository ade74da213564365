import {
  apiResources,
  type Clock,
  RegistryClient,
  type ResourceName,
  type ResourceStrategy,
  type ResourceTypes,
  type StoredResource,
  type Unstructured,
} from 'course/kit';
import {
  createObjectMatcher,
  createPatcher,
  fallbackLabelSelectors,
  fallbackMergePatches,
  type MergePatches,
} from '#apimachinery';
import { bindPod } from './binding.ts';
import { ObjectLog } from './object-log.ts';
import { ObjectRegistry } from './object-registry.ts';
import { propagateDeletion } from './propagate-deletion.ts';
import { smallStrategy } from './small-strategies.ts';

/** What a SmallServer can do more exactly than it does by itself. */
export interface ServerRules {
  /** By the name that a client gives a resource. It can be a custom one. */
  readonly strategies?: Readonly<Record<string, ResourceStrategy>>;
  readonly patches?: MergePatches | undefined;
}

/** An apiserver in memory that needs no part of any exercise. Its clock stamps what it stores. */
export class SmallServer extends RegistryClient {
  readonly #log: ObjectLog;
  readonly #clock: Clock;
  readonly #registryOf: (resource: ResourceName) => ObjectRegistry;

  constructor(clock: Clock, { strategies = {}, patches = fallbackMergePatches }: ServerRules = {}) {
    const log = new ObjectLog();
    const registries = new Map<ResourceName, ObjectRegistry>();
    let made = 0;
    const store = { log, clock, nextNumber: () => ++made };
    const registryOf = (resource: ResourceName) => {
      const known = registries.get(resource);
      if (known) return known;
      const matches = createObjectMatcher(resource, fallbackLabelSelectors);
      const strategy = strategies[resource] ?? smallStrategy(resource);
      const registry = new ObjectRegistry(strategy, { ...store, matches });
      registries.set(resource, registry);
      return registry;
    };
    super({
      clock,
      patcher: createPatcher(patches),
      registryOf: (resource) =>
        propagateDeletion(
          registryOf(resource),
          strategies[resource]?.resource ?? apiResources[resource],
        ),
    });
    this.#log = log;
    this.#clock = clock;
    this.#registryOf = registryOf;
  }

  /** That of the newest write. */
  get revision(): number {
    return Number(this.#log.revision);
  }

  /** For who makes the world: puts an object there as it is, status and metadata too; what its metadata lacks is made as for a create. */
  place<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    const placed: unknown = this.#registryOf(resource).place(object as Unstructured);
    return placed as StoredResource<R>;
  }

  /** In one write, as the real server does it. */
  override bind(namespace: string, pod: string, node: string): void {
    this.#registryOf('pods').replace(namespace, pod, (object) =>
      bindPod(object, node, this.#clock.now()),
    );
  }
}
