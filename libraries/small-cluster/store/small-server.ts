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
import { bindPod, propagateDeletion } from '#kubernetes-logic';
import { ObjectLog } from './object-log.ts';
import { ObjectRegistry } from './object-registry.ts';
import { smallStrategy } from './small-strategies.ts';

/** Replacements for a SmallServer's simplified default behavior. */
export interface SmallServerOptions {
  /** Keyed by the resource name that clients use, which may be a custom resource. */
  readonly strategies?: Readonly<Record<string, ResourceStrategy>>;
  readonly patches?: MergePatches | undefined;
}

/** An in-memory apiserver that doesn't depend on any exercise. Timestamps come from its clock. */
export class SmallServer extends RegistryClient {
  readonly #log: ObjectLog;
  readonly #clock: Clock;
  readonly #registryOf: (resource: ResourceName) => ObjectRegistry;

  constructor(
    clock: Clock,
    { strategies = {}, patches = fallbackMergePatches }: SmallServerOptions = {},
  ) {
    const log = new ObjectLog();
    const registries = new Map<ResourceName, ObjectRegistry>();
    let counter = 0;
    const store = { log, clock, nextNumber: () => ++counter };
    const registryOf = (resource: ResourceName) => {
      const existing = registries.get(resource);
      if (existing) return existing;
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

  /** The revision of the latest write. */
  get revision(): number {
    return Number(this.#log.revision);
  }

  /**
   * Seeds an object as is, including its status and metadata, for setting up a test or simulation.
   * Missing metadata is filled in as for a create.
   */
  place<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    const seeded: unknown = this.#registryOf(resource).seed(object as Unstructured);
    return seeded as StoredResource<R>;
  }

  /** Binds a Pod in a single write, as the real apiserver does. */
  override bind(namespace: string, pod: string, node: string): void {
    this.#registryOf('pods').replace(namespace, pod, (object) =>
      bindPod(object, node, this.#clock.now()),
    );
  }
}
