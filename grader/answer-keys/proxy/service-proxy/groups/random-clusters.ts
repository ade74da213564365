import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { namespaces, oneOf } from '#lifelike';
import { expectOutcomes } from '../expect-outcomes.ts';
import { rulesFor } from '../generate-rules.ts';
import { formatFixture, getPorts, type PortFixture, type ServiceFixture } from '../objects.ts';

const anyPolicy = fc.constantFrom('Cluster' as const, 'Local' as const);
/**
 * An endpoint's location (`here` is this node) and state. `leaving` is terminating but still
 * serving, `gone` is terminating and not serving, and `sick` isn't ready.
 */
const anyEndpoint = fc.tuple(
  fc.constantFrom('here', 'elsewhere'),
  fc.constantFrom('ready', 'leaving', 'gone', 'sick'),
);
/**
 * Possible port lists for a Service. The last one uses the same number for two protocols, as DNS
 * does.
 */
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
const anyService = fc.record({
  internal: anyPolicy,
  external: anyPolicy,
  ports: oneOf(ports),
  hasNodePort: fc.boolean(),
  addresses: fc.nat({ max: 2 }),
  affinitySeconds: oneOf([undefined, 60, 10_800]),
  fates: fc.array(anyEndpoint, { maxLength: 4 }),
});

/** Combines each placement of endpoints with a node port and with external IPs. */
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

/** Generates Services that share a name but live in different namespaces. */
const anyCluster: fc.Arbitrary<Cluster> = fc
  .array(anyService, { minLength: 1, maxLength: 3 })
  .map((services) => {
    const fixtures = services.map(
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
    return Object.assign(fixtures, {
      [fc.toStringMethod]: () => fixtures.map(formatFixture).join('\n'),
    });
  });

/**
 * Compares the learner's iptables rules with a model that computes the outcomes directly from the
 * list of endpoints, without any chains. For every address of a Service, a packet is sent from a
 * Pod, the node or an outside host, and must reach the expected endpoints with the expected
 * masquerading.
 */
export function testRandomClusters(): void {
  describe('Preserving the client IP', () => {
    it('routes every packet as the brief specifies, for random Services', async () => {
      await fc.assert(fc.property(anyCluster, checkCluster), { numRuns: 40 });
    });
  });
}

/** Makes the same comparison for fixed Services, under each combination of the two policies. */
export function testPolicyCombinations(): void {
  for (const internal of ['Cluster', 'Local'] as const)
    for (const external of ['Cluster', 'Local'] as const)
      it(`combines internalPolicy ${internal} with externalPolicy ${external} (rules 6 to 13)`, () => {
        for (const fixture of examples)
          checkCluster([{ name: 'web', clusterIP: '172.30.0.1', internal, external, ...fixture }]);
      });
}

function checkCluster(fixtures: Cluster): void {
  const rules = rulesFor(...fixtures);
  for (const fixture of fixtures)
    for (const port of getPorts(fixture))
      for (const [note, to, expected] of addressesOf(fixture, port)) {
        const protocol = port.protocol === 'UDP' ? 'udp' : 'tcp';
        expectOutcomes(rules, expected, note, { to, protocol });
      }
}

type Outcomes = Parameters<typeof expectOutcomes>[1];

/** Returns every address at which a port is reachable, with the expected outcomes. */
function addressesOf(
  fixture: ServiceFixture,
  port: PortFixture,
): [note: string, to: string, expected: Outcomes][] {
  const external = externalOutcomes(fixture, port);
  const policyRules = fixture.external === 'Local' ? 'Rules 12 and 13' : 'Rules 9 and 10';
  const rules = external.outside.includes('REJECT') ? 'Rule 11' : policyRules;
  const describeExternal = (kind: string) =>
    `${rules}: The destination is ${kind} with externalPolicy ${fixture.external}`;
  return [
    [
      `Rules 6 to 8: The destination is a cluster IP with internalPolicy ${fixture.internal}`,
      `${fixture.clusterIP}:${port.port}`,
      internalOutcomes(fixture, port),
    ],
    ...(port.nodePort
      ? [
          [describeExternal('a node port'), `192.168.0.2:${port.nodePort}`, external] as [
            string,
            string,
            Outcomes,
          ],
        ]
      : []),
    ...(fixture.externalIPs ?? []).map((ip): [string, string, Outcomes] => {
      return [
        describeExternal('an external address'),
        `${ip}:${port.port}`,
        { outside: external.outside },
      ];
    }),
  ];
}

function internalOutcomes({ endpoints, internal }: ServiceFixture, port: PortFixture) {
  const localOnly = internal === 'Local';
  const masqueraded = balancedOutcomes(endpoints, port, localOnly, true);
  const pod = balancedOutcomes(endpoints, port, localOnly, false);
  return { pod, node: masqueraded, outside: masqueraded };
}

function externalOutcomes({ endpoints, external }: ServiceFixture, port: PortFixture) {
  const masqueraded = balancedOutcomes(endpoints, port, false, true);
  if (external !== 'Local') return { pod: masqueraded, node: masqueraded, outside: masqueraded };
  const pod = balancedOutcomes(endpoints, port, false, false);
  return { pod, node: masqueraded, outside: balancedOutcomes(endpoints, port, true, false) };
}

function balancedOutcomes(
  endpoints: string,
  { port, target = port }: PortFixture,
  localOnly: boolean,
  masquerade: boolean,
): string[] {
  const all = endpoints.split(', ');
  if (filterUsable(all).length === 0) return ['REJECT'];
  const used = filterUsable(localOnly ? all.filter((each) => each.includes(' here ')) : all);
  if (used.length === 0) return ['DROP'];
  const share = used.length > 1 ? `${Number((100 / used.length).toFixed(1))}% ` : '';
  const outcomes = used.map((each) => {
    return `${share}to ${each.split(' ')[0]}:${target}${masquerade ? ', masqueraded' : ''}`;
  });
  return outcomes.sort();
}

function filterUsable(endpoints: readonly string[]): readonly string[] {
  const ready = endpoints.filter((each) => each.endsWith('ready'));
  return ready.length > 0 ? ready : endpoints.filter((each) => each.endsWith('leaving'));
}
