import type {
  Endpoint,
  EndpointPort,
  EndpointSlice,
  Node,
  Pod,
  PodSpec,
  Service,
  ServiceSpec,
  Stored,
  StringMap,
} from 'course/kit';
import type { Changes, Target } from '#exercise/proxy/endpointslice-controller';

/** Returns the metadata of an object that the apiserver has stored. */
function storedMetadata(name: string) {
  return { name, namespace: 'default', uid: `u-${name}`, resourceVersion: '1' };
}

const creationTimestamp = '2025-01-01T00:00:00Z';

/** The labels on every slice of the Service `web`. */
export const webLabels = {
  'kubernetes.io/service-name': 'web',
  'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
};

/** The ports of a slice whose Pods serve on 8080. */
export const on8080: EndpointPort[] = [{ name: '', port: 8080, protocol: 'TCP' }];
export const on9090: EndpointPort[] = [{ name: '', port: 9090, protocol: 'TCP' }];

/** Creates the Service `web`, whose port 80 targets the Pods' `http` port. */
export function web(spec: ServiceSpec = {}, metadata: object = {}): Stored<Service> {
  return {
    metadata: { ...storedMetadata('web'), creationTimestamp, ...metadata },
    spec: {
      selector: { app: 'web' },
      clusterIP: '10.0.0.1',
      ipFamilies: ['IPv4'],
      ports: [{ port: 80, targetPort: 'http' }],
      ...spec,
    },
  };
}

/** By default, a Pod is ready, runs on node `n1` and serves on 8080. */
export interface PodOptions {
  readonly ips?: readonly string[];
  readonly ready?: string | undefined;
  readonly phase?: string;
  readonly terminating?: boolean;
  readonly labels?: StringMap;
  readonly port?: number;
  readonly namespace?: string;
  readonly spec?: Partial<PodSpec>;
}

export function pod(name: string, options: PodOptions = {}): Stored<Pod> {
  const { ips = ['10.1.0.1'], phase = 'Running', terminating, labels = { app: 'web' } } = options;
  const { port = 8080, namespace = 'default', spec } = options;
  const status = 'ready' in options ? options.ready : 'True';
  return {
    metadata: {
      ...storedMetadata(name),
      creationTimestamp,
      namespace,
      labels,
      ...(terminating && { deletionTimestamp: creationTimestamp }),
    },
    spec: {
      nodeName: 'n1',
      containers: [{ name: 'c', ports: [{ name: 'http', containerPort: port }] }],
      ...spec,
    },
    status: {
      phase,
      podIPs: ips.map((ip) => ({ ip })),
      ...(status && { conditions: [{ type: 'Ready', status }] }),
    },
  };
}

export function node(name: string, labels: StringMap = {}): Node {
  return { metadata: { name, labels } };
}

/** Returns the endpoint for the Pod with this name. */
export function endpoint(name: string, ready = true): Endpoint {
  return {
    addresses: ['10.1.0.1'],
    conditions: { ready, serving: ready, terminating: false },
    targetRef: { kind: 'Pod', namespace: 'default', name, uid: `u-${name}` },
    nodeName: 'n1',
  };
}

/** Returns an endpoint with few fields, so that a call fits in a failure message. */
export function minimalEndpoint(name: string, ready = true): Endpoint {
  return { addresses: ['ip'], conditions: { ready }, targetRef: { name } };
}

/**
 * Creates one endpoint per letter of a string such as `abc`. An uppercase letter is a Pod that
 * isn't ready.
 */
export function endpoints(letters: string, create = minimalEndpoint): Endpoint[] {
  return [...letters].map((letter) =>
    create(letter.toLowerCase(), letter === letter.toLowerCase()),
  );
}

export interface SliceOptions {
  readonly ports?: EndpointPort[];
  readonly labels?: StringMap;
  readonly owner?: string;
  readonly family?: string;
  readonly terminating?: boolean;
}

