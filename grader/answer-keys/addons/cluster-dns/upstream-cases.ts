import { type ClusterState, externalName, pod, service, slice } from './objects.ts';

// Cases adapted from the test tables of CoreDNS (v1.12, plugin/kubernetes) and the examples in the
// specification (kubernetes/dns, docs/specification.md). Omitted: the zone's own records (SOA, NS,
// TXT), and CoreDNS behavior beyond the specification, such as SRV records for a plain Service
// name.

/** A query and its expected answer, in the format of `formatAnswer`. */
export type UpstreamCase = readonly [name: string, type: string, answer: string];

/** The objects that the CoreDNS tables assume. */
export const coreDnsCluster: ClusterState = {
  services: [
    service('kube-system/kubedns', '10.0.0.10'),
    service('testns/svc1', '10.0.0.1'),
    service('testns/svcempty', '10.0.0.1'),
    service('testns/svc6', '1234:abcd::1'),
    service('testns/svc-dual-stack', '10.0.0.3 10::3'),
    service('testns/hdls1', 'None'),
    service('testns/hdlsprtls', 'None'),
    externalName('testns/external', 'ext.interwebs.test'),
    externalName('testns/external-to-service', 'svc1.testns.svc.cluster.local'),
  ],
  endpointSlices: [
    slice('testns/svc1', '172.0.0.1 ep1a', ['http 80']),
    slice('testns/svcempty', '', ['http 80']),
    slice('testns/hdls1', '172.0.0.2, 172.0.0.3, 172.0.0.4 dup-name, 172.0.0.5 dup-name', [
      'http 80',
    ]),
    slice('testns/hdls1', '5678:abcd::1, 5678:abcd::2', ['http 80']),
    slice('testns/hdlsprtls', '172.0.0.20', []),
  ],
  pods: [pod('podns/foo', '10.240.0.1')],
  namespaces: ['kube-system', 'testns', 'podns', 'svcns'],
};

const svc1 = 'svc1.testns.svc.cluster.local';
const hdls1 = 'hdls1.testns.svc.cluster.local';

/** `handler_test.go`: dnsTestCases. */
export const handlerCases: readonly UpstreamCase[] = [
  [svc1, 'A', 'NOERROR, A 10.0.0.1'],
  ['svcempty.testns.svc.cluster.local', 'A', 'NOERROR, A 10.0.0.1'],
  [`_http._tcp.${svc1}`, 'SRV', `NOERROR, SRV port 80 target ${svc1}`],
  [
    '_http._tcp.svcempty.testns.svc.cluster.local',
    'SRV',
    'NOERROR, SRV port 80 target svcempty.testns.svc.cluster.local',
  ],
  [hdls1, 'A', 'NOERROR, A 172.0.0.2, A 172.0.0.3, A 172.0.0.4, A 172.0.0.5'],
  ['hdlsprtls.testns.svc.cluster.local', 'A', 'NOERROR, A 172.0.0.20'],
  ['172-0-0-20.hdlsprtls.testns.svc.cluster.local', 'A', 'NOERROR, A 172.0.0.20'],
  [`172-0-0-2.${hdls1}`, 'A', 'NOERROR, A 172.0.0.2'],
  [`172-0-0-3.${hdls1}`, 'A', 'NOERROR, A 172.0.0.3'],
  [`dup-name.${hdls1}`, 'A', 'NOERROR, A 172.0.0.4, A 172.0.0.5'],
  [
    `_http._tcp.${hdls1}`,
    'SRV',
    `NOERROR, SRV port 80 target 172-0-0-2.${hdls1}, SRV port 80 target 172-0-0-3.${hdls1}, SRV port 80 target 5678-abcd--1.${hdls1}, SRV port 80 target 5678-abcd--2.${hdls1}, SRV port 80 target dup-name.${hdls1}`,
  ],
  [`5678-abcd--2.${hdls1}`, 'AAAA', 'NOERROR, AAAA 5678:abcd::2'],
  ['external.testns.svc.cluster.local', 'CNAME', 'NOERROR, CNAME ext.interwebs.test'],
  ['external.testns.svc.cluster.local', 'A', 'NOERROR, CNAME ext.interwebs.test'],
  ['external-to-service.testns.svc.cluster.local', 'A', `NOERROR, CNAME ${svc1}`],
  [svc1, 'AAAA', 'NOERROR'],
  ['svc0.testns.svc.cluster.local', 'AAAA', 'NXDOMAIN'],
  ['svc0.testns.svc.cluster.local', 'A', 'NXDOMAIN'],
  ['svc0.svc-nons.svc.cluster.local', 'A', 'NXDOMAIN'],
  [`bogusendpoint.${hdls1}`, 'A', 'NXDOMAIN'],
  ['bogusendpoint.svc0.testns.svc.cluster.local', 'A', 'NXDOMAIN'],
  ['svc6.testns.svc.cluster.local', 'AAAA', 'NOERROR, AAAA 1234:abcd::1'],
  [
    '_http._tcp.svc6.testns.svc.cluster.local',
    'SRV',
    'NOERROR, SRV port 80 target svc6.testns.svc.cluster.local',
  ],
  [hdls1, 'AAAA', 'NOERROR, AAAA 5678:abcd::1, AAAA 5678:abcd::2'],
  [`5678-abcd--1.${hdls1}`, 'AAAA', 'NOERROR, AAAA 5678:abcd::1'],
  ['svc.cluster.local', 'A', 'NOERROR'],
  ['pod.cluster.local', 'A', 'NOERROR'],
  ['testns.svc.cluster.local', 'A', 'NOERROR'],
  ['svc.cluster.local', 'NS', 'NOERROR'],
  ['testns.svc.cluster.local', 'NS', 'NOERROR'],
  ['foo.cluster.local', 'NS', 'NXDOMAIN'],
  ['foo.svc.cluster.local', 'NS', 'NXDOMAIN'],
  ['svc-dual-stack.testns.svc.cluster.local', 'A', 'NOERROR, A 10.0.0.3'],
  ['svc-dual-stack.testns.svc.cluster.local', 'AAAA', 'NOERROR, AAAA 10::3'],
  [svc1, 'SOA', 'NOERROR'],
  ['endpoint.external.testns.svc.cluster.local', 'CNAME', 'NXDOMAIN'],
  // nsTestCases
  ['svc1.nsnoexist.svc.cluster.local', 'A', 'NXDOMAIN'],
];

