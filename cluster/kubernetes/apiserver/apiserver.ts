import {
  type ApiResource,
  apiResources,
  type Client,
  type Clock,
  type ClusterRoleBinding,
  type ObjectSelection,
  type ResourceRegistry,
  type User,
} from 'course/kit';
import type { MergePatches } from '#apimachinery';
import {
  callAsRemote,
  type Relay,
  RelayClient,
  readRevision,
  type Write,
  WriteLog,
} from '#small-cluster';
import type { Component, ComponentFacts } from '../component.ts';
import { builtInIngressClasses } from '../components/ingress-router/ingress-classes.ts';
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
import { enforceStorageQuota, quotaExceededError } from './storage-quota.ts';
import { SystemServices } from './system-services.ts';
import { TokensController } from './tokens-controller.ts';
import { findComponent, getComponentIdentity, tokenOf, type UsersByToken } from './users.ts';

/** The exercises of which the apiserver is made. The informers are for what its own guards have to know. */
export const apiserverParts = [
  ...registryParts,
  'apiserver/authentication',
  'apiserver/request-info',
  'apiserver/rbac-authorizer',
  'apiserver/admission',
  'apiserver/flow-control',
  'controllers/informer-workqueue',
] as const;

/** As `--event-ttl` of the real one. */
const eventSeconds = 3600;

/** What the apiserver is given. */
export interface ApiServerSurroundings
  extends Omit<
      RegistriesOptions,
      'eventStore' | 'catalog' | 'admission' | 'compiler' | 'warn' | 'calls'
    >,
    Loaders {
  readonly etcd: LeasingStore;
  readonly parts: Pick<ClusterParts, (typeof apiserverParts)[number]>;
  /** Those who may come in, and what they may do. */
  readonly components: readonly ComponentFacts[];
  readonly people: UsersByToken;
  /** Roles that people have from the beginning. */
  readonly bindings: readonly ClusterRoleBinding[];
  /** How others come in over the network; absent: not at all. */
  readonly access?: Access;
  /** What the caches of all programs hold. */
  readonly known?: ObjectPool;
  /** Whether etcd has room for more; absent: always. */
  readonly hasRoom?: () => boolean;
  readonly meter?: Meter;
}

