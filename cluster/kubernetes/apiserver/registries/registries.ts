import {
  type ApiResource,
  apiResources,
  type Client,
  type Clock,
  type KeyValueStore,
  type ObjectMatcher,
  type ObjectSelection,
  type Random,
  RegistryClient,
  type ResourceName,
  type ResourceRegistry,
  type ResourceStrategy,
  type Unstructured,
} from 'course/kit';
import { createObjectMatcher, createPatcher } from '#apimachinery';
import { findObject, propagateDeletion } from '#kubernetes-logic';
import type { ClusterParts } from '../../parts.ts';
import type { Admission } from '../admission/admission.ts';
import type { ExpressionCompiler } from '../admission/cel/expression-compiler.ts';
import type { ExternalCalls } from '../admission/external-calls.ts';
import { crdResource } from '../catalog/built-in.ts';
import type { Catalog } from '../catalog/catalog.ts';
import { customResourceName, resolveResourceName } from '../catalog/resource-names.ts';
import type { ServedResource } from '../catalog/served-resource.ts';
import { applyDefaults } from '../crd/apply-defaults.ts';
import { ConvertingStore } from '../crd/conversion/converting-store.ts';
import { createConverter } from '../crd/conversion/create-converter.ts';
import { crdStrategy } from '../crd/crd-strategy.ts';
import {
  customResourceConverter,
  customResourceStrategy,
} from '../crd/custom-resource-strategy.ts';
import { cleanupFinalizer } from '../crd/lifecycle/crd-controller.ts';
import type { ClusterStrategy } from '../defaults-and-validation/cluster-strategy.ts';
import { getStrategy } from '../defaults-and-validation/strategies.ts';
import { convertFieldSelector, createConvertingRegistry } from './converting-registry.ts';
import { customResourceKeyPrefix, resourceKeyPrefix } from './key-prefixes.ts';
import { createNamespaceRegistry } from './namespace-registry.ts';
import { createPlainStatusRegistry } from './plain-status-registry.ts';
import { PrefixMappingStore } from './prefix-mapping-store.ts';

/** The exercises whose modules the registries are built from. */
export const registryParts = [
  'apiserver/registry',
  'apiserver/label-selectors',
  'apiserver/patch',
  'controllers/node-lifecycle',
] as const;

export interface RegistriesOptions {
  readonly parts: Pick<ClusterParts, (typeof registryParts)[number]>;
  readonly etcd: KeyValueStore;
  /** The store for Events, whose keys expire. */
  readonly eventStore: KeyValueStore;
  readonly clock: Clock;
  readonly random: Random;
  /** Returns a uid that has never been used. */
  readonly newUid: () => string;
  readonly catalog: Catalog;
  /** Runs the admission plugins, which mutate and validate writes. */
  readonly admission: Pick<Admission, 'wrapStrategy'>;
  /** Compiles the CEL expressions in objects. */
  readonly compiler: ExpressionCompiler;
  /** Sends a warning to the client that made the current request. */
  readonly warn: (text: string) => void;
  /** Calls conversion webhooks. */
  readonly calls: Pick<ExternalCalls, 'getResponse'>;
  /** The CIDR that Service IPs are allocated from. Defaults to `10.96.0.0/16`. */
  readonly serviceNetwork?: string;
}

export const defaultServiceNetwork = '10.96.0.0/16';

/**
 * Creates and caches one registry per resource, on demand. A registry reads and writes a resource's
 * objects in etcd. Its core is the `apiserver/registry` exercise, to which this adds the resource's
 * strategy (defaulting, admission and validation), version conversion and deletion propagation.
 * Registries do no authentication or authorization.
 */
export class Registries {
  /**
   * A client for all resources. Custom resources are addressed by names like `widgets.example.com`.
   */
  readonly client: Client;
  readonly #options: RegistriesOptions;
  readonly #cache = new Map<string, ResourceRegistry>();
  readonly #strategies = new Map<string, ClusterStrategy>();

  constructor(options: RegistriesOptions) {
    this.#options = options;
    this.client = new RegistryClient({
      clock: options.clock,
      patcher: createPatcher(options.parts['apiserver/patch']),
      registryOf: (name) =>
        this.of(resolveResourceName(name, () => options.catalog.customResources.stored())),
    });
  }

  /**
   * Returns the registry of a built-in or custom resource. Conversion webhooks are skipped, so such
   * objects appear as stored, because the cluster's own components never wait for external calls.
   */
  of(resource: ServedResource | ApiResource): ResourceRegistry {
    return this.#getOrCreate(resource, (store) => store);
  }