/** `handler_case_test.go`. */
export const mixedCaseCases: readonly UpstreamCase[] = [
  ['not-a-service.testns.svc.ClUsTeR.lOcAl', 'A', 'NXDOMAIN'],
  ['SvC1.TeStNs.SvC.cLuStEr.LoCaL', 'A', 'NOERROR, A 10.0.0.1'],
  ['_HtTp._TcP.sVc1.TeStNs.SvC.cLuStEr.LoCaL', 'SRV', `NOERROR, SRV port 80 target ${svc1}`],
];

/** `handler_pod_verified_test.go`. */
export const podCases: readonly UpstreamCase[] = [
  ['10-240-0-1.podns.pod.cluster.local', 'A', 'NOERROR, A 10.240.0.1'],
  ['podns.pod.cluster.local', 'A', 'NOERROR'],
  ['svcns.svc.cluster.local', 'A', 'NOERROR'],
  ['pod-nons.pod.cluster.local', 'A', 'NXDOMAIN'],
  ['172-0-0-2.podns.pod.cluster.local', 'A', 'NXDOMAIN'],
];

/** `reverse_test.go` and `parse_test.go`: names that only look valid. */
export const malformedNameCases: readonly UpstreamCase[] = [
  ['example.org.cluster.local', 'PTR', 'NXDOMAIN'],
  [svc1, 'PTR', 'NOERROR'],
  ['100.0.0.10.cluster.local', 'PTR', 'NXDOMAIN'],
  ['webs.mynamespace.pood.cluster.local', 'A', 'NXDOMAIN'],
  ['too.long.for.what.I.am.trying.to.pod.cluster.local', 'A', 'NXDOMAIN'],
];

/** The objects that the specification's examples assume. */
export const specificationCluster: ClusterState = {
  services: [
    service('default/kubernetes', '10.3.0.1', { ports: [{ name: 'https', port: 443 }] }),
    service('default/headless', 'None'),
    externalName('default/foo', 'www.example.com'),
  ],
  endpointSlices: [
    slice('default/headless', '10.3.0.100 my-pet, 10.3.0.101 my-pet-2, 10.3.0.102 - sick', [
      'https 443',
    ]),
  ],
};

const headless = 'headless.default.svc.cluster.local';

/** `docs/specification.md`, 2.3 to 2.5. */
export const specificationCases: readonly UpstreamCase[] = [
  ['kubernetes.default.svc.cluster.local', 'A', 'NOERROR, A 10.3.0.1'],
  [
    '_https._tcp.kubernetes.default.svc.cluster.local',
    'SRV',
    'NOERROR, SRV port 443 target kubernetes.default.svc.cluster.local',
  ],
  [headless, 'A', 'NOERROR, A 10.3.0.100, A 10.3.0.101'],
  [`my-pet.${headless}`, 'A', 'NOERROR, A 10.3.0.100'],
  [
    `_https._tcp.${headless}`,
    'SRV',
    `NOERROR, SRV port 443 target my-pet-2.${headless}, SRV port 443 target my-pet.${headless}`,
  ],
  ['foo.default.svc.cluster.local', 'A', 'NOERROR, CNAME www.example.com'],
];
