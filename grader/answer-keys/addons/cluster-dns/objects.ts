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

/** `shop/web` as the beginning of an object. */
function named(key: string) {
  const [namespace = '', name = ''] = key.split('/');
  return { namespace, name };
}

/** Ports as `http 80`, `dns 53 UDP`, or only `80` for one without a name. */
export function ports(...texts: string[]): { name?: string; port: number; protocol?: string }[] {
  return texts.map((text) => {
    const [first = '', second, protocol] = text.split(' ');
    if (!second) return { port: Number(first) };
    return { name: first, port: Number(second), ...(protocol && { protocol }) };
  });
}

/** A Service with cluster IPs, `None` for a headless one. */
export function service(key: string, clusterIPs: string, spec: ServiceSpec = {}): Service {
  const all = clusterIPs.split(' ');
  const [clusterIP = ''] = all;
  return {
    metadata: named(key),
    spec: {
      type: 'ClusterIP',
      clusterIP,
      clusterIPs: all,
      ports: servicePorts('http 80'),
      ...spec,
    },
  };
}

export function servicePorts(...texts: string[]): ServicePort[] {
  return ports(...texts).map((port) => ({ ...port, targetPort: 8080 }));
}

export function externalName(key: string, name: string): Service {
  return { metadata: named(key), spec: { type: 'ExternalName', externalName: name } };
}

/**
 * An endpoint as `10.244.1.4`, `10.244.1.4 db-0` with a hostname, and `10.244.1.4 - sick` if it is not ready. It can have more
 * addresses: `10.244.1.4+10.244.1.5`.
 */
function endpoint(text: string): Endpoint {
  const [address = '', hostname = '-', fate] = text.split(' ');
  const conditions = {
    ...(fate === undefined && { ready: true, serving: true, terminating: false }),
    ...(fate === 'sick' && { ready: false, serving: false, terminating: false }),
    ...(fate === 'leaving' && { ready: false, serving: true, terminating: true }),
    // So says the controller if the Service wants it, even of a Pod that is leaving.
    ...(fate === 'published' && { ready: true, serving: false, terminating: true }),
  };
  return {
    addresses: address.split('+'),
    ...(fate !== 'unknown' && { conditions }),
    ...(hostname !== '-' && { hostname }),
  };
}

/** A slice of this Service with these endpoints. */
export function slice(of: string, endpoints: string, ownPorts = ['http 8080']): EndpointSlice {
  const { namespace, name } = named(of);
  return {
    metadata: {
      namespace,
      name: `${name}-${endpoints.split(/[ ,+]/)[0]?.replaceAll(/[.:]/g, '-')}`,
      labels: { 'kubernetes.io/service-name': name },
    },
    addressType: endpoints.includes(':') ? 'IPv6' : 'IPv4',
    endpoints: endpoints.split(', ').filter(Boolean).map(endpoint),
    ports: ports(...ownPorts) as EndpointPort[],
  };
}

export function pod(key: string, podIP?: string): Pod {
  return {
    metadata: named(key),
    ...(podIP && { status: { phase: 'Running', podIP, podIPs: [{ ip: podIP }] } }),
  };
}

/** The same object, while it waits for its end. */
export function beingDeleted<T extends KubernetesObject>(object: T): T {
  return { ...object, metadata: { ...object.metadata, deletionTimestamp: '2025-01-01T00:00:00Z' } };
}

/** A lister of a few objects. */
export class Shelf<T extends KubernetesObject> implements Lister<T> {
  #items: readonly T[] = [];

  /** These are there from now on, and no others. */
  hold(items: readonly T[]): void {
    this.#items = items;
  }

  get(namespace: string, name: string): Stored<T> | undefined {
    const isMeant = ({ metadata }: T) =>
      metadata?.name === name && (metadata.namespace ?? '') === namespace;
    return this.#items.find(isMeant) as Stored<T> | undefined;
  }

  list(namespace?: string): Stored<T>[] {
    const isMeant = ({ metadata }: T) => !namespace || metadata?.namespace === namespace;
    return this.#items.filter(isMeant) as Stored<T>[];
  }
}

/** What there is; each list may be left out. */
export interface World {
  readonly services?: readonly Service[];
  readonly endpointSlices?: readonly EndpointSlice[];
  readonly pods?: readonly Pod[];
  /** Without it, those of the Services and Pods. */
  readonly namespaces?: readonly string[];
}

/** The four listers of a world that can change. */
export class Shelves {
  readonly services = new Shelf<Service>();
  readonly endpointSlices = new Shelf<EndpointSlice>();
  readonly pods = new Shelf<Pod>();
  readonly namespaces = new Shelf<Namespace>();

  constructor(world: World) {
    this.become(world);
  }

  /** From now on, there is this and nothing else. */
  become({ services = [], endpointSlices = [], pods = [], namespaces }: World): void {
    this.services.hold(services);
    this.endpointSlices.hold(endpointSlices);
    this.pods.hold(pods);
    const used = [...services, ...pods].map(({ metadata }) => metadata?.namespace ?? '');
    const names = namespaces ?? [...new Set(used)];
    this.namespaces.hold(names.map((name) => ({ metadata: { name } })));
  }
}
