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
import { findObject, propagateDeletion } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import type { Admission } from '../admission/admission.ts';
import type { ExpressionCompiler } from '../admission/cel/expression-compiler.ts';
import type { ExternalCalls } from '../admission/external-calls.ts';
import { definitions } from '../catalog/built-in.ts';
import type { Catalog } from '../catalog/catalog.ts';
import { findNamedType, nameDefined } from '../catalog/resource-names.ts';
import type { ServedResource } from '../catalog/served-resource.ts';
import { convertObjects, isConverted } from '../crd/conversion/convert-objects.ts';
import { type Converter, ConvertingStore } from '../crd/conversion/converting-store.ts';
import { customStrategy, customVersion } from '../crd/custom-strategy.ts';
import { definitionStrategy } from '../crd/definition-strategy.ts';
import { cleanup } from '../crd/lifecycle/crd-controller.ts';
import { findStoredType } from '../crd/serve-definition.ts';
import { strategyOf } from '../defaults-and-validation/strategies.ts';
import { convertFieldSelector, createConvertingRegistry } from './converting-registry.ts';
import { customResourceKeyPrefix, resourceKeyPrefix } from './key-prefixes.ts';
import { createNamespaceRegistry } from './namespace-registry.ts';
import { PrefixMappingStore } from './prefix-mapping-store.ts';

/** The exercises of which registries are made. */
export const registryParts = [
  'apiserver/registry',
  'apiserver/label-selectors',
  'apiserver/patch',
  'controllers/node-lifecycle',
] as const;

/** What the registries are given. */
export interface RegistrySurroundings {
  readonly parts: Pick<ClusterParts, (typeof registryParts)[number]>;
  readonly etcd: KeyValueStore;
  /** Where Events are kept: not for ever. */
  readonly eventStore: KeyValueStore;
  readonly clock: Clock;
  readonly random: Random;
  /** Gives a uid that no object ever had. */
  readonly newUid: () => string;
  readonly catalog: Catalog;
  /** Has the admission plugins change and check what is written. */
  readonly admission: Pick<Admission, 'wrapStrategy'>;
  /** Reads the expressions that objects have. */
  readonly book: ExpressionCompiler;
  /** Tells the client of the request something. */
  readonly warn: (text: string) => void;
  /** Reaches the webhooks that convert objects. */
  readonly calls: Pick<ExternalCalls, 'getResponse'>;
  /** Where the addresses of Services are taken from; `10.96.0.0/16` by default. */
  readonly serviceNetwork?: string;
}

/** The addresses of Services if nobody wants others. */
export const usualServiceNetwork = '10.96.0.0/16';

/** A registry for each resource that is asked for, without guards. */
export class Registries {
  /** All of them behind one client. Those of defined resources have names like `widgets.example.com`. */
  readonly client: Client;
  readonly #given: RegistrySurroundings;
  readonly #opened = new Map<string, ResourceRegistry>();

  constructor(given: RegistrySurroundings) {
    this.#given = given;
    this.client = new RegistryClient({
      clock: given.clock,
      patcher: createPatcher(given.parts['apiserver/patch']),
      registryOf: (name) => this.of(findNamedType(name, () => given.catalog.defined.stored())),
    });
  }

  /**
   * The registry of a resource, built-in or defined by somebody. If a webhook makes the versions of the objects, its clients see them
   * as they are stored: the cluster's own components do not wait for anybody.
   */
  of(resource: ServedResource | ApiResource): ResourceRegistry {
    return this.#find(resource, (store) => store);
  }

  /** The same for clients from outside, who see all objects in the version that they ask for. */
  inVersion(resource: ServedResource | ApiResource): ResourceRegistry {
    if (!isDefined(resource)) return this.of(resource);
    const converter = this.#converterTo(resource);
    return this.#find(resource, (store) => new ConvertingStore(store, converter), 'converted');
  }

