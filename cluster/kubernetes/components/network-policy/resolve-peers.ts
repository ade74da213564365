import type { EndpointSlice, Lister, Namespace, Pod, Service } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import type { Destination, Peer } from './query.ts';

type Connection = Parameters<ClusterParts['proxy/network-policy']['decide']>[1];
/** One end of a connection, in the form that the exercise expects. */
export type ConnectionEnd = Connection['from'];
/** The receiving end of a connection, with its port and protocol. */
export type ConnectionTarget = Omit<Connection, 'from'>;

/** The caches used to resolve addresses to Pods and Services. */
export interface PeerListers {
  readonly namespaces: Lister<Namespace>;
  readonly pods: Lister<Pod>;
  readonly services: Lister<Service>;
  readonly endpointSlices: Lister<EndpointSlice>;
}

/**
 * The DNS server isn't a Pod in this cluster, so policies are evaluated against the Pod it would be
 * in a real one.
 */
const coreDnsPod: Pod = {
  metadata: { namespace: 'kube-system', name: 'coredns', labels: { 'k8s-app': 'kube-dns' } },
  spec: {
    containers: [
      {
        name: 'coredns',
        ports: [
          { name: 'dns', containerPort: 53, protocol: 'UDP' },
          { name: 'dns-tcp', containerPort: 53, protocol: 'TCP' },
        ],
      },
    ],
  },
};

/** Resolves a peer to its Pod and its namespace's labels. */
export function resolvePeer(
  listers: PeerListers,
  { ip, pod, madeUp: hypotheticalPod }: Peer,
): ConnectionEnd {
  return toConnectionEnd(
    listers,
    ip,
    hypotheticalPod ?? (pod && listers.pods.get(pod.namespace, pod.name)),
  );
}

/** Lists the targets that a connection may reach. For a Service, those are its ready endpoints. */
export function resolveTargets(listers: PeerListers, destination: Destination): ConnectionTarget[] {
  const { port, protocol } = destination;
  const servicePort =
    destination.pod || destination.madeUp ? undefined : findServicePort(listers, destination);
  if (!servicePort || servicePort.key === 'default/kubernetes')
    return [{ to: resolvePeer(listers, destination), port, protocol }];
  if (servicePort.key === 'kube-system/kube-dns')
    return [{ to: toConnectionEnd(listers, findCoreDnsIp(listers), coreDnsPod), port, protocol }];
  return listEndpoints(listers, servicePort).map((each) => ({ ...each, protocol }));
}

/**
 * Returns an address in the Pod network that no real Pod has, because nodes are numbered from 1. A
 * policy sees a connection after DNAT, so an `ipBlock` must not match the Service's cluster IP.
 */
function findCoreDnsIp({ pods }: PeerListers): string {
  const pod = pods.list().find(({ spec, status }) => status?.podIP && !spec?.hostNetwork);
  return (pod?.status?.podIP ?? '10.244.0.0').replace(/\.\d+\.\d+$/, '.0.10');
}

interface ServicePortName {
  readonly key: string;
  readonly namespace: string;
  readonly service: string;
  readonly portName: string;
}

function findServicePort(
  { services }: PeerListers,
  { ip, port, protocol }: Destination,
): ServicePortName | undefined {
  const allServices = services.list();
  const owner = allServices.find(({ spec }) => spec?.clusterIP === ip);
  for (const { metadata, spec } of owner ? [owner] : allServices) {
    const { namespace = '', name: service } = metadata;
    const servicePort = spec?.ports?.find(
      (each) => (owner ? each.port : each.nodePort) === port && each.protocol === protocol,
    );
    if (servicePort)
      return {
        key: `${namespace}/${service}`,
        namespace,
        service,
        portName: servicePort.name ?? '',
      };
  }
  return undefined;
}

function listEndpoints(listers: PeerListers, { namespace, service, portName }: ServicePortName) {
  return listers.endpointSlices
    .list(namespace)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service)
    .flatMap(({ ports, endpoints }) => {
      const port = ports?.find(({ name = '' }) => name === portName)?.port;
      if (port === undefined) return [];
      return (endpoints ?? [])
        .filter(({ conditions }) => conditions?.ready !== false)
        .map(({ addresses: [ip = ''] }) => ({ to: resolveAddress(listers, ip), port }));
    });
}

function resolveAddress(listers: PeerListers, ip: string): ConnectionEnd {
  const pod = listers.pods
    .list()
    .find(({ status }) => status?.podIP === ip && status.phase === 'Running');
  return toConnectionEnd(listers, ip, pod);
}

function toConnectionEnd(
  { namespaces }: PeerListers,
  ip: string,
  pod: Pod | undefined,
): ConnectionEnd {
  if (!pod) return { ip };
  const name = pod.metadata!.namespace!;
  const namespaceLabels = namespaces.get('', name)?.metadata.labels ?? {
    'kubernetes.io/metadata.name': name,
  };
  return { ip, pod, namespaceLabels };
}