/** Creates a stored slice of `web`. Its endpoints may be given as letters. */
export function slice(
  name: string,
  listed: readonly Endpoint[] | string,
  options: SliceOptions = {},
): Stored<EndpointSlice> {
  const {
    ports = on8080,
    labels = webLabels,
    owner = 'u-web',
    family = 'IPv4',
    terminating,
  } = options;
  return {
    metadata: {
      ...storedMetadata(name),
      creationTimestamp,
      labels,
      ...(terminating && { deletionTimestamp: creationTimestamp, finalizers: ['x'] }),
      ownerReferences: [{ apiVersion: 'v1', kind: 'Service', name: 'web', uid: owner }],
    },
    addressType: family,
    ports,
    endpoints: typeof listed === 'string' ? endpoints(listed, endpoint) : [...listed],
  };
}

/** Creates a stored slice on port 8080 with as few fields as possible. */
export function minimalSlice(
  name: string,
  listed: readonly Endpoint[] | string,
  labels: StringMap = { of: 'web' },
): Stored<EndpointSlice> {
  const isLetters = typeof listed === 'string';
  const minimal = {
    metadata: { name, resourceVersion: '1', labels },
    ports: on8080,
    endpoints: isLetters ? endpoints(listed) : [...listed],
  };
  return minimal as object as Stored<EndpointSlice>;
}

/** Reverses the key order of an object recursively, as another client might serialize it. */
export function reverseFields<T>(value: T): T {
  if (Array.isArray(value)) return value.map(reverseFields) as T;
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([key, child]) => [key, reverseFields(child)]);
  return Object.fromEntries(fields.reverse());
}

/** The template for a new slice on port 8080. */
export const empty = {
  metadata: { generateName: 'web-', labels: { of: 'web' } },
  ports: on8080,
  endpoints: [],
} as object as EndpointSlice;

/** Creates one target per letter, all on the given ports. */
export function targets(letters: string, ports = on8080): Target[] {
  return endpoints(letters, endpoint).map((each) => ({ ports, endpoint: each }));
}

/**
 * Formats a slice's Pods as letters (`abc`, or `.` for none), sorted because their order doesn't
 * matter.
 */
export function formatLetters({ endpoints = [] }: EndpointSlice): string {
  const letters = endpoints.map(({ targetRef, conditions }) => {
    const name = targetRef?.name ?? '?';
    return conditions?.ready ? name : name.toUpperCase();
  });
  const compare = (a: string, b: string) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1);
  return letters.sort(compare).join('') || '.';
}

/** Formats a slice's ports: `8080`, or `-` for none. */
export function formatPorts({ ports = [] }: Pick<EndpointSlice, 'ports'>): string {
  return ports.map(({ port }) => port).join() || '-';
}

/** Formats endpoints as `a, b (not ready)`, or as a count if there are more than 50. */
export function formatEndpoints(pods: readonly Endpoint[]): string {
  if (pods.length > 50) return `${pods.length} Pods`;
  const names = pods.map(({ targetRef, conditions }) => {
    const name = targetRef?.name ?? 'an address without a Pod';
    return conditions?.ready === false ? `${name} (not ready)` : name;
  });
  return names.join(', ') || 'no Pods';
}

/** Formats the Pods of these slices, sorted by name because their order doesn't matter. */
export function formatSlicePods(...slices: readonly EndpointSlice[]): string {
  const nameOf = ({ targetRef }: Endpoint) => targetRef?.name ?? '';
  const pods = slices.flatMap(({ endpoints = [] }) => endpoints);
  return formatEndpoints(pods.sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1)));
}

/** Formats a write as `update s with a, b`. The port is shown only if it isn't 8080. */
export function formatWrite(verb: string, slice: EndpointSlice, name?: string): string {
  if (verb === 'delete') return `delete ${name}`;
  const ports = formatPorts(slice);
  const portSuffix = { 8080: '', '-': ' and no ports' }[ports] ?? ` on port ${ports}`;
  return `${verb} ${name ?? (verb === 'create' ? 'a slice' : 'a slice that has no name')} with ${formatSlicePods(slice)}${portSuffix}`;
}

/** Formats the changes as a sorted list of writes. */
export function formatChanges(
  { create, update, delete: deleted }: Changes,
  name = (each: EndpointSlice) => each.metadata?.name,
): string[] {
  const lines = [
    ...create.map((each) => formatWrite('create', each)),
    ...update.map((each) => formatWrite('update', each, name(each))),
    ...deleted.map((each) => formatWrite('delete', each, name(each))),
  ];
  return lines.sort();
}
