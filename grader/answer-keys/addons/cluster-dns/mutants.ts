// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution

import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in resolving names and deciding whether they exist. */
export const mutants: Mutant[] = [
  {
    name: 'capital-letters-make-another-name',
    find: 'const lowerName = name.toLowerCase();',
    replace: 'const lowerName = name;',
    fails: ['Cluster IPs > ignores case'],
  },
  {
    name: 'any-domain-that-ends-alike-is-ours',
    find: "`.${lowerName}`.endsWith('.cluster.local')",
    replace: "lowerName.endsWith('cluster.local')",
    fails: ['Cluster IPs > refuses names in other domains'],
  },
  {
    name: 'the-domain-itself-is-refused',
    find: "`.${lowerName}`.endsWith('.cluster.local')",
    replace: "lowerName.endsWith('.cluster.local')",
    fails: ['Cluster IPs > refuses names in other domains'],
  },
  {
    name: 'only-names-of-services-and-pods-are-ours',
    find: "!`.${lowerName}`.endsWith('.cluster.local')",
    replace: '!/(^|(^|\\.)(svc|pod)\\.)cluster\\.local$/.test(lowerName)',
    fails: ["Cluster IPs > returns NXDOMAIN for a name that doesn't exist"],
  },
  {
    name: 'other-domains-do-not-exist',
    find: "{ status: 'REFUSED', records: [] }",
    replace: "{ status: 'NXDOMAIN', records: [] }",
    fails: ['Cluster IPs > refuses names in other domains'],
  },
  {
    name: 'a-missing-name-is-an-empty-answer',
    find: "{ status: 'NXDOMAIN', records: [] }",
    replace: "{ status: 'NOERROR', records: [] }",
    fails: ["Cluster IPs > returns NXDOMAIN for a name that doesn't exist"],
  },
  {
    name: 'a-missing-type-is-a-missing-name',
    find: 'if (!records) return',
    replace: "if (!records?.some((each) => each.type === type || each.type === 'CNAME')) return",
    fails: ['Cluster IPs > returns NOERROR for a name with no records of the requested type'],
  },
  {
    name: 'every-type-is-answered-with-all-records',
    find: "records.filter((record) => record.type === type || record.type === 'CNAME')",
    replace: 'records',
    fails: ['Cluster IPs > returns NOERROR for a name with no records of the requested type'],
  },
  {
    name: 'only-the-first-cluster-ip-counts',
    find: 'clusterIPs.map(addressRecord)',
    replace: 'clusterIPs.slice(0, 1).map(addressRecord)',
    fails: ['Cluster IPs > resolves a Service that has both an IPv4 and an IPv6 address'],
  },
  {
    name: 'remembers-its-answers',
    find: 'const records = this.#recordsOf(lowerName);',
    replace: [
      'const all = ((this as any).known ??= new Map());',
      'if (!all.has(lowerName)) all.set(lowerName, this.#recordsOf(lowerName));',
      'const records: readonly DnsRecord[] | undefined = all.get(lowerName);',
    ].join('\n    '),
    fails: ['Cluster IPs > answers each query from the current objects'],
  },
  {
    name: 'slices-of-all-namespaces-count',
    find: '.list(namespace)\n      .filter(({ metadata }) =>',
    replace: '.list()\n      .filter(({ metadata }) =>',
    fails: ["Headless Services > uses all of the Service's slices, and no others"],
  },
  {
    name: 'all-slices-of-the-namespace-count',
    find: "metadata.labels?.['kubernetes.io/service-name'] === name",
    replace: "metadata.labels?.['kubernetes.io/service-name'] !== undefined",
    fails: ["Headless Services > uses all of the Service's slices, and no others"],
  },
  {
    name: 'a-longer-name-of-a-service-counts-too',
    find: "metadata.labels?.['kubernetes.io/service-name'] === name",
    replace: "metadata.labels?.['kubernetes.io/service-name']?.startsWith(name)",
    fails: ["Headless Services > uses all of the Service's slices, and no others"],
  },
  {
    name: 'endpoints-that-are-not-ready-count',
    find: 'conditions?.ready !== false',
    replace: 'conditions !== null',
    fails: ['Headless Services > includes only ready endpoints'],
  },
  {
    name: 'asks-whether-an-endpoint-is-serving',
    find: 'conditions?.ready !== false',
    replace: 'conditions?.serving !== false',
    fails: ['Headless Services > includes only ready endpoints'],
  },
  {
    name: 'silence-means-not-ready',
    find: 'conditions?.ready !== false',
    replace: 'conditions?.ready === true',
    fails: ['Headless Services > treats an endpoint with unknown readiness as ready'],
  },
  {
    name: 'an-endpoint-that-is-leaving-never-counts',
    find: 'conditions?.ready !== false',
    replace: 'conditions?.ready !== false && !conditions?.terminating',
    fails: ['Headless Services > includes only ready endpoints'],
  },
  {
    name: 'only-the-first-address-of-an-endpoint-counts',
    find: 'addresses.map((address) =>',
    replace: 'addresses.slice(0, 1).map((address) =>',
    fails: ['Headless Services > includes every address of an endpoint'],
  },
  {
    name: 'one-endpoint-for-each-label',
    find: 'return this.#endpointsOf(service)\n      .filter((endpoint) => label === undefined || endpoint.label === label)',
    replace: [
      'const all = this.#endpointsOf(service);',
      'const found = all.find((endpoint) => endpoint.label === label);',
      'return (label === undefined ? all : found ? [found] : [])',
    ].join('\n    '),
    fails: ['Headless Services > includes every address of an endpoint'],
  },
  {
    name: 'a-plain-object-is-the-table-of-labels',
    find: 'return this.#endpointsOf(service)\n      .filter((endpoint) => label === undefined || endpoint.label === label)',
    replace: [
      'const byLabel: Record<string, ServiceEndpoint[]> = {};',
      'for (const each of this.#endpointsOf(service)) (byLabel[each.label] ??= []).push(each);',
      'return (label === undefined ? Object.values(byLabel).flat() : (byLabel[label] ?? []))',
    ].join('\n    '),
    fails: ['Headless Services > resolves an endpoint by its hostname'],
  },
  {
    name: 'an-endpoint-is-only-known-by-its-address',
    find: 'label: hostname || labelOf(address)',
    replace: 'label: labelOf(address)',
    fails: ['Headless Services > resolves an endpoint by its hostname'],
  },
  {
    name: 'the-beginning-of-a-hostname-is-enough',
    find: 'endpoint.label === label',
    replace: 'endpoint.label.startsWith(label)',
    fails: ['Headless Services > resolves an endpoint by its hostname'],
  },
  {
    name: 'a-hostname-means-all-endpoints',
    find: 'label === undefined || endpoint.label === label',
    replace: 'true',
    fails: ['Headless Services > resolves an endpoint by its hostname'],
  },
  {
    name: 'a-headless-service-serves-its-own-port',
    find: "if (clusterIP !== 'None') return",
    replace: 'if (clusterIP) return',
    fails: ["Ports > returns the slice's port for each endpoint of a headless Service"],
  },
  {
    name: 'a-cluster-ip-serves-the-ports-of-pods',
    find: "if (clusterIP !== 'None') return srvRecords(ports, port, protocol, name);",
    replace: 'if (!clusterIP) return srvRecords(ports, port, protocol, name);',
    fails: ["Ports > returns the Service's own port if it has a cluster IP"],
  },
  {
    name: 'all-endpoints-have-the-name-of-the-service',
    find: '`${endpoint.label}.${name}`',
    replace: 'name',
    fails: ["Ports > returns the slice's port for each endpoint of a headless Service"],
  },
  {
    name: 'another-name-is-only-told-if-asked-for',
    find: "record.type === type || record.type === 'CNAME'",
    replace: 'record.type === type',
    fails: ['Aliases and Pod names > resolves an ExternalName Service to a CNAME record'],
  },
  {
    name: 'another-name-is-only-for-addresses',
    find: "record.type === type || record.type === 'CNAME'",
    replace: "record.type === type || (record.type === 'CNAME' && type.startsWith('A'))",
    fails: ['Aliases and Pod names > returns the CNAME record for any query type'],
  },
  {
    name: 'the-beginning-of-an-address-is-enough',
    find: 'labelOf(address) === label',
    replace: 'labelOf(address).startsWith(label)',
    fails: [
      'Aliases and Pod names > resolves a Pod only in its namespace, and only while it exists',
    ],
  },
  {
    name: 'pods-of-all-namespaces-count',
    find: '.list(namespace)\n      .flatMap(({ status })',
    replace: '.list()\n      .flatMap(({ status })',
    fails: [
      'Aliases and Pod names > resolves a Pod only in its namespace, and only while it exists',
    ],
  },
  {
    name: 'an-address-in-a-name-needs-no-pod',
    find: 'return this.#listers.pods\n      .list(namespace)\n      .flatMap(({ status }) => status?.podIP ?? [])',
    replace: "return [label.split('-').join(namespace && '.')]",
    fails: [
      'Aliases and Pod names > resolves a Pod only in its namespace, and only while it exists',
    ],
  },
  {
    name: 'a-name-with-a-dot-is-complete',
    find: 'dots < 5',
    replace: 'dots < 1',
    fails: ['Short names > treats a name with fewer than five dots as short'],
  },
  {
    name: 'five-dots-are-still-short',
    find: 'dots < 5',
    replace: 'dots <= 5',
    fails: ['Short names > tries a name with five dots unchanged first'],
  },
  {
    name: 'the-dot-at-the-end-is-no-end',
    find: "if (name.endsWith('.')) return [name.slice(0, -1)];",
    replace: '',
    fails: ['Short names > treats a name with a trailing dot as complete'],
  },
  {
    name: 'a-short-name-is-tried-as-it-is-first',
    find: '[...expanded, name]',
    replace: '[name, ...expanded]',
    fails: ['Short names > tries a short name in each search domain, then unchanged'],
  },
  {
    name: 'gives-ten-endpoints',
    find: '      .map(({ address }) => addressRecord(address));',
    replace: '      .slice(0, 10)\n      .map(({ address }) => addressRecord(address));',
    fails: ['Headless Services > returns every endpoint of a large Service'],
  },
  {
    name: 'knows-that-a-full-name-is-complete',
    find: "if (name.endsWith('.')) return [name.slice(0, -1)];",
    replace:
      "if (name.endsWith('.')) return [name.slice(0, -1)];\n  if (name.endsWith('.cluster.local')) return [name];",
    fails: ['Short names > treats a name with fewer than five dots as short'],
  },
  {
    name: 'a-slice-must-be-named-like-its-service',
    find: "metadata.labels?.['kubernetes.io/service-name'] === name",
    replace:
      "metadata.labels?.['kubernetes.io/service-name'] === name && metadata.name.startsWith(name)",
    fails: ['Headless Services > uses a slice whatever its name, even one created by hand'],
  },
  {
    name: 'takes-only-slices-of-the-controller',
    find: "metadata.labels?.['kubernetes.io/service-name'] === name",
    replace:
      "metadata.labels?.['kubernetes.io/service-name'] === name && (metadata.labels?.['endpointslice.kubernetes.io/managed-by'] ?? 'endpointslice-controller.k8s.io') === 'endpointslice-controller.k8s.io'",
    fails: ['Headless Services > uses a slice whatever its name, even one created by hand'],
  },
  {
    name: 'takes-the-name-of-the-pod-for-a-hostname',
    find: '({ addresses, hostname }) =>\n            addresses.map((address) => ({ address, label: hostname || labelOf',
    replace:
      '({ addresses, hostname, targetRef }) =>\n            addresses.map((address) => ({ address, label: hostname || targetRef?.name || labelOf',
    fails: ["Headless Services > doesn't use a Pod's or node's name as the hostname"],
  },
  {
    name: 'reads-a-hundred-endpoints-of-a-slice',
    find: '        endpoints\n',
    replace: '        endpoints.slice(0, 100)\n',
    fails: ['Headless Services > returns every endpoint of a large Service'],
  },
  {
    name: 'takes-any-character-for-the-dot',
    find: "!`.${lowerName}`.endsWith('.cluster.local')",
    replace: '!/(^|\\.)cluster.local$/.test(lowerName)',
    fails: ['Cluster IPs > refuses names in other domains'],
  },
  {
    name: 'gives-external-ips-too',
    find: 'clusterIPs.map(addressRecord)',
    replace: '[...clusterIPs, ...(service.spec?.externalIPs ?? [])].map(addressRecord)',
    fails: ['Cluster IPs > uses only the cluster IPs, whatever other fields a Service has'],
  },
  {
    name: 'gives-the-address-of-the-load-balancer',
    find: 'clusterIPs.map(addressRecord)',
    replace:
      '(service.status?.loadBalancer?.ingress?.map((i) => i.ip!) ?? clusterIPs).map(addressRecord)',
    fails: ['Cluster IPs > uses only the cluster IPs, whatever other fields a Service has'],
  },
  {
    name: 'knows-only-the-type-cluster-ip',
    find: 'return clusterIPs.map',
    replace: "if (type && type !== 'ClusterIP') return []; return clusterIPs.map",
    fails: ['Cluster IPs > uses only the cluster IPs, whatever other fields a Service has'],
  },
  {
    name: 'forgets-a-service-that-is-being-deleted',
    find: 'return clusterIPs.map',
    replace: 'if (service.metadata.deletionTimestamp) return []; return clusterIPs.map',
    fails: ['Cluster IPs > uses only the cluster IPs, whatever other fields a Service has'],
  },
  {
    name: 'gives-the-node-port',
    find: 'srvRecords(ports, port, protocol, name)',
    replace:
      'srvRecords(ports.map((p) => ({ ...p, port: p.nodePort ?? p.port })), port, protocol, name)',
    fails: ["Ports > returns the Service's port, not its node port"],
  },
  {
    name: 'a-slice-without-ports-gets-those-of-the-service',
    find: 'srvRecords(endpoint.ports,',
    replace: 'srvRecords(endpoint.ports.length ? endpoint.ports : ports,',
    fails: ["Ports > returns the slice's port for each endpoint of a headless Service"],
  },
  {
    name: 'takes-the-address-of-the-node',
    find: '.flatMap(({ status }) => status?.podIP ?? [])',
    replace: '.flatMap(({ status }) => status?.podIP ?? status?.hostIP ?? [])',
    fails: ['Aliases and Pod names > uses only the podIP, whatever state the Pod is in'],
  },
  {
    name: 'forgets-a-pod-that-is-being-deleted',
    find: '.flatMap(({ status }) => status?.podIP ?? [])',
    replace:
      '.filter((p) => !p.metadata.deletionTimestamp).flatMap(({ status }) => status?.podIP ?? [])',
    fails: ['Aliases and Pod names > uses only the podIP, whatever state the Pod is in'],
  },
  {
    name: 'knows-only-running-pods',
    find: '.flatMap(({ status }) => status?.podIP ?? [])',
    replace:
      ".filter((p) => (p.status?.phase ?? 'Running') === 'Running').flatMap(({ status }) => status?.podIP ?? [])",
    fails: ['Aliases and Pod names > uses only the podIP, whatever state the Pod is in'],
  },
  {
    name: 'leaves-out-pods-in-the-network-of-the-node',
    find: '.flatMap(({ status }) => status?.podIP ?? [])',
    replace: '.filter((p) => !p.spec?.hostNetwork).flatMap(({ status }) => status?.podIP ?? [])',
    fails: ['Aliases and Pod names > uses only the podIP, whatever state the Pod is in'],
  },
  {
    name: 'only-exactly-five-dots-are-many',
    find: 'dots < 5 ?',
    replace: 'dots !== 5 ?',
    fails: ['Short names > tries a name with five dots unchanged first'],
  },
];
