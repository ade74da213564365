import * as fc from 'fast-check';
import { it } from 'vitest';
import { casesOf } from '#cases';
import { oneOf } from '#lifelike';
import { ClusterDns } from '#reference/addons/cluster-dns';
import { formatAnswer } from '../format-answer.ts';
import { createDnsServer, expectAnswer } from '../harness.ts';
import { type ClusterState, externalName, pod, service, servicePorts, slice } from '../objects.ts';

/**
 * A random cluster and the queries to run against it. Objects are in the shorthand that the
 * builders in objects.ts accept.
 */
interface Case {
  readonly services: readonly (readonly [key: string, address: string])[];
  readonly slices: readonly (readonly [serviceKey: string, endpoints: string, port: string])[];
  readonly pods: readonly (readonly [key: string, address: string])[];
  readonly questions: readonly (readonly [name: string, type: string])[];
}

const namespaces = ['shop', 'shop2', 'my-shop'];
const names = ['web', 'web2', 'we', 'constructor'];
const anyKey = fc.tuple(oneOf(namespaces), oneOf(names)).map((parts) => parts.join('/'));
const anyAddress = oneOf(['10.244.1.4', '10.244.1.40', '10.244.11.4', '10.24.41.4', 'fd00::4']);
const anyEndpoint = fc
  .tuple(anyAddress, oneOf(['-', 'web-1', 'web-10']), oneOf(['', 'sick', 'unknown', 'leaving']))
  .map((parts) => parts.join(' ').trimEnd());
/** All addresses in a slice belong to the same IP family. */
const anyEndpoints = fc
  .array(anyEndpoint, { maxLength: 4 })
  .map((all) => all.filter((each) => each.includes(':') === all[0]!.includes(':')).join(', '));
const anyPort = oneOf(['http 80', 'http 18080', 'http2 80', 'dns 53 UDP']);
const anyOwner = fc.tuple(oneOf(names), oneOf(namespaces)).map((parts) => parts.join('.'));
const anyQuery = fc.tuple(
  fc.oneof(
    anyOwner.map((owner) => `${owner}.svc`),
    fc
      .tuple(oneOf(['web-1', 'web-10', '10-244-1-4']), anyOwner)
      .map((all) => `${all.join('.')}.svc`),
    fc.tuple(oneOf(['_http._tcp', '_dns._udp']), anyOwner).map((all) => `${all.join('.')}.svc`),
    fc
      .tuple(oneOf(['10-244-1-4', 'fd00--4']), oneOf(namespaces))
      .map((all) => `${all.join('.')}.pod`),
  ),
  oneOf(['A', 'SRV', 'AAAA']),
);
const anyCase: fc.Arbitrary<Case> = fc.record({
  services: fc.uniqueArray(
    fc.tuple(anyKey, oneOf(['None', 'None', '10.96.0.7', '10.96.0.70 fd00::7', 'api.example'])),
    { selector: ([key]) => key, minLength: 4, maxLength: 12 },
  ),
  slices: fc.array(fc.tuple(anyKey, anyEndpoints, anyPort), { minLength: 4, maxLength: 16 }),
  pods: fc.uniqueArray(fc.tuple(anyKey, anyAddress), { selector: ([key]) => key, maxLength: 12 }),
  questions: fc.array(anyQuery, { minLength: 1, maxLength: 6 }),
});

/** Tests random clusters in which many names share a prefix (rules 1 to 13). */
export function testRandomClusters(): void {
  it('answers random queries in random clusters', async () => {
    const property = fc.property(casesOf(anyCase, 5), (cases) => {
      for (const { questions, ...objects } of cases) {
        const { query, listers } = createDnsServer(toClusterState(objects));
        const reference = new ClusterDns(listers);
        for (const [name, type] of questions) {
          const full = `${name}.cluster.local`;
          const expected = formatAnswer(reference.answer(full, type));
          expectAnswer(query(full, type), getRules(name)).toBe(expected);
        }
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Returns the rules that cover this kind of name. */
function getRules(name: string): string {
  if (name.endsWith('.pod')) return 'Rule 13';
  return name.startsWith('_') ? 'Rules 10 and 11' : 'Rules 3 to 9 and 12';
}

function toClusterState({ services, slices, pods }: Omit<Case, 'questions'>): ClusterState {
  return {
    services: services.map(([key, address], i) =>
      address.includes('example')
        ? externalName(key, address)
        : service(key, makeUnique(address, i), { ports: servicePorts('http 80', 'dns 53 UDP') }),
    ),
    endpointSlices: slices.map(([serviceKey, endpoints, port], i) => {
      const { metadata, ...rest } = slice(serviceKey, endpoints, [port]);
      return { metadata: { ...metadata, name: `${serviceKey.split('/')[1]}-${i}` }, ...rest };
    }),
    pods: pods.map(([key, address]) => pod(key, address)),
  };
}

/** Derives distinct addresses from the index, so that no two Services share a cluster IP. */
function makeUnique(addresses: string, i: number): string {
  return addresses.replace('10.96.0.', `10.96.${i}.`).replace('fd00::', `fd00::${i + 1}:`);
}
