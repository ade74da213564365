import type {
  Endpoint,
  EndpointPort,
  EndpointSlice,
  KubernetesObject,
  Lister,
  Namespace,
  Pod,
  Service,
  ServicePort,
  ServiceSpec,
  Stored,
} from 'course/kit';

/** Parses a key such as `shop/web` into a namespace and a name. */
function parseKey(key: string) {
  const [namespace = '', name = ''] = key.split('/');
  return { namespace, name };
}

/** Parses ports written as `http 80`, `dns 53 UDP`, or just `80` for an unnamed port. */
export function ports(...texts: string[]): { name?: string; port: number; protocol?: string }[] {
  return texts.map((text) => {
    const [first = '', second, protocol] = text.split(' ');
    if (!second) return { port: Number(first) };
    return { name: first, port: Number(second), ...(protocol && { protocol }) };
  });
}

/** Builds a Service. `clusterIPs` is space-separated, or `None` for a headless Service. */
export function service(key: string, clusterIPs: string, spec: ServiceSpec = {}): Service {
  const addresses = clusterIPs.split(' ');
  const [clusterIP = ''] = addresses;
  return {
    metadata: parseKey(key),
    spec: {
      type: 'ClusterIP',
      clusterIP,
      clusterIPs: addresses,
      ports: servicePorts('http 80'),
      ...spec,
    },
  };
}

export function servicePorts(...texts: string[]): ServicePort[] {
  return ports(...texts).map((port) => ({ ...port, targetPort: 8080 }));
}

export function externalName(key: string, name: string): Service {
  return { metadata: parseKey(key), spec: { type: 'ExternalName', externalName: name } };
}

/**
 * Parses an endpoint written as `address [hostname or -] [state]`, such as `10.244.1.4 db-0` or
 * `10.244.1.4 - sick`. The state selects the conditions below and defaults to ready. Multiple
 * addresses are joined by `+`.
 */
function endpoint(text: string): Endpoint {
  const [address = '', hostname = '-', state] = text.split(' ');
  const conditions = {
    ...(state === undefined && { ready: true, serving: true, terminating: false }),
    ...(state === 'sick' && { ready: false, serving: false, terminating: false }),
    ...(state === 'leaving' && { ready: false, serving: true, terminating: true }),
    // With `publishNotReadyAddresses`, the controller marks even a terminating Pod as ready.
    ...(state === 'published' && { ready: true, serving: false, terminating: true }),
  };
  return {
    addresses: address.split('+'),
    ...(state !== 'unknown' && { conditions }),
    ...(hostname !== '-' && { hostname }),
  };
}

/** Builds an EndpointSlice for a Service from a comma-separated list of endpoints. */
export function slice(
  serviceKey: string,
  endpoints: string,
  slicePorts = ['http 8080'],
): EndpointSlice {
  const { namespace, name } = parseKey(serviceKey);
  return {
    metadata: {
      namespace,
      name: `${name}-${endpoints.split(/[ ,+]/)[0]?.replaceAll(/[.:]/g, '-')}`,
      labels: { 'kubernetes.io/service-name': name },
    },
    addressType: endpoints.includes(':') ? 'IPv6' : 'IPv4',
    endpoints: endpoints.split(', ').filter(Boolean).map(endpoint),
    ports: ports(...slicePorts) as EndpointPort[],
  };
}

export function pod(key: string, podIP?: string): Pod {
  return {
    metadata: parseKey(key),
    ...(podIP && { status: { phase: 'Running', podIP, podIPs: [{ ip: podIP }] } }),
  };
}

/** Returns a copy of the object with a deletion timestamp. */
export function beingDeleted<T extends KubernetesObject>(object: T): T {
  return { ...object, metadata: { ...object.metadata, deletionTimestamp: '2025-01-01T00:00:00Z' } };
}

/** A lister backed by an array. */
export class FakeLister<T extends KubernetesObject> implements Lister<T> {
  #items: readonly T[] = [];

  setItems(items: readonly T[]): void {
    this.#items = items;
  }

  get(namespace: string, name: string): Stored<T> | undefined {
    const matches = ({ metadata }: T) =>
      metadata?.name === name && (metadata.namespace ?? '') === namespace;
    return this.#items.find(matches) as Stored<T> | undefined;
  }

  list(namespace?: string): Stored<T>[] {
    const matches = ({ metadata }: T) => !namespace || metadata?.namespace === namespace;
    return this.#items.filter(matches) as Stored<T>[];
  }
}

/** The objects in a test cluster. */
export interface ClusterState {
  readonly services?: readonly Service[];
  readonly endpointSlices?: readonly EndpointSlice[];
  readonly pods?: readonly Pod[];
  /** Defaults to the namespaces of the Services and Pods. */
  readonly namespaces?: readonly string[];
}

/** The four listers that the DNS server reads from. */
export class FakeListers {
  readonly services = new FakeLister<Service>();
  readonly endpointSlices = new FakeLister<EndpointSlice>();
  readonly pods = new FakeLister<Pod>();
  readonly namespaces = new FakeLister<Namespace>();

  constructor(cluster: ClusterState) {
    this.reset(cluster);
  }

  /** Replaces the contents of all four listers. */
  reset({ services = [], endpointSlices = [], pods = [], namespaces }: ClusterState): void {
    this.services.setItems(services);
    this.endpointSlices.setItems(endpointSlices);
    this.pods.setItems(pods);
    const usedNamespaces = [...services, ...pods].map(({ metadata }) => metadata?.namespace ?? '');
    const names = namespaces ?? [...new Set(usedNamespaces)];
    this.namespaces.setItems(names.map((name) => ({ metadata: { name } })));
  }
}
