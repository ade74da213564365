import type {
  EndpointSlice,
  EndpointSubset,
  Endpoints,
  Ingress,
  IngressClass,
  IPAddress,
  LoadBalancerStatus,
  NetworkPolicy,
  Service,
  ServiceCIDR,
  ServicePort,
} from 'course/kit';
import { formatLabels, formatSelector } from '../../format-selector.ts';
import { ageColumn, type Column, nameColumn, textColumn } from '../column.ts';
import { formatTruncatedList } from './format-truncated-list.ts';

export const serviceColumns: readonly Column<Service>[] = [
  nameColumn,
  textColumn('Type', ({ spec }) => spec?.type),
  textColumn('Cluster-IP', ({ spec }) => spec?.clusterIPs?.[0] || spec?.clusterIP || '<none>'),
  textColumn('External-IP', formatExternalIP),
  textColumn('Port(s)', ({ spec }) => spec?.ports?.map(formatPort).join(',') || '<none>'),
  ageColumn,
  { ...textColumn('Selector', ({ spec }) => formatLabels(spec?.selector)), priority: 1 },
];

export const endpointsColumns: readonly Column<Endpoints>[] = [
  nameColumn,
  textColumn('Endpoints', ({ subsets = [] }) =>
    subsets.length === 0 ? '<none>' : formatTruncatedList(subsets.flatMap(listAddresses), 3),
  ),
  ageColumn,
];

export const endpointSliceColumns: readonly Column<EndpointSlice>[] = [
  nameColumn,
  textColumn('AddressType', ({ addressType }) => addressType),
  textColumn('Ports', ({ ports = [] }) => {
    const labels = ports.map(({ port, name }) => String(port ?? name ?? '*'));
    return formatTruncatedList(labels, 3) || '<unset>';
  }),
  textColumn(
    'Endpoints',
    ({ endpoints }) =>
      formatTruncatedList(
        (endpoints ?? []).flatMap(({ addresses }) => addresses),
        3,
      ) || '<unset>',
  ),
  ageColumn,
];

export const ingressColumns: readonly Column<Ingress>[] = [
  nameColumn,
  textColumn('Class', ({ spec }) => spec?.ingressClassName ?? '<none>'),
  textColumn('Hosts', formatHosts),
  textColumn('Address', ({ status }) => formatLoadBalancer(status?.loadBalancer)),
  textColumn('Ports', ({ spec }) => (spec?.tls?.length ? '80, 443' : '80')),
  ageColumn,
];

export const ingressClassColumns: readonly Column<IngressClass>[] = [
  nameColumn,
  textColumn('Controller', ({ spec }) => spec?.controller),
  textColumn('Parameters', ({ spec }) => {
    const { apiGroup, kind, name } = spec?.parameters ?? {};
    return kind ? `${kind}${apiGroup === undefined ? '' : `.${apiGroup}`}/${name}` : '<none>';
  }),
  ageColumn,
];

export const networkPolicyColumns: readonly Column<NetworkPolicy>[] = [
  nameColumn,
  textColumn('Pod-Selector', ({ spec }) => formatSelector(spec?.podSelector) || '<none>'),
  ageColumn,
];

function formatExternalIP({ spec = {}, status }: Service): string {
  const externalIPs = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  if (spec.type !== 'LoadBalancer') return externalIPs.join(',') || '<none>';
  const balancer = formatLoadBalancer(status?.loadBalancer);
  return [...(balancer ? [balancer] : []), ...externalIPs].join(',') || '<pending>';
}

function formatLoadBalancer({ ingress = [] }: LoadBalancerStatus = {}): string {
  const addresses = ingress.map(({ ip, hostname }) => ip || hostname || '').filter(Boolean);
  return [...new Set(addresses)].sort().join(',');
}

function formatPort({ port, nodePort, protocol = 'TCP' }: ServicePort): string {
  return nodePort ? `${port}:${nodePort}/${protocol}` : `${port}/${protocol}`;
}

function listAddresses({ addresses = [], ports = [] }: EndpointSubset): string[] {
  const ips = addresses.map(({ ip }) => ip);
  if (ports.length === 0) return ips;
  return ports.flatMap(({ port }) =>
    ips.map((ip) => (ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`)),
  );
}

/** Shows up to three hosts. The count of the remaining rules includes those without a host. */
function formatHosts({ spec }: Ingress): string {
  const rules = spec?.rules ?? [];
  const hosts = rules.filter(({ host }) => host).slice(0, 3);
  const shown = hosts.map(({ host }) => host).join(',') || '*';
  const hasMore = hosts.length === 3 && rules.at(-1) !== hosts[2];
  return hasMore ? `${shown} + ${rules.length - 3} more...` : shown;
}

export const serviceCidrColumns: readonly Column<ServiceCIDR>[] = [
  nameColumn,
  textColumn('CIDRs', ({ spec }) => spec.cidrs.join(',')),
  ageColumn,
];

export const ipAddressColumns: readonly Column<IPAddress>[] = [
  nameColumn,
  textColumn('ParentRef', ({ spec }) => {
    const { group, resource, namespace, name } = spec.parentRef;
    return [group ? `${resource}.${group}` : resource, namespace, name].filter(Boolean).join('/');
  }),
];
