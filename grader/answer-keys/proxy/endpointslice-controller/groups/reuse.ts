import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { EndpointSliceController, planSlices } from '#exercise/proxy/endpointslice-controller';
import { attachCalls, copyBack } from '#suite';
import {
  anyPackingCase,
  applyChanges,
  countChanges,
  describePackingCase,
  existingSlices,
  formatPodsAfter,
  type PackingCase,
} from '../arbitraries/packing-cases.ts';
import { callEach } from '../call-each.ts';
import { ControllerHarness } from '../harness.ts';
import {
  endpoint,
  endpoints,
  formatChanges,
  formatEndpoints,
  formatSlicePods,
  on8080,
  on9090,
  pod,
  reverseFields,
  slice,
  targets,
  web,
  webLabels,
} from '../objects.ts';
import { compared, plan } from '../pack.ts';

type Slices = Parameters<typeof planSlices>[3];

/**
 * Tests that `planSlices` rewrites an unused EndpointSlice instead of deleting it and creating
 * another. Each letter is a Pod: `plan(targets('c', on9090), [slice('s', 'ab')])` computes the
 * writes when only c exists, on port 9090, and slice `s` still lists a and b. The default port is
 * 8080, and a slice holds 4 Pods.
 */
export function testReuse(): void {
  describe('Reuse', () => {
    it('reuses a slice whose ports are no longer in use', () => {
      const changes = plan(targets('c', on9090), [slice('s', 'ab')]);
      const note = 'Slice s is unused, and Pod c needs a new slice, so the two are paired.';
      const rule =
        changes.update.length > 0 && changes.create.length + changes.delete.length > 0 ? 13 : 11;
      expect(formatChanges(changes), `Rule ${rule}: ${note} ${compared.writes}`).toEqual([
        'update s with c on port 9090',
      ]);
      expect(changes, `Rule 11: ${note} Compared: the result of planSlices`).toEqual({
        create: [],
        update: [slice('s', 'c', { ports: on9090 })],
        delete: [],
      });
    });

    it('creates the new slices that are left over', () => {
      const { create, update } = plan(targets('abcdef', on9090), [slice('s', 'a')]);
      const message = 'Rules 13 and 11: The 6 Pods need two new slices, and one slice is unused.';
      expect(
        { created: create.length, updated: update.length },
        `${message} Compared: the number of slices to create and update`,
      ).toEqual({
        created: 1,
        updated: 1,
      });
      expect(
        formatSlicePods(...create, ...update),
        `${message} Compared: the Pods in all written slices`,
      ).toBe('a, b, c, d, e, f');
    });

    it('reuses every unused slice if there are enough new ones', () => {
      const changes = plan(targets('abcdefgh', on9090), [slice('s', 'a'), slice('t', 'b')]);
      expect(
        countChanges(changes),
        `Rule 11: The 8 Pods need two new slices, and two slices are unused. ${compared.sizes}`,
      ).toEqual({
        create: [],
        update: [4, 4],
        deleted: 0,
      });
    });

    it('deletes the unused slices that are left over', () => {
      const slices = [slice('s', 'ab'), slice('t', 'cd'), slice('u', 'ef')];
      const changes = plan(targets('ghi'), slices);
      const note = 'Three slices are unused, and one new slice is needed.';
      expect(changes.create, `Rule 11: ${note} Compared: the slices to create`).toEqual([]);
      expect(
        changes.update.map((each) => formatSlicePods(each)),
        `Rule 11: ${note} ${compared.updatedPods}`,
      ).toEqual(['g, h, i']);
      expect(
        changes.delete.length,
        `Rule 13: ${note} Compared: the number of slices to delete`,
      ).toBe(2);
      const names = [...changes.update, ...changes.delete].map(({ metadata }) => metadata.name);
      expect(
        names.sort(),
        `Rules 11 and 13: ${note} Compared: the names in update and delete together`,
      ).toEqual(['s', 't', 'u']);
    });

    it('deletes all unused slices when there is nothing to create', () => {
      const slices = [slice('s', 'a'), slice('t', 'b', { ports: on9090 })];
      expect(
        formatChanges(plan(targets('a'), slices)),
        `Rule 13: Slice t is unused, and no new slice is needed. ${compared.writes}`,
      ).toEqual(['delete t']);
    });

    it('turns one slice into the empty slice when there are no Pods', () => {
      const changes = plan([], [slice('s', 'a')]);
      expect(
        formatChanges(changes),
        `Rule 11: Slice s is unused. With no Pods, planSlices asks for one new, empty slice. ${compared.writes}`,
      ).toEqual(['update s with no Pods and no ports']);
    });

    it("doesn't write a slice that already matches the new one", () => {
      const noPorts = { ports: [] };
      const note = 'With no Pods, planSlices asks for one new, empty slice.';
      expect(
        formatChanges(plan([], [slice('s', '', noPorts)])),
        `Rule 12: ${note} The unused s already equals it. ${compared.writes}`,
      ).toEqual([]);
      const stored = plan([], [reverseFields(slice('s', '', noPorts))]);
      expect(
        formatChanges(stored),
        `Rule 12: ${note} The unused s equals it, with its fields in a different order. ${compared.writes}`,
      ).toEqual([]);
      const two = plan([], [slice('s', '', noPorts), slice('t', '', noPorts)]);
      expect(
        countChanges(two),
        `Rules 12 and 13: ${note} Both unused slices equal it. ${compared.sizes}`,
      ).toEqual({
        create: [],
        update: [],
        deleted: 1,
      });
      const labels = { ...webLabels, team: 'a' };
      const other = plan([], [slice('s', '', { ports: [], labels })]);
      expect(
        formatChanges(other),
        `Rule 12: ${note} The unused s differs from it in one label. ${compared.writes}`,
      ).toEqual(['update s with no Pods and no ports']);
    });

    it("doesn't modify its arguments", () => {
      const slices = [slice('s', 'ab'), slice('t', 'cd'), slice('u', 'e', { ports: on9090 })];
      const input = [web(), 'IPv4', targets('fghij'), slices, 4];
      const { args } = copyBack(planSlices, ...structuredClone(input));
      expect(
        args,
        'The arguments must not be modified. Compared: the arguments of planSlices after the call',
      ).toEqual(input);
    });

    it('writes only one of three slices when one of 250 Pods fails', () => {
      const pods = Array.from({ length: 250 }, (_, i) => pod(`p${i}`));
      const harness = new ControllerHarness(EndpointSliceController, {
        services: [web()],
        pods,
        hasStaticNodes: true,
      });
      expect(
        harness.sync(),
        'Rule 10: There are 250 new Pods, and max is 100. Compared: the number of writes in the first sync',
      ).toHaveLength(3);
      harness.cluster.server.place('pods', pod('p7', { ready: 'False' }));
      expect(
        harness.deliverAndSync(),
        'Rule 7: One of the 250 Pods is no longer ready. Compared: the number of writes in the second sync',
      ).toHaveLength(1);
      expect(
        harness.deliverAndSync(),
        'Rule 7: Nothing has changed since the second sync. Compared: the writes of the third sync',
      ).toEqual([]);
      const ready = harness.endpoints().filter(({ conditions }) => conditions?.ready);
      expect(
        ready.length,
        'Rules 3 and 5: One of the 250 Pods is no longer ready. Compared: the number of ready endpoints in all slices',
      ).toBe(249);
    });

    it('keeps the resourceVersion, so that an update from a stale cache is rejected', () => {
      const harness = new ControllerHarness(EndpointSliceController, {
        services: [web()],
        slices: [slice('s', 'a')],
        pods: [pod('b')],
      });
      const { server } = harness.cluster;
      const stored = server.get('endpointslices', 'default', 's');
      server.update('endpointslices', { ...stored, endpoints: [] });
      expect(
        harness.sync(),
        'Rule 11: Another client changed the unused slice s, so the cached resourceVersion, which rewriteSlice keeps, is stale. Compared: the writes of sync, and what it throws',
      ).toEqual(['update s with b, rejected with 409', 'throws 409']);
    });

    it('has nothing left to write on a second run, for random Pods', async () => {
      const property = fc.property(casesOf(anyPackingCase, 60), (cases) => {
        const before = cases.map((testCase) => existingSlices(testCase, slice));
        const planAll = (slices: readonly Slices[]) =>
          callEach(
            planSlices,
            cases.map((testCase, i) => [
              web(),
              'IPv4',
              targetsOf(testCase),
              slices[i],
              testCase.max,
            ]),
          );
        const changes = planAll(before);
        const again = planAll(before.map((slices, i) => applyChanges(slices, changes[i]!)));
        for (const [i, testCase] of cases.entries()) {
          const description = `${describePackingCase(testCase)} Every other Pod serves on 9090.`;
          const counts = countChanges(again[i]!);
          if (counts.create.length + counts.update.length + counts.deleted === 0) continue;
          attachCalls(() => formatChanges(changes[i]!).map((write) => `first run: ${write}`));
          expect(
            formatPodsAfter(before[i]!, changes[i]!),
            `Rule 11: The first run must write each new slice exactly once. ${description} Compared: the Pods in all slices after the first run`,
          ).toBe(formatEndpoints(endpoints(testCase.now)));
          const message = `Rules 7 and 12: planSlices runs again after its first writes were applied. ${description} ${compared.sizes}`;
          expect(counts, message).toEqual({ create: [], update: [], deleted: 0 });
        }
      });
      await fc.assert(property, { numRuns: 1 });
    });
  });
}

function targetsOf({ now }: PackingCase) {
  return endpoints(now, endpoint).map((each, i) => ({
    ports: i % 2 ? on9090 : on8080,
    endpoint: each,
  }));
}
