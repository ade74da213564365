import type {
  AdmissionPlugin,
  ApiResource,
  Client,
  ResourceName,
  ResourceStrategy,
  Stored,
  Unstructured,
  User,
} from 'course/kit';
import type { ClientRequest } from '#kubernetes-logic';
import type { ClusterParts } from '../../parts.ts';
import type { ExternalCalls } from './external-calls.ts';
import { type DetailedRequest, getSubresourceFields, isNamespace } from './request.ts';
import { getSubresourceView } from './subresource-view.ts';

/** The user behind a write, and the details of their request. */
export interface Requester
  extends Pick<DetailedRequest, 'requested' | 'subresource' | 'kind' | 'options'> {
  readonly user: User;
  readonly dryRun: boolean;
  /** Set only on create: the name that the client sent, or '' if it sent none. */
  readonly newName?: string;
  readonly hooks?: UpdateHooks | undefined;
}

/** The steps of a client's update that run inside the registry, as part of the strategy's hooks. */
export interface UpdateHooks {
  beforeDefaults?(object: Unstructured): Unstructured;
  afterAdmission(object: Unstructured, old: Stored<Unstructured>): Unstructured;
}

export interface AdmissionOptions {
  readonly chain: ClusterParts['apiserver/admission'];
  /** Returns the plugins that may apply to a request, in the order they run. */
  readonly plugins: (request: DetailedRequest) => readonly AdmissionPlugin[];
  readonly calls: Pick<ExternalCalls, 'preserveIdentity'>;
  /** Returns a client that bypasses authentication and authorization. */
  readonly client: () => Client;
  /** Resolves a resource name, as a Client uses it, to its API resource. */
  readonly resolveResource: (name: ResourceName) => ApiResource;
}

/**
 * Runs the admission plugins on writes from users and components. Creates and updates are admitted
 * inside the registry: `wrapStrategy` hooks the plugins into a resource's defaulting and
 * validation, and `runAs` tells those hooks who is writing. Deletions and bindings are checked
 * directly. The apiserver's own writes have no requester, so they skip admission.
 */
export class Admission {
  readonly #options: AdmissionOptions;
  #requester: Requester | undefined;

  constructor(options: AdmissionOptions) {
    this.#options = options;
  }

  /** Runs `write`, attributing everything it writes to `requester`. */
  runAs<T>(requester: Requester, write: () => T): T {
    const previous = this.#requester;
    this.#requester = requester;
    try {
      return write();
    } finally {
      this.#requester = previous;
    }
  }

  /** Runs admission for a request from a cluster component, then executes it. */
  admitComponentRequest<T>(sender: Requester, request: ClientRequest, execute: () => T): T {
    const { verb, resource: type, namespace = '', name = '', body } = request;
    if (verb === 'get' || verb === 'list' || verb === 'watch') return execute();
    const resource = this.#options.resolveResource(type);
    const subresource = verb === 'bind' ? 'binding' : request.subresource;
    const requester = { ...sender, ...getSubresourceFields(resource, subresource) };
    if (verb === 'bind') {
      const object = buildBinding(request);
      const bindRequest = {
        ...requester,
        operation: 'CREATE',
        resource,
        namespace,
        name,
        object,
      } as const;
      this.validate({ ...bindRequest, object: this.mutate(bindRequest) });
    } else if (verb === 'delete') {
      const old = this.#options.client().get(type, namespace, name) as Stored<Unstructured>;
      this.validateDelete({ ...requester, options: body ?? {} }, resource, old);
    } else {
      const createFields = verb === 'create' && { newName: name };
      return this.runAs({ ...requester, requested: resource, ...createFields }, execute);
    }
    return execute();
  }

