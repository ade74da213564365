import type {
  EndpointSlice,
  Endpoints,
  Ingress,
  IngressClass,
  NetworkPolicy,
  Service,
} from 'course/kit';
import { ageColumn, type Column, nameColumn, textColumn } from '../column.ts';
import { formatTruncatedList } from './format-truncated-list.ts';
import { tellLabels, tellSelector } from './selector-text.ts';

export const serviceColumns: readonly Column<Service>[] = [
  nameColumn,
  textColumn('Type', ({ spec }) => spec?.type),
  textColumn('Cluster-IP', ({ spec }) => spec?.clusterIPs?.[0] || spec?.clusterIP || '<none>'),
  textColumn('External-IP', tellExternalIP),
  textColumn('Port(s)', ({ spec }) => spec?.ports?.map(tellPort).join(',') || '<none>'),
  ageColumn,
  { ...textColumn('Selector', ({ spec }) => tellLabels(spec?.selector)), priority: 1 },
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
    const texts = ports.map(({ port, name }) => String(port ?? name ?? '*'));
    return formatTruncatedList(texts, 3) || '<unset>';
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
  textColumn('Hosts', tellHosts),
  textColumn('Address', ({ status }) => tellBalancer(status?.loadBalancer)),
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
  textColumn('Pod-Selector', ({ spec }) => tellSelector(spec?.podSelector) || '<none>'),
  ageColumn,
];

function tellExternalIP({ spec = {}, status }: Service): string {
  const own = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  if (spec.type !== 'LoadBalancer') return own.join(',') || '<none>';
  const balancer = tellBalancer(status?.loadBalancer);
  return [...(balancer ? [balancer] : []), ...own].join(',') || '<pending>';
}

function tellBalancer({ ingress = [] }: { ingress?: { ip?: string; hostname?: string }[] } = {}) {
  const addresses = ingress.map(({ ip, hostname }) => ip || hostname || '').filter(Boolean);
  return [...new Set(addresses)].sort().join(',');
}

function tellPort({ port, nodePort, protocol = 'TCP' }: ServicePort): string {
  return nodePort ? `${port}:${nodePort}/${protocol}` : `${port}/${protocol}`;
}

type ServicePort = { port: number; nodePort?: number; protocol?: string };

function listAddresses({ addresses = [], ports = [] }: EndpointSubset): string[] {
  const ips = addresses.map(({ ip }) => ip);
  if (ports.length === 0) return ips;
  return ports.flatMap(({ port }) =>
    ips.map((ip) => (ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`)),
  );
}

type EndpointSubset = NonNullable<Endpoints['subsets']>[number];

/** The rules after the third host are counted, those without a host too. */
function tellHosts({ spec }: Ingress): string {
  const rules = spec?.rules ?? [];
  const hosts = rules.filter(({ host }) => host).slice(0, 3);
  const shown = hosts.map(({ host }) => host).join(',') || '*';
  const isMore = hosts.length === 3 && rules.at(-1) !== hosts[2];
  return isMore ? `${shown} + ${rules.length - 3} more...` : shown;
}
