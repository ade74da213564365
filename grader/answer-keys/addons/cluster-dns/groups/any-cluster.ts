import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { oneOf } from '#lifelike';
import { ClusterDns } from '#reference/addons/cluster-dns';
import { nameServer } from '../ask.ts';
import { externalName, pod, service, servicePorts, slice, type World } from '../objects.ts';
import { tellAnswer } from '../tell-answer.ts';

/** Objects in short, as their makers take them. */
interface Case {
  readonly services: readonly (readonly [key: string, address: string])[];
  readonly slices: readonly (readonly [of: string, endpoints: string, port: string])[];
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
/** All addresses of a slice are of one family. */
const anyEndpoints = fc
  .array(anyEndpoint, { maxLength: 4 })
  .map((all) => all.filter((each) => each.includes(':') === all[0]!.includes(':')).join(', '));
const anyPort = oneOf(['http 80', 'http 18080', 'http2 80', 'dns 53 UDP']);
const anyOwner = fc.tuple(oneOf(names), oneOf(namespaces)).map((parts) => parts.join('.'));
const anyQuestion = fc.tuple(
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
  questions: fc.array(anyQuestion, { minLength: 1, maxLength: 6 }),
});

/** Clusters in which many names begin alike (rules 1 to 13). */
export function anyCluster(): void {
  it('answers random queries in random clusters', () => {
    const property = fc.property(casesOf(anyCase, 5), (cases) => {
      for (const { questions, ...objects } of cases) {
        const { ask, shelves } = nameServer(worldOf(objects));
        const reference = new ClusterDns(shelves);
        for (const [name, type] of questions) {
          const full = `${name}.cluster.local`;
          const expected = tellAnswer(reference.answer(full, type));
          expect(ask(full, type), `rules 3 to 13: ${full}, ${type}`).toBe(expected);
        }
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}

function worldOf({ services, slices, pods }: Omit<Case, 'questions'>): World {
  return {
    services: services.map(([key, address], i) =>
      address.includes('example')
        ? externalName(key, address)
        : service(key, makeUnique(address, i), { ports: servicePorts('http 80', 'dns 53 UDP') }),
    ),
    endpointSlices: slices.map(([of, endpoints, port], i) => {
      const { metadata, ...rest } = slice(of, endpoints, [port]);
      return { metadata: { ...metadata, name: `${of.split('/')[1]}-${i}` }, ...rest };
    }),
    pods: pods.map(([key, address]) => pod(key, address)),
  };
}

/** No two Services have one cluster IP. */
function makeUnique(addresses: string, i: number): string {
  return addresses.replace('10.96.0.', `10.96.${i}.`).replace('fd00::', `fd00::${i + 1}:`);
}
