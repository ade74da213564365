import { describe, expect, it } from 'vitest';
import {
  endpoint,
  endpoints,
  formatChanges,
  on8080,
  on9090,
  slice,
  targets,
  web,
  webLabels,
} from '../objects.ts';
import { planSlices } from '../reference.ts';

type Slices = Parameters<typeof planSlices>[3];

describe('planSlices', () => {
  const plan = (list: ReturnType<typeof targets>, existing: Slices = [], max = 4) =>
    planSlices(web(), 'IPv4', list, existing, max);
  const plannedWrites = (...args: Parameters<typeof plan>) => formatChanges(plan(...args));

  it('puts Pods with different ports in different slices', () => {
    const list = [...targets('a'), ...targets('b', on9090), ...targets('c')];
    expect(plannedWrites(list)).toEqual([
      'create a slice with a, c',
      'create a slice with b on port 9090',
    ]);
  });

  it("creates a slice with the Service's metadata, the ports and the endpoints", () => {
    const { create } = planSlices(web(), 'IPv6', targets('a'), [], 4);
    expect(create).toEqual([
      {
        metadata: {
          generateName: 'web-',
          namespace: 'default',
          labels: webLabels,
          ownerReferences: [
            {
              apiVersion: 'v1',
              kind: 'Service',
              name: 'web',
              uid: 'u-web',
              controller: true,
              blockOwnerDeletion: true,
            },
          ],
        },
        addressType: 'IPv6',
        ports: on8080,
        endpoints: endpoints('a', endpoint),
      },
    ]);
  });

  it('packs each set of ports into its own slices', () => {
    const existing = [slice('s', 'a'), slice('t', 'b', { ports: on9090 })];
    const list = [...targets('ac'), ...targets('b', on9090)];
    expect(plannedWrites(list, existing)).toEqual(['update s with a, c']);
  });

  it('limits the size of each slice to max', () => {
    const { create } = plan(targets('abc'), [], 2);
    const sizes = create.map((each) => each.endpoints.length).sort();
    expect(sizes).toEqual([1, 2]);
  });

  it('creates one empty slice when there are no Pods', () => {
    expect(plannedWrites([])).toEqual(['create a slice with no Pods and no ports']);
  });

  it('deletes a slice owned by an earlier Service of the same name instead of reusing it', () => {
    const existing = [slice('s', 'a', { owner: 'u-old' })];
    expect(plannedWrites(targets('a'), existing)).toEqual(['create a slice with a', 'delete s']);
    expect(plannedWrites([], existing)).toEqual([
      'create a slice with no Pods and no ports',
      'delete s',
    ]);
  });

  it('deletes a slice that has no owner', () => {
    const owned = slice('s', 'a');
    const { ownerReferences: _, ...metadata } = owned.metadata;
    expect(plannedWrites(targets('a'), [{ ...owned, metadata }])).toEqual([
      'create a slice with a',
      'delete s',
    ]);
  });

  it("doesn't use an earlier Service's empty slice as the placeholder", () => {
    const existing = [slice('s', 'b'), slice('t', '', { ports: [], owner: 'u-old' })];
    expect(plannedWrites([], existing)).toEqual(['delete t', 'update s with no Pods and no ports']);
  });
});
