import fc from 'fast-check';
import { describe, it } from 'vitest';
import { namespaces, oneOf } from '#lifelike';
import { expectOutcomes } from '../expect-outcomes.ts';
import { rulesFor } from '../generate-rules.ts';
import { formatFixture, getPorts, type PortFixture, type ServiceFixture } from '../objects.ts';

const policy = fc.constantFrom('Cluster' as const, 'Local' as const);
const fate = fc.tuple(
  fc.constantFrom('here', 'elsewhere'),
  fc.constantFrom('ready', 'leaving', 'gone', 'sick'),
);
/** The ports of one Service. The last two have one number for two protocols, as DNS does. */
const ports: readonly (readonly PortFixture[])[] = [
  [{ name: 'p80', port: 80 }],
  [{ name: 'p80', port: 80, target: 8080 }],
  [
    { name: 'http', port: 8080, target: 80 },
    { name: 'grpc', port: 50_051 },
  ],
  [
    { name: 'dns', port: 53, protocol: 'UDP' },
    { name: 'dns-tcp', port: 53, target: 5353 },
  ],
];
const service = fc.record({
  internal: policy,
  external: policy,
  ports: oneOf(ports),
  hasNodePort: fc.boolean(),
  addresses: fc.nat({ max: 2 }),
  affinitySeconds: oneOf([undefined, 60, 10_800]),
  fates: fc.array(fate, { maxLength: 4 }),
});

/** Endpoints in each place, with each way from outside. */
const examples: readonly Omit<ServiceFixture, 'name' | 'clusterIP'>[] = [
  '10.180.0.9 here ready, 10.180.0.10 here ready, 10.180.2.1 elsewhere ready',
  '10.180.0.9 here leaving, 10.180.2.1 elsewhere ready',
  '10.180.0.9 here sick, 10.180.2.1 elsewhere leaving',
  '10.180.0.9 here ready',
  '10.180.0.9 here gone',
].flatMap((endpoints) => [
  { endpoints, nodePort: 30_080 },
  {
    endpoints,
    affinitySeconds: 60,
    externalIPs: ['1.2.3.4', '5.6.7.8'],
    ports: [
      { name: 'dns', port: 53, protocol: 'UDP' },
      { name: 'dns-tcp', port: 53, target: 5353 },
    ],
  },
]);

type Cluster = readonly ServiceFixture[];

/** Services of one name in several namespaces. */
const cluster: fc.Arbitrary<Cluster> = fc
  .array(service, { minLength: 1, maxLength: 3 })
  .map((services) => {
    const plans = services.map(
      (
        { internal, external, ports, hasNodePort, addresses, affinitySeconds, fates },
        i,
      ): ServiceFixture => ({
        namespace: namespaces[i] ?? '',
        name: 'web',
        clusterIP: `172.30.0.${i + 1}`,
        internal,
        external,
        ...(affinitySeconds && { affinitySeconds }),
        externalIPs: Array.from({ length: addresses }, (_, n) => `1.2.${n}.${i}`),
        ports: ports.map((port, n) => ({
          ...port,
          ...(hasNodePort && { nodePort: 30_000 + 10 * i + n }),
        })),
        endpoints: fates.map((each, n) => [`10.180.${i}.${n + 9}`, ...each].join(' ')).join(', '),
      }),
    );
    return Object.assign(plans, { [fc.toStringMethod]: () => plans.map(formatFixture).join('\n') });
  });

/** Preserving the client IP: what the rules of the brief say, read off the list of endpoints without any chain. */
export function testAnyCluster(): void {
  describe('Preserving the client IP', () => {
    for (const internal of ['Cluster', 'Local'] as const)
      for (const external of ['Cluster', 'Local'] as const)
        it(`combines internalPolicy ${internal} with externalPolicy ${external} (rules 6 to 13)`, () => {
          for (const plan of examples)
            checkCluster([{ name: 'web', clusterIP: '172.30.0.1', internal, external, ...plan }]);
        });

    it('routes every packet as the brief specifies, for random Services', () => {
      fc.assert(fc.property(cluster, checkCluster), { numRuns: 40 });
    });
  });
}

function checkCluster(plans: Cluster): void {
  const rules = rulesFor(...plans);
  for (const plan of plans)
    for (const port of getPorts(plan))
      for (const [door, to, expected] of doorsOf(plan, port)) {
        const protocol = port.protocol === 'UDP' ? 'udp' : 'tcp';
        expectOutcomes(rules, expected, `${door} of ${plan.namespace}/web`, { to, protocol });
      }
}

type Ends = Parameters<typeof expectOutcomes>[1];

/** Every address at which one port can be reached, and where packets to it end. */
function doorsOf(
  plan: ServiceFixture,
  port: PortFixture,
): [door: string, to: string, expected: Ends][] {
  const external = externalEnds(plan, port);
  return [
    ['the cluster IP', `${plan.clusterIP}:${port.port}`, internalEnds(plan, port)],
    ...(port.nodePort
      ? [['the node port', `192.168.0.2:${port.nodePort}`, external] as [string, string, Ends]]
      : []),
    ...(plan.externalIPs ?? []).map((ip): [string, string, Ends] => {
      return ['an external address', `${ip}:${port.port}`, { outside: external.outside }];
    }),
  ];
}

function internalEnds({ endpoints, internal }: ServiceFixture, port: PortFixture) {
  const onlyHere = internal === 'Local';
  const masqueraded = spread(endpoints, port, onlyHere, true);
  const pod = spread(endpoints, port, onlyHere, false);
  return { pod, node: masqueraded, outside: masqueraded };
}

function externalEnds({ endpoints, external }: ServiceFixture, port: PortFixture) {
  const masqueraded = spread(endpoints, port, false, true);
  if (external !== 'Local') return { pod: masqueraded, node: masqueraded, outside: masqueraded };
  const pod = spread(endpoints, port, false, false);
  return { pod, node: masqueraded, outside: spread(endpoints, port, true, false) };
}

function spread(
  endpoints: string,
  { port, target = port }: PortFixture,
  onlyHere: boolean,
  masquerade: boolean,
): string[] {
  const all = endpoints.split(', ');
  if (usable(all).length === 0) return ['REJECT'];
  const used = usable(onlyHere ? all.filter((each) => each.includes(' here ')) : all);
  if (used.length === 0) return ['DROP'];
  const share = used.length > 1 ? `${Number((100 / used.length).toFixed(1))}% ` : '';
  const ends = used.map((each) => {
    return `${share}to ${each.split(' ')[0]}:${target}${masquerade ? ', masqueraded' : ''}`;
  });
  return ends.sort();
}

function usable(endpoints: readonly string[]): readonly string[] {
  const ready = endpoints.filter((each) => each.endsWith('ready'));
  return ready.length > 0 ? ready : endpoints.filter((each) => each.endsWith('leaving'));
}