/** The door to etcd: guards, a registry for each resource, and a log of what was written. */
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
  readonly #hasRoom: () => boolean;
  readonly guards: Auth;
  /** What has to be asked outside before a request can go on. */
  readonly calls: ExternalCalls;
  readonly admission: Admission;
  readonly #requestMetrics: RequestMetrics | undefined;
  #warnings: string[] = [];
  /** What its own guards have to know. */
  readonly #caches: Caches;
  readonly #compactor: Compactor;
  readonly #definitions: CrdController;
  /** Only programs from outside use what is in it. */
  readonly #contents: NamespaceInitializer | undefined;
  readonly #services: ApiServiceRegistrar | undefined;
  readonly #tokens: TokensController | undefined;
  readonly #systemServices: SystemServices | undefined;
  readonly #flowObjects: FlowConfigEnsurer | undefined;

  constructor(given: ApiServerSurroundings) {
    const { etcd, parts, clock } = given;
    this.clock = clock;
    this.access = given.access ?? noAccess;
    this.merges = parts['apiserver/patch'];
    this.newUid = given.newUid;
    this.loadYaml = given.loadYaml;
    this.#hasRoom = given.hasRoom ?? (() => true);
    this.#requestMetrics = given.meter && new RequestMetrics(given.meter);
    this.requests = parts['apiserver/request-info'];
    const eventStore = createExpiringStore(etcd, eventSeconds, clock);
    const catalog = new Catalog(() => customResources);
    this.catalog = catalog;
    this.calls = new ExternalCalls(clock);
    const compiler = new ExpressionCompiler(given.loadExpressions);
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
    const shared = { ...given, catalog, admission, compiler, warn, calls: this.calls };
    this.#registries = new Registries({ ...shared, eventStore });
    const registry = this.#registries.of(crdResource);
    const customResources = new CrdCache(registry);
    migrateCustomResourceKeys(etcd, customResources.definitions());
    this.#definitions = new CrdController({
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
      given.known,
    );
    const plugins = createPluginLister({
      compiler,
      catalog,
      auth: () => this.guards,
      findKind: (apiVersion, kind) => catalog.findKind(apiVersion, kind),
      caches: this.#caches,
      client: () => this.#registries.client,
      calls: this.calls,
      newUid: given.newUid,
      timeWebhook: given.meter && timeWebhooks(given.meter),
      hasAccounts: given.access !== undefined,
      hasTokens: Boolean(this.access.tokenKey && this.access.serverAuthority),
      warn,
    });
    this.#compactor = new Compactor(etcd, clock);
    this.guards = this.#placeGuards(given);
    const { client } = this.#registries;
    bootstrapCluster(client, given.components, given.bindings);
    if (given.access) {
      for (const each of builtInIngressClasses) createIfMissing(client, 'ingressclasses', each);
      createIfMissing(client, 'storageclasses', defaultStorageClass);
      for (const each of systemClasses) createIfMissing(client, 'priorityclasses', each);
      const network = given.serviceNetwork ?? defaultServiceNetwork;
      this.#systemServices = new SystemServices(client, clock, network);
      this.#contents = new NamespaceInitializer(this.#caches, client, given.access.serverAuthority);
      this.#services = new ApiServiceRegistrar(catalog, client);
      this.#tokens = new TokensController(this.#caches, client, clock, given.access);
      this.#flowObjects = new FlowConfigEnsurer(this.#caches, client, clock);
    }
    this.turn();
  }

  /** What it knows without asking etcd. */
  get caches(): Caches {
    return this.#caches;
  }

  /** The guards hear of new roles, new namespaces are filled, deleted definitions are emptied, and etcd forgets what is old. */
  turn(): void {
    this.#caches.poll();
    this.#definitions.turn();
    this.#contents?.turn();
    this.#systemServices?.turn();
    this.#services?.turn();
    this.#tokens?.turn();
    this.#flowObjects?.turn();
    this.#compactor.turn();
  }

  /** The apiserver as somebody sees it whose name is `by`. */
  clientOf(by: string, { dryRun = false }: Pick<WriteOptions, 'dryRun'> = {}): Client {
    const token = tokenOf(by);
    const { client } = dryRun ? this.#dryRegistries : this.#registries;
    const relay: Relay = (request, carryOut) =>
      callAsRemote(() => {
        const user = this.guards.checkComponentRequest(token, request);
        const { verb, resource, name } = request;
        if (verb === 'create' && !this.#hasRoom())
          throw quotaExceededError(apiResources[resource], name);
        const write = () =>
          this.admission.admitComponentRequest({ user, dryRun }, request, carryOut);
        return dryRun ? write() : this.#log.record(by, request, write);
      });
    return new RelayClient(client, this.#requestMetrics?.instrumentRelay(relay, dryRun) ?? relay);
  }

  admit(user: User, resource: ApiResource, how: WriteOptions = {}): ResourceRegistry {
    const { dryRun = false, subresource, options = {} } = how;
    const registries = dryRun ? this.#dryRegistries : this.#registries;
    const { guards } = this;
    const grantor = { user, auth: guards, client: registries.client };
    const roomy = enforceStorageQuota(registries.inVersion(resource), resource, this.#hasRoom);
    const about = getSubresourceFields(resource, subresource);
    const speaker = { user, dryRun, options, requested: resource, ...about };
    const admitted = admitWrites(roomy, resource, this.admission, speaker);
    const registry = preventEscalation(admitted, resource, grantor);
    if (dryRun) return createDryRunRegistry(registry);
    return isBuiltIn(resource) || this.catalog.customResources.find(resource)
      ? createLoggedRegistry(registry, resource, user.name, this.#log)
      : registry;
  }

  measure(request: WebRequest): FinishRequest | undefined {
    return this.#requestMetrics?.startClientRequest(request, this);
  }

  checkSelection(resource: ApiResource, selection: ObjectSelection): void {
    this.#registries.checkSelection(resource, selection);
  }

  /** What whoever sent the last request should know. */
  takeWarnings(): string[] {
    return [...new Set(this.#warnings.splice(0))];
  }

  /** What was written since the last call. */
  takeWrites(): Write[] {
    return this.#log.takeWrites();
  }

  #placeGuards(given: ApiServerSurroundings): Auth {
    const { parts, clock, components, people } = given;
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
      const known = people[token] ?? (component && getComponentIdentity(component, token));
      return known && { uid: '', extra: {}, ...known };
    };
    const { client } = this.#registries;
    return new Auth({ authentication, authorizer, clock, findUser, access, client });
  }
}
