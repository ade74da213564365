import { describe, expect, it } from 'vitest';
import {
  endpoint,
  endpoints,
  on8080,
  on9090,
  slice,
  targets,
  told,
  web,
  webLabels,
} from '../objects.ts';
import { planSlices } from '../reference.ts';

type Slices = Parameters<typeof planSlices>[3];

describe('Planning', () => {
  const plan = (list: ReturnType<typeof targets>, existing: Slices = [], max = 4) =>
    planSlices(web(), 'IPv4', list, existing, max);
  const planned = (...args: Parameters<typeof plan>) => told(plan(...args));

  it('different ports, different slices', () => {
    const list = [...targets('a'), ...targets('b', on9090), ...targets('c')];
    expect(planned(list)).toEqual([
      'create a slice with a, c',
      'create a slice with b on port 9090',
    ]);
  });

  it('a new slice is that of newSlice, with its Pods', () => {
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

  it('each set of ports has its own slices and room', () => {
    const existing = [slice('s', 'a'), slice('t', 'b', { ports: on9090 })];
    const list = [...targets('ac'), ...targets('b', on9090)];
    expect(planned(list, existing)).toEqual(['update s with a, c']);
  });

  it('max counts for each set of ports', () => {
    const { create } = plan(targets('abc'), [], 2);
    const sizes = create.map((each) => each.endpoints.length).sort();
    expect(sizes).toEqual([1, 2]);
  });

  it('without Pods there is one empty slice', () => {
    expect(planned([])).toEqual(['create a slice with no Pods and no ports']);
  });

  it('a slice of an older Service of this name goes, unused', () => {
    const existing = [slice('s', 'a', { owner: 'u-old' })];
    expect(planned(targets('a'), existing)).toEqual(['create a slice with a', 'delete s']);
    expect(planned([], existing)).toEqual(['create a slice with no Pods and no ports', 'delete s']);
  });

  it('one without any owner is not owned', () => {
    const one = slice('s', 'a');
    const { ownerReferences: _, ...metadata } = one.metadata;
    expect(planned(targets('a'), [{ ...one, metadata }])).toEqual([
      'create a slice with a',
      'delete s',
    ]);
  });

  it('it does not stand in for the empty one either', () => {
    const existing = [slice('s', 'b'), slice('t', '', { ports: [], owner: 'u-old' })];
    expect(planned([], existing)).toEqual(['delete t', 'update s with no Pods and no ports']);
  });
});