  #find(
    resource: ServedResource | ApiResource,
    wrap: (store: KeyValueStore) => KeyValueStore,
    how = '',
  ): ResourceRegistry {
    const { otherVersion } = resource as ServedResource;
    if (otherVersion) return createConvertingRegistry(this.of(otherVersion.of), otherVersion);
    // A resource that is defined anew can have another kind or scope.
    const { apiVersion, resource: name, kind, namespaced } = resource;
    const id = [apiVersion, name, kind, namespaced, how].join();
    const registry = this.#opened.get(id) ?? this.#open(resource, wrap(this.#storeOf(resource)));
    this.#opened.set(id, registry);
    return registry;
  }

  /** Throws ApiError 400 for selectors that make no sense, which a registry without objects does not notice. */
  checkSelection(type: ApiResource, selection: ObjectSelection): void {
    const { otherVersion } = type as ServedResource;
    const stored = otherVersion ? convertFieldSelector(selection, otherVersion) : selection;
    this.#matcherOf(otherVersion?.of ?? type)({}, stored);
  }

  #open(type: ApiResource, store: KeyValueStore): ResourceRegistry {
    const { parts, clock, random, newUid, catalog } = this.#given;
    const options = { store, clock, random, newUid, matches: this.#matcherOf(type) };
    const strategy = this.#given.admission.wrapStrategy(this.#strategyOf(type));
    const open = (rules: ResourceStrategy) =>
      new parts['apiserver/registry'].Registry(rules, options);
    const isOfNamespaces = isBuiltIn(type) && type.resource === 'namespaces';
    const registry = isOfNamespaces ? createNamespaceRegistry(strategy, open) : open(strategy);
    const own = isDefined(type)
      ? createConvertingRegistry(registry, customVersion(type, catalog))
      : registry;
    return propagateDeletion(own, type, type.group === definitions.group ? [cleanup] : []);
  }

  #matcherOf(type: ApiResource): ObjectMatcher {
    const { parts, catalog } = this.#given;
    const labels = parts['apiserver/label-selectors'];
    if (!isDefined(type)) return createObjectMatcher(type.resource, labels);
    // Its definition can change.
    const matchers = new Map<string, ObjectMatcher>();
    return (object, selection) => {
      const paths = catalog.find(type)?.definition?.selectableFields ?? [];
      const fields = paths.map(({ jsonPath }) => jsonPath.replace(/^\./, ''));
      const id = fields.join();
      const matcher = matchers.get(id) ?? createObjectMatcher(nameDefined(type), labels, fields);
      matchers.set(id, matcher);
      return matcher(object, selection);
    };
  }

  #storeOf(type: ApiResource): KeyValueStore {
    const { etcd, eventStore } = this.#given;
    if (isDefined(type))
      return new PrefixMappingStore(etcd, resourceKeyPrefix(type), customResourceKeyPrefix(type));
    return type.resource === 'events' ? eventStore : etcd;
  }

  /** Only a definition with a webhook needs one. */
  #converterTo(type: ApiResource): Converter {
    const { catalog, calls, newUid } = this.#given;
    const services = {
      get: (namespace: string, name: string) =>
        findObject(this.client, 'services', namespace, name),
    };
    const find = () => {
      const definition = catalog.defined.find(type);
      return definition && isConverted(definition) ? definition : undefined;
    };
    const convert = (objects: readonly Unstructured[], apiVersion?: string) => {
      const definition = find();
      if (!definition) return objects;
      const version = apiVersion ?? findStoredType(definition).apiVersion;
      return convertObjects(objects, version, definition, { calls, services, newUid });
    };
    return {
      isNeeded: () => find() !== undefined,
      read: (objects) => convert(objects, type.apiVersion),
      write: (object) => convert([object])[0]!,
    };
  }

  #strategyOf(type: ApiResource): ResourceStrategy {
    const findNamespace = (name: string) => findObject(this.client, 'namespaces', '', name);
    const lifecycle = this.#given.parts['controllers/node-lifecycle'];
    const { clock, catalog, book, serviceNetwork = usualServiceNetwork } = this.#given;
    const registries = () => this.client;
    if (isBuiltIn(type))
      return strategyOf(type.resource, {
        lifecycle,
        registries,
        findNamespace,
        clock,
        serviceNetwork,
        book,
      });
    if (isDefined(type)) return customStrategy(type, catalog, findNamespace, this.#given);
    return definitionStrategy(
      () => clock.now(),
      () => catalog.defined.definitions(),
      this.#given,
    );
  }
}

/** True for the resources that the kit knows. Somebody can define another one with the same name in a group of their own. */
export function isBuiltIn(type: ApiResource): type is ApiResource<ResourceName> {
  const { resource, group } = type;
  const known = Object.hasOwn(apiResources, resource);
  return known && apiResources[resource as ResourceName].group === group;
}

/** True for what people have defined. */
function isDefined(type: ApiResource): boolean {
  return !isBuiltIn(type) && type.group !== definitions.group;
}
