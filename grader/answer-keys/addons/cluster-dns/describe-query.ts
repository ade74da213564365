import {
  type Endpoint,
  type EndpointPort,
  type EndpointSlice,
  keyOf,
  type Pod,
  type Service,
  type ServicePort,
} from 'course/kit';
import type { FakeListers } from './objects.ts';

/** Describes a call to `answer`, followed by the objects that matter for this kind of name. */
export function describeQuery(name: string, type: string, listers: FakeListers): string {
  const objects = name.includes('.pod.')
    ? listers.pods.list().map(describePod)
    : describeServices(name, listers);
  return [`answer("${name}", "${type}")`, ...objects].join('\n  ');
}

/** Describes the named Service, or all of them if it doesn't exist, and the slices. */
function describeServices(name: string, { services, endpointSlices }: FakeListers): string[] {
  const [owner = '', namespace = ''] = name.split('.').slice(-5);
  const named = services.get(namespace, owner);
  const showsPorts = name.startsWith('_');
  return [
    ...(named ? [named] : services.list()).map((each) => describeService(each, showsPorts)),
    ...endpointSlices.list().map((each) => describeSlice(each, showsPorts)),
  ];
}

function describeService(service: Service, showsPorts: boolean): string {
  const { externalName, clusterIPs = [], ports } = service.spec ?? {};
  const target = externalName
    ? `ExternalName ${externalName}`
    : `clusterIPs ${clusterIPs.join(' and ')}`;
  return `Service ${keyOf(service)}: ${target}${showsPorts ? `, ${describePorts(ports)}` : ''}`;
}

function describeSlice({ metadata, endpoints, ports }: EndpointSlice, showsPorts: boolean): string {
  const owner = metadata?.labels?.['kubernetes.io/service-name'];
  const title = owner
    ? `slice of ${metadata?.namespace}/${owner}`
    : `slice named ${metadata?.name}, with no labels`;
  const head = `${title}${showsPorts ? `, ${describePorts(ports)}` : ''}:`;
  if (endpoints.length === 0 || endpoints.length > 4)
    return `${head} ${endpoints.length} endpoints`;
  const described = endpoints.map(describeEndpoint);
  const line = `${head} ${described.join(', ')}`;
  return line.length <= 66 ? line : [head, ...described].join('\n    ');
}

/** Omits the conditions of an ordinary ready endpoint. */
function describeEndpoint({ addresses, hostname, conditions }: Endpoint): string {
  const flags = Object.entries(conditions ?? {}).map(([key, value]) => `${key} ${value}`);
  const isOrdinary = conditions?.ready && conditions.serving;
  const details = [
    ...(hostname ? [`hostname ${hostname}`] : []),
    ...(isOrdinary ? [] : [flags.join(', ') || 'no conditions']),
  ];
  return `${addresses.join(' and ')}${details.length > 0 ? ` (${details.join(', ')})` : ''}`;
}

function describePorts(ports: readonly (ServicePort | EndpointPort)[] | undefined): string {
  if (!ports) return 'no ports field';
  const described = ports.map(({ name = '', port, protocol = 'TCP' }) =>
    `${name} ${port}/${protocol}`.trim(),
  );
  return `ports [${described.join(', ')}]`;
}

function describePod(pod: Pod): string {
  return `Pod ${keyOf(pod)}: ${pod.status ? `podIP ${pod.status.podIP}` : 'no status'}`;
}