  /**
   * Returns a registry for external clients, which see every object in the version they request.
   */
  inVersion(resource: ServedResource | ApiResource): ResourceRegistry {
    if (!isCustomResource(resource)) return this.of(resource);
    const { catalog, calls, newUid } = this.#options;
    const services = {
      get: (namespace: string, name: string) =>
        findObject(this.client, 'services', namespace, name),
    };
    const converter = createConverter(resource, catalog, { calls, services, newUid });
    return this.#getOrCreate(
      resource,
      (store) => new ConvertingStore(store, converter),
      'converted',
    );
  }

  /** Fills in the defaults that the real apiserver sets while it decodes an object. */
  applyDefaults(type: ServedResource, object: Unstructured): Unstructured {
    const { definition, otherVersion } = type;
    if (definition)
      return applyDefaults(object, definition.schema?.openAPIV3Schema ?? {}) as Unstructured;
    const storageType = otherVersion?.storageResource ?? type;
    const strategy = this.#strategies.getOrInsertComputed(storageType.resource, () =>
      this.#createStrategy(storageType),
    );
    const setDefaults = strategy.defaultDecoded ?? strategy.default!;
    return otherVersion
      ? otherVersion.read(setDefaults(otherVersion.write(object)))
      : setDefaults(object);
  }

  #getOrCreate(
    resource: ServedResource | ApiResource,
    wrap: (store: KeyValueStore) => KeyValueStore,
    variant = '',
  ): ResourceRegistry {
    const { otherVersion } = resource as ServedResource;
    if (otherVersion)
      return createConvertingRegistry(this.of(otherVersion.storageResource), otherVersion);
    // A CRD's selectable fields can change, and so can its kind and scope if it's recreated. Open
    // watches keep the registry that accepted their selector.
    const { apiVersion, resource: name, kind, namespaced } = resource;
    const fields = this.#listSelectableFields(resource);
    const id = [apiVersion, name, kind, namespaced, variant, ...fields].join();
    const registry =
      this.#cache.get(id) ?? this.#createRegistry(resource, wrap(this.#getStore(resource)));
    this.#cache.set(id, registry);
    return registry;
  }

  /**
   * Throws ApiError 400 for an invalid selector. An empty registry wouldn't detect one, since it
   * has nothing to match.
   */
  checkSelection(type: ApiResource, selection: ObjectSelection): void {
    const { otherVersion } = type as ServedResource;
    const stored = otherVersion ? convertFieldSelector(selection, otherVersion) : selection;
    this.#createMatcher(otherVersion?.storageResource ?? type)({}, stored);
  }

  #createRegistry(type: ApiResource, store: KeyValueStore): ResourceRegistry {
    const { parts, clock, random, newUid } = this.#options;
    const registryOptions = { store, clock, random, newUid, matches: this.#createMatcher(type) };
    const strategy = this.#options.admission.wrapStrategy(this.#createStrategy(type));
    const create = (resourceStrategy: ResourceStrategy) =>
      new parts['apiserver/registry'].Registry(resourceStrategy, registryOptions);
    return propagateDeletion(
      this.#adaptRegistry(type, strategy, create),
      type,
      type.group === crdResource.group ? [cleanupFinalizer] : [],
    );
  }

  /** Adds what the exercise's registry lacks for Namespaces and custom resources. */
  #adaptRegistry(
    type: ApiResource,
    strategy: ResourceStrategy,
    create: (strategy: ResourceStrategy) => ResourceRegistry,
  ): ResourceRegistry {
    if (isBuiltIn(type) && type.resource === 'namespaces')
      return createNamespaceRegistry(strategy, create);
    if (!isCustomResource(type)) return create(strategy);
    const { catalog } = this.#options;
    const hasPlainStatus = () => !catalog.find(type)?.definition?.subresources?.status;
    return createConvertingRegistry(
      createPlainStatusRegistry(strategy, create, hasPlainStatus),
      customResourceConverter(type, catalog),
    );
  }

  #createMatcher(type: ApiResource): ObjectMatcher {
    const labels = this.#options.parts['apiserver/label-selectors'];
    if (!isCustomResource(type)) return createObjectMatcher(type.resource, labels);
    return createObjectMatcher(customResourceName(type), labels, this.#listSelectableFields(type));
  }

  #listSelectableFields(type: ApiResource): string[] {
    if (!isCustomResource(type)) return [];
    const paths = this.#options.catalog.find(type)?.definition?.selectableFields ?? [];
    return paths.map(({ jsonPath }) => jsonPath.replace(/^\./, ''));
  }

  #getStore(type: ApiResource): KeyValueStore {
    const { etcd, eventStore } = this.#options;
    if (isCustomResource(type))
      return new PrefixMappingStore(etcd, resourceKeyPrefix(type), customResourceKeyPrefix(type));
    return type.resource === 'events' ? eventStore : etcd;
  }

  #createStrategy(type: ApiResource): ClusterStrategy {
    const findNamespace = (name: string) => findObject(this.client, 'namespaces', '', name);
    const lifecycle = this.#options.parts['controllers/node-lifecycle'];
    const { clock, catalog, compiler, serviceNetwork = defaultServiceNetwork } = this.#options;
    const registries = () => this.client;
    if (isBuiltIn(type))
      return getStrategy(type.resource, {
        lifecycle,
        registries,
        findNamespace,
        clock,
        serviceNetwork,
        compiler,
      });
    if (isCustomResource(type))
      return customResourceStrategy(type, catalog, findNamespace, this.#options);
    return crdStrategy(
      () => clock.now(),
      () => catalog.customResources.definitions(),
      this.#options,
    );
  }
}

/**
 * Returns true for the standard Kubernetes resources in `apiResources`. The group matters, because
 * a CRD may reuse the name in its own group.
 */
export function isBuiltIn(type: ApiResource): type is ApiResource<ResourceName> {
  const { resource, group } = type;
  const isKnownName = Object.hasOwn(apiResources, resource);
  return isKnownName && apiResources[resource as ResourceName].group === group;
}

function isCustomResource(type: ApiResource): boolean {
  return !isBuiltIn(type) && type.group !== crdResource.group;
}
