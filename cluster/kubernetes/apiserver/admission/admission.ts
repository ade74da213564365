import type {
  AdmissionPlugin,
  ApiResource,
  Client,
  ObjectMeta,
  ResourceName,
  ResourceStrategy,
  Stored,
  Unstructured,
  User,
} from 'course/kit';
import type { ClientRequest } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import type { OutsideCalls } from './outside-calls.ts';
import { type DetailedRequest, describeSubresource, isNamespace } from './request.ts';
import { findSide } from './sides.ts';

/** For whom something is written, and how they have asked for it. */
export interface Speaker
  extends Pick<DetailedRequest, 'requested' | 'subresource' | 'kind' | 'options'> {
  readonly user: User;
  readonly dryRun: boolean;
  /** Present for a new object: the name that the client has given it, or ''. */
  readonly newName?: string;
  /** Labels and annotations that come with a status, and are written after it. */
  readonly notes?: Pick<ObjectMeta, 'labels' | 'annotations'>;
}

/** What Admission works with. */
export interface AdmissionOptions {
  readonly chain: ClusterParts['apiserver/admission'];
  /** Those that can have a say in a request, in the order in which they are asked. */
  readonly plugins: (request: DetailedRequest) => readonly AdmissionPlugin[];
  readonly calls: Pick<OutsideCalls, 'keepIdentity'>;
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

  /** All that `write` writes is for this speaker. */
  speakFor<T>(speaker: Speaker, write: () => T): T {
    const before = this.#speaker;
    this.#speaker = speaker;
    try {
      return write();
    } finally {
      this.#speaker = before;
    }
  }

  /** Lets a component's request through. */
  relay<T>(sender: Speaker, request: ClientRequest, carryOut: () => T): T {
    const { verb, resource: type, namespace = '', name = '', body } = request;
    if (verb === 'get' || verb === 'list' || verb === 'watch') return carryOut();
    const resource = this.#given.typeOf(type);
    const subresource = verb === 'bind' ? 'binding' : request.subresource;
    const speaker = { ...sender, ...describeSubresource(resource, subresource) };
    if (verb === 'bind') {
      const object = describeBinding(request);
      const asked = { ...speaker, operation: 'CREATE', resource, namespace, name, object } as const;
      this.check({ ...asked, object: this.change(asked) });
    } else if (verb === 'delete') {
      const old = this.#given.client().get(type, namespace, name) as Stored<Unstructured>;
      this.checkDeletion({ ...speaker, options: body ?? {} }, resource, old);
    } else {
      const creating = verb === 'create' && { newName: name };
      return this.speakFor({ ...speaker, requested: resource, ...creating }, carryOut);
    }
    return carryOut();
  }

  /** The same strategy, with the plugins after its own rules. */
  respectedBy(strategy: ResourceStrategy): ResourceStrategy {
    return {
      ...strategy,
      default: (given) => {
        const isNew = this.#speaker?.newName !== undefined;
        const object = isNew ? this.#given.calls.keepIdentity(given) : given;
        return strategy.default?.(object) ?? object;
      },
      admit: (object, old) => this.#changeStored(strategy, object, old),
      validate: (object, old) => {
        const errors = strategy.validate?.(object, old) ?? [];
        if (errors.length === 0 && this.#speaker)
          this.check(describeWrite(this.#speaker, strategy.resource, object, old));
        return errors;
      },
    };
  }

  /** Throws ApiError if a plugin does not want this object to be deleted. */
  checkDeletion(speaker: Speaker, resource: ApiResource, oldObject: Stored<Unstructured>): void {
    const place = findPlace(resource, oldObject);
    this.check({ ...speaker, ...place, operation: 'DELETE', resource, oldObject });
  }

  /** The object of a request as the plugins want it. `first` are asked before them. Throws ApiError. */
  change(request: ObjectRequest, first: readonly AdmissionPlugin[] = []): Unstructured {
    const plugins = [...first, ...this.#given.plugins(request)];
    return plugins.length > 0 ? this.#given.chain.changeObject(plugins, request) : request.object;
  }

  /** Throws ApiError if a plugin refuses the request. */
  check(request: DetailedRequest): void {
    const plugins = this.#given.plugins(request);
    if (plugins.length > 0) this.#given.chain.checkObject(plugins, request);
  }

  #changeStored(strategy: ResourceStrategy, object: Unstructured, old?: Stored<Unstructured>) {
    const speaker = this.#speaker;
    const fill = (each: Unstructured) => strategy.admit?.(each, old) ?? each;
    if (!speaker) return fill(object);
    const { resource } = strategy;
    const { requested = resource, subresource, newName } = speaker;
    const complete = (each: Unstructured) => strategy.default?.(each) ?? each;
    const request = describeWrite(speaker, resource, object, old);
    if (subresource) {
      const changed = this.change(request);
      if (changed === request.object) return fill(object);
      return fill(complete(findSide(requested, subresource).take(object, changed)));
    }
    // The rules of the resource itself are the first plugin: others can change what they have filled in.
    const own: AdmissionPlugin = {
      name: resource.kind,
      handles: () => true,
      change: ({ object: now = object }) => fill(now),
      reinvocationPolicy: 'IfNeeded',
    };
    // The real apiserver generates a name only after these plugins.
    return complete(this.change({ ...request, name: newName ?? request.name }, [own]));
  }
}

type ObjectRequest = DetailedRequest & { readonly object: Unstructured };

function describeWrite(
  { newName: _, notes, ...speaker }: Speaker,
  resource: ApiResource,
  object: Unstructured,
  old: Stored<Unstructured> | undefined,
): ObjectRequest {
  const { show } = findSide(speaker.requested ?? resource, speaker.subresource);
  return {
    ...speaker,
    ...findPlace(resource, object),
    operation: old ? 'UPDATE' : 'CREATE',
    resource,
    object: show(notes ? { ...object, metadata: { ...object.metadata, ...notes } } : object),
    ...(old && { oldObject: show(old) as Stored<Unstructured> }),
  };
}

function findPlace(resource: ApiResource, { metadata }: Unstructured) {
  const { namespace = '', name = '' } = metadata ?? {};
  return { namespace: isNamespace(resource) ? name : namespace, name };
}

function describeBinding({ namespace, name, body: node }: ClientRequest): Unstructured {
  const target = { kind: 'Node', name: node };
  return {
    kind: 'Binding',
    apiVersion: 'v1',
    metadata: { name, namespace },
    target,
  } as Unstructured;
}