  /** Returns a copy of the strategy that runs the admission plugins after its own rules. */
  wrapStrategy(strategy: ResourceStrategy): ResourceStrategy {
    return {
      ...strategy,
      default: (input) => {
        const isNew = this.#requester?.newName !== undefined;
        const object = isNew
          ? this.#options.calls.preserveIdentity(input)
          : (this.#requester?.hooks?.beforeDefaults?.(input) ?? input);
        return strategy.default?.(object) ?? object;
      },
      admit: (object, old) => {
        const admitted = this.#mutateBeforeStore(strategy, object, old);
        return (old && this.#requester?.hooks?.afterAdmission(admitted, old)) ?? admitted;
      },
      validate: (object, old) => {
        const view = getSubresourceView(strategy.resource, this.#requester?.subresource);
        const errors = view.validate?.(object, old) ?? strategy.validate?.(object, old) ?? [];
        if (errors.length === 0 && this.#requester)
          this.validate(buildWriteRequest(this.#requester, strategy.resource, object, old));
        return errors;
      },
    };
  }

  /** Throws ApiError if a plugin rejects the deletion. */
  validateDelete(
    requester: Requester,
    resource: ApiResource,
    oldObject: Stored<Unstructured>,
  ): void {
    const objectKey = getObjectKey(resource, oldObject);
    this.validate({ ...requester, ...objectKey, operation: 'DELETE', resource, oldObject });
  }

  /**
   * Runs the mutating plugins and returns the resulting object. `leadingPlugins` run first. Throws
   * ApiError if a plugin rejects the request.
   */
  mutate(request: ObjectRequest, leadingPlugins: readonly AdmissionPlugin[] = []): Unstructured {
    const plugins = [...leadingPlugins, ...this.#options.plugins(request)];
    return plugins.length > 0 ? this.#options.chain.changeObject(plugins, request) : request.object;
  }

  /** Runs the validating plugins. Throws ApiError if one rejects the request. */
  validate(request: DetailedRequest): void {
    const plugins = this.#options.plugins(request);
    if (plugins.length > 0) this.#options.chain.checkObject(plugins, request);
  }

  #mutateBeforeStore(strategy: ResourceStrategy, object: Unstructured, old?: Stored<Unstructured>) {
    const requester = this.#requester;
    const admitByStrategy = (input: Unstructured) => strategy.admit?.(input, old) ?? input;
    if (!requester) return admitByStrategy(object);
    const { resource } = strategy;
    const { requested = resource, subresource, newName } = requester;
    const applyDefaults = (input: Unstructured) => strategy.default?.(input) ?? input;
    const request = buildWriteRequest(requester, resource, object, old);
    if (subresource) {
      const changed = this.mutate(request);
      if (changed === request.object) return admitByStrategy(object);
      return admitByStrategy(
        applyDefaults(getSubresourceView(requested, subresource).merge(object, changed)),
      );
    }
    // The strategy's own `admit` runs as the first plugin, so later plugins can override what it
    // sets.
    const strategyPlugin: AdmissionPlugin = {
      name: resource.kind,
      handles: () => true,
      change: ({ object: current = object }) => admitByStrategy(current),
      reinvocationPolicy: 'IfNeeded',
    };
    // The real apiserver only generates a name after the mutating plugins have run.
    return applyDefaults(
      this.mutate({ ...request, name: newName ?? request.name }, [strategyPlugin]),
    );
  }
}

type ObjectRequest = DetailedRequest & { readonly object: Unstructured };

function buildWriteRequest(
  { newName: _, hooks: __, ...requester }: Requester,
  resource: ApiResource,
  object: Unstructured,
  old: Stored<Unstructured> | undefined,
): ObjectRequest {
  const { project } = getSubresourceView(requester.requested ?? resource, requester.subresource);
  return {
    ...requester,
    ...getObjectKey(resource, object),
    operation: old ? 'UPDATE' : 'CREATE',
    resource,
    object: project(object),
    ...(old && { oldObject: project(old) as Stored<Unstructured> }),
  };
}

function getObjectKey(resource: ApiResource, { metadata }: Unstructured) {
  const { namespace = '', name = '' } = metadata ?? {};
  return { namespace: isNamespace(resource) ? name : namespace, name };
}

function buildBinding({ namespace, name, body: node }: ClientRequest): Unstructured {
  const target = { kind: 'Node', name: node };
  return {
    kind: 'Binding',
    apiVersion: 'v1',
    metadata: { name, namespace },
    target,
  } as Unstructured;
}
