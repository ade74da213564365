import type {
  ApiResource,
  Client,
  Clock,
  ClusterRoleBinding,
  ObjectSelection,
  ResourceRegistry,
  Unstructured,
  User,
} from 'course/kit';
import type { MergePatches } from '#apimachinery';
import { callAsRemote, type Relay, readRevision, type Write, WriteLog } from '#kubernetes-logic';
import type { Component, ComponentDefinition } from '../component.ts';
import {
  builtInIngressClasses,
  restoreNginxClass,
} from '../components/ingress-router/ingress-classes.ts';
import { Compactor } from '../etcd/compactor.ts';
import type { ApiBackend, FinishRequest, WriteOptions } from '../http/api-backend.ts';
import type { WebRequest } from '../http/web-request.ts';
import type { Loaders } from '../loaders.ts';
import { Caches } from '../manager/caches.ts';
import type { ObjectPool } from '../manager/object-pool.ts';
import type { ClusterParts } from '../parts.ts';
import type { Meter } from '../prometheus/meter.ts';
import { RequestMetrics } from '../prometheus/request-metrics.ts';
import { timeWebhooks } from '../prometheus/webhook-metrics.ts';
import { type Access, noAccess } from './access.ts';
import { Admission } from './admission/admission.ts';
import { admitWrites } from './admission/admit-writes.ts';
import { ExpressionCompiler } from './admission/cel/expression-compiler.ts';
import { ExternalCalls } from './admission/external-calls.ts';
import { createPluginLister } from './admission/plugin-lister.ts';
import { getSubresourceFields } from './admission/request.ts';
import { ApiServiceRegistrar } from './api-service-registrar.ts';
import { Auth } from './auth/auth.ts';
import { preventEscalation } from './auth/prevent-escalation.ts';
import { bootstrapCluster, createIfMissing, defaultStorageClass } from './bootstrap-cluster.ts';
import { crdResource } from './catalog/built-in.ts';
import { Catalog } from './catalog/catalog.ts';
import { resolveResourceName } from './catalog/resource-names.ts';
import type { ServedResource } from './catalog/served-resource.ts';
import { ComponentClient } from './component-client.ts';
import { CrdCache } from './crd/crd-cache.ts';
import { CrdController } from './crd/lifecycle/crd-controller.ts';
import { systemClasses } from './defaults-and-validation/priority-classes.ts';
import { FlowConfigEnsurer } from './flow-control/flow-config-ensurer.ts';
import { NamespaceInitializer } from './namespace-initializer.ts';
import { createDryRunRegistry } from './registries/dry-run-registry.ts';
import { DryRunStore } from './registries/dry-run-store.ts';
import { createExpiringStore, type LeasingStore } from './registries/expiring-store.ts';
import { createLoggedRegistry } from './registries/logged-registry.ts';
import { migrateCustomResourceKeys } from './registries/migrate-custom-resource-keys.ts';
import {
  defaultServiceNetwork,
  isBuiltIn,
  Registries,
  type RegistriesOptions,
  registryParts,
} from './registries/registries.ts';
import { SystemServices } from './system-services.ts';
import { TokensController } from './tokens-controller.ts';
import { findComponent, getComponentIdentity, tokenOf, type UsersByToken } from './users.ts';

/**
 * The exercises whose modules (parts) make up the apiserver. It uses informers for its own
 * authorization and admission caches.
 */
export const apiserverParts = [
  ...registryParts,
  'apiserver/authentication',
  'apiserver/request-info',
  'apiserver/rbac-authorizer',
  'apiserver/admission',
  'apiserver/flow-control',
  'controllers/informer-workqueue',
] as const;

/** Matches the real apiserver's `--event-ttl`. */
const eventTtlSeconds = 3600;

export interface ApiServerOptions
  extends Omit<
      RegistriesOptions,
      'eventStore' | 'catalog' | 'admission' | 'compiler' | 'warn' | 'calls'
    >,
    Loaders {
  readonly etcd: LeasingStore;
  readonly parts: Pick<ClusterParts, (typeof apiserverParts)[number]>;
  /** The components that may authenticate, along with their roles. */
  readonly components: readonly ComponentDefinition[];
  readonly users: UsersByToken;
  /** The users' initial role bindings. */
  readonly bindings: readonly ClusterRoleBinding[];
  /** How external clients authenticate. If absent, there is no external access. */
  readonly access?: Access;
  /** The pool of objects shared by all informer caches. */
  readonly objectPool?: ObjectPool;
  readonly meter?: Meter;
}

