import type {
  AdmissionPlugin,
  AdmissionRequest,
  ApiResource,
  Client,
  ResourceName,
  ResourceStrategy,
  Stored,
  Unstructured,
  User,
} from 'course/kit';
import type { ClientRequest } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';

/** For whom something is written. */
export interface Speaker {
  readonly user: User;
  readonly dryRun: boolean;
}

/** How somebody wants to speak with a container. `resource` has the kind of the options, such as `PodAttachOptions`. */
export type Connection = Required<
  Pick<AdmissionRequest, 'resource' | 'namespace' | 'name' | 'subresource' | 'object'>
>;

/** What Admission works with. */
export interface AdmissionOptions {
  readonly chain: ClusterParts['apiserver/admission'];
  /** In the order in which they are asked. */
  readonly plugins: () => readonly AdmissionPlugin[];
  /** The registries, without guards. */
  readonly client: () => Client;
  /** The resource that a Client means by this name. */
  readonly typeOf: (name: ResourceName) => ApiResource;
}

/** Has the plugins change and check what people and components write. What the apiserver writes by itself passes. */
export class Admission {
  readonly #given: AdmissionOptions;
  #speaker: Speaker | undefined;

  constructor(given: AdmissionOptions) {
    this.#given = given;
  }

  /** All that `write` writes is for this speaker. Undefined: for the apiserver itself. */
  speakFor<T>(speaker: Speaker | undefined, write: () => T): T {
    const before = this.#speaker;
    this.#speaker = speaker;
    try {
      return write();
    } finally {
      this.#speaker = before;
    }
  }

  /** Lets a component's request through. */
  relay<T>(speaker: Speaker, request: ClientRequest, carryOut: () => T): T {
    const { verb, subresource, resource, namespace = '', name = '' } = request;
    const isOfStatus = verb === 'updateStatus' || subresource !== undefined;
    if (verb === 'delete') {
      const stored = this.#given.client().get(resource, namespace, name);
      const old = stored as unknown as Stored<Unstructured>;
      this.speakFor(speaker, () => this.checkDeletion(this.#given.typeOf(resource), old));
    }
    const isWrite = verb === 'create' || verb === 'update' || verb === 'patch';
    return isWrite && !isOfStatus ? this.speakFor(speaker, carryOut) : carryOut();
  }

  /** The same strategy, with the plugins after its own rules. */
  respectedBy(strategy: ResourceStrategy): ResourceStrategy {
    const { resource } = strategy;
    return {
      ...strategy,
      admit: (object, old) => this.#change(strategy, object, old),
      validate: (object, old) => {
        const errors = strategy.validate?.(object, old) ?? [];
        if (errors.length === 0) this.#check({ resource, object, ...(old && { oldObject: old }) });
        return errors;
      },
    };
  }

  /** Throws ApiError if a plugin does not want this object to be deleted. */
  checkDeletion(resource: ApiResource, oldObject: Stored<Unstructured>): void {
    this.#check({ resource, operation: 'DELETE', oldObject });
  }

  /** Throws ApiError if a plugin does not want this user to speak with a container. */
  checkConnection(user: User, connection: Connection): void {
    const { chain, plugins } = this.#given;
    const request = { ...connection, operation: 'CONNECT', user, dryRun: false } as const;
    chain.checkObject(plugins(), request);
  }

  #change(strategy: ResourceStrategy, object: Unstructured, old?: Stored<Unstructured>) {
    const { resource } = strategy;
    const fill = (each: Unstructured) => strategy.admit?.(each, old) ?? each;
    const request = this.#describe({ resource, object, ...(old && { oldObject: old }) });
    if (!request) return fill(object);
    // The rules of the resource itself are the first plugin: others can change what they have filled in.
    const own: AdmissionPlugin = {
      name: resource.kind,
      handles: () => true,
      change: ({ object: now = object }) => fill(now),
      reinvocationPolicy: 'IfNeeded',
    };
    const { chain, plugins } = this.#given;
    const changed = chain.changeObject([own, ...plugins()], { ...request, object });
    return strategy.default?.(changed) ?? changed;
  }

  #check(about: Pick<AdmissionRequest, 'resource'> & Partial<AdmissionRequest>): void {
    const request = this.#describe(about);
    if (request) this.#given.chain.checkObject(this.#given.plugins(), request);
  }

  /** Undefined if nobody has to be asked. */
  #describe(
    about: Pick<AdmissionRequest, 'resource'> & Partial<AdmissionRequest>,
  ): AdmissionRequest | undefined {
    if (!this.#speaker) return undefined;
    const { metadata } = about.object ?? about.oldObject ?? {};
    return {
      operation: about.oldObject ? 'UPDATE' : 'CREATE',
      namespace: metadata?.namespace ?? '',
      name: metadata?.name ?? '',
      ...this.#speaker,
      ...about,
    };
  }
}