/**
 * The front end to etcd: authentication and authorization, admission, a registry for each resource,
 * and a log of writes. Components in this process reach it through `clientOf`, and the HTTP layer
 * through `admit`. Dry runs use a second set of registries that doesn't write to etcd.
 */
export class ApiServer implements Component, ApiBackend {
  readonly name = 'apiserver';
  readonly clock: Clock;
  readonly requests: ApiBackend['requests'];
  readonly catalog: Catalog;
  readonly access: Access;
  readonly merges: MergePatches;
  readonly newUid: () => string;
  readonly loadYaml: ApiBackend['loadYaml'];
  readonly #registries: Registries;
  readonly #dryRegistries: Registries;
  readonly #log: WriteLog;
  readonly auth: Auth;
  /** Outbound calls, such as webhooks, that a request must wait for. */
  readonly calls: ExternalCalls;
  readonly admission: Admission;
  readonly #requestMetrics: RequestMetrics | undefined;
  #warnings: string[] = [];
  /** The apiserver's own informer caches, used for authorization and admission. */
  readonly #caches: Caches;
  readonly #compactor: Compactor;
  readonly #crdController: CrdController;
  /** These only run with external access, because only external clients use their objects. */
  readonly #controllers: Pick<Component, 'turn'>[] = [];

  constructor(options: ApiServerOptions) {
    const { etcd, parts, clock } = options;
    this.clock = clock;
    this.access = options.access ?? noAccess;
    this.merges = parts['apiserver/patch'];
    this.newUid = options.newUid;
    this.loadYaml = options.loadYaml;
    this.#requestMetrics = options.meter && new RequestMetrics(options.meter);
    this.requests = parts['apiserver/request-info'];
    const eventStore = createExpiringStore(etcd, eventTtlSeconds, clock);
    const catalog = new Catalog(() => customResources);
    this.catalog = catalog;
    this.calls = new ExternalCalls(clock);
    const compiler = new ExpressionCompiler(options.loadCel);
    const admission = new Admission({
      chain: parts['apiserver/admission'],
      plugins: (request) => plugins(request),
      calls: this.calls,
      client: () => this.#registries.client,
      resolveResource: (name) => {
        const type = resolveResourceName(name, () => customResources.stored());
        return catalog.find(type) ?? type;
      },
    });
    this.admission = admission;
    const warn = (text: string) => this.#warnings.push(text);
    const shared = { ...options, catalog, admission, compiler, warn, calls: this.calls };
    this.#registries = new Registries({ ...shared, eventStore });
    const registry = this.#registries.of(crdResource);
    const customResources = new CrdCache(registry);
    migrateCustomResourceKeys(etcd, customResources.definitions());
    this.#crdController = new CrdController({
      customResources,
      registry,
      now: () => clock.now(),
      registryOf: (type) => this.#registries.of(type),
    });
    this.#dryRegistries = new Registries({
      ...shared,
      etcd: new DryRunStore(etcd),
      eventStore: new DryRunStore(etcd),
    });
    this.#log = new WriteLog(this.#registries.client, () => readRevision(etcd));
    this.#caches = new Caches(
      parts['controllers/informer-workqueue'],
      this.#registries.client,
      clock,
      options.objectPool,
    );
    const plugins = createPluginLister({
      compiler,
      catalog,
      auth: () => this.auth,
      findKind: (apiVersion, kind) => catalog.findKind(apiVersion, kind),
      caches: this.#caches,
      client: () => this.#registries.client,
      calls: this.calls,
      newUid: options.newUid,
      timeWebhook: options.meter && timeWebhooks(options.meter),
      hasAccounts: options.access !== undefined,
      hasTokens: Boolean(this.access.tokenKey && this.access.serverAuthority),
      warn,
    });
    this.#compactor = new Compactor(etcd, clock);
    this.auth = this.#createAuth(options);
    const { client } = this.#registries;
    bootstrapCluster(client, options.components, options.bindings);
    if (options.access) {
      for (const each of builtInIngressClasses) createIfMissing(client, 'ingressclasses', each);
      createIfMissing(client, 'storageclasses', defaultStorageClass);
      for (const each of systemClasses) createIfMissing(client, 'priorityclasses', each);
      const ingressClasses = this.#caches.of('ingressclasses');
      const network = options.serviceNetwork ?? defaultServiceNetwork;
      this.#controllers.push(
        new NamespaceInitializer(this.#caches, client, options.access.serverAuthority),
        new SystemServices(client, clock, network),
        new ApiServiceRegistrar(catalog, client),
        new TokensController(this.#caches, client, clock, options.access),
        new FlowConfigEnsurer(this.#caches, client, clock),
        { turn: () => restoreNginxClass(ingressClasses, client) },
      );
    }
    this.turn();
  }

  /** The apiserver's informer caches, which can be read without querying etcd. */
  get caches(): Caches {
    return this.#caches;
  }

  /**
   * Runs background work: updates the caches, populates new namespaces, deletes the objects of
   * deleted CRDs and compacts etcd.
   */
  turn(): void {
    this.#caches.poll();
    this.#crdController.turn();
    for (const controller of this.#controllers) controller.turn();
    this.#compactor.turn();
  }

  /** Returns a client that acts as the component or user named `by`. */
  clientOf(by: string, { dryRun = false }: Pick<WriteOptions, 'dryRun'> = {}): Client {
    const token = tokenOf(by);
    const { client } = dryRun ? this.#dryRegistries : this.#registries;
    const relay: Relay = (request, execute) =>
      callAsRemote(() => {
        const user = this.auth.checkComponentRequest(token, request);
        const write = () =>
          this.admission.admitComponentRequest({ user, dryRun }, request, execute);
        return dryRun ? write() : this.#log.record(by, request, write);
      });
    const instrumented = this.#requestMetrics?.instrumentRelay(relay, dryRun) ?? relay;
    return new ComponentClient(client, instrumented);
  }

  /**
   * Returns a resource's registry for an authorized user. Writes through it are subject to the RBAC
   * escalation check and admission.
   */
  admit(user: User, resource: ApiResource, writeOptions: WriteOptions = {}): ResourceRegistry {
    const { dryRun = false, subresource, options = {}, hooks } = writeOptions;
    const registries = dryRun ? this.#dryRegistries : this.#registries;
    const { auth } = this;
    const grantor = { user, auth, client: registries.client };
    const versioned = registries.inVersion(resource);
    const subresourceFields = getSubresourceFields(resource, subresource);
    const requester = { user, dryRun, options, hooks, requested: resource, ...subresourceFields };
    const admitted = admitWrites(versioned, resource, this.admission, requester);
    const registry = preventEscalation(admitted, resource, grantor);
    if (dryRun) return createDryRunRegistry(registry, resource, this.clock);
    return isBuiltIn(resource) || this.catalog.customResources.find(resource)
      ? createLoggedRegistry(registry, resource, user.name, this.#log)
      : registry;
  }

  applyDefaults(resource: ServedResource, object: Unstructured): Unstructured {
    return this.#registries.applyDefaults(resource, object);
  }

  measure(request: WebRequest): FinishRequest | undefined {
    return this.#requestMetrics?.startClientRequest(request, this);
  }

  checkSelection(resource: ApiResource, selection: ObjectSelection): void {
    this.#registries.checkSelection(resource, selection);
  }

  /** Returns and clears the warnings for the last request's client. */
  takeWarnings(): string[] {
    return [...new Set(this.#warnings.splice(0))];
  }

  /** Returns the writes since the last call. */
  takeWrites(): Write[] {
    return this.#log.takeWrites();
  }

  #createAuth(options: ApiServerOptions): Auth {
    const { parts, clock, components, users } = options;
    const { access } = this;
    const authentication = parts['apiserver/authentication'];
    const authorizer = new parts['apiserver/rbac-authorizer'].RbacAuthorizer({
      roles: this.#caches.of('roles'),
      clusterRoles: this.#caches.of('clusterroles'),
      roleBindings: this.#caches.of('rolebindings'),
      clusterRoleBindings: this.#caches.of('clusterrolebindings'),
    });
    const findUser = (token: string) => {
      const component = findComponent(components, token);
      const identity = users[token] ?? (component && getComponentIdentity(component, token));
      return identity && { uid: '', extra: {}, ...identity };
    };
    const { client } = this.#registries;
    return new Auth({ authentication, authorizer, clock, findUser, access, client });
  }
}
