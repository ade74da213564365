import { expect, it } from 'vitest';
import { evictionRates, zoneState } from '#exercise/controllers/node-lifecycle';
import { batch, copyBack } from '#suite';
import { node } from '../objects.ts';

/**
 * Tests `zoneState` and `evictionRates`, which slow down evictions when much of a zone is
 * unhealthy. `zone('a', 3, 2)` builds 3 ready and 2 unready nodes. Rates are in nodes per second
 * and keyed by `region/zone`, so `/a` is zone `a` with no region.
 */
export function testZones(): void {
  /** Returns the zone state for each pair of ready and unready node counts. */
  const states = (...counts: [ready: number, not: number][]) =>
    batch(
      zoneState,
      counts.map(([ready, notReady]) => [
        [...Array(ready).fill('True'), ...Array(notReady).fill('Unknown')],
      ]),
    ).map((each) => ('value' in each ? each.value : each.error));
  const zone = (name: string, ready: number, notReady: number) => [
    ...Array.from({ length: ready }, (_, i) => node(`${name}${i}`, { zone: name, ready: 'True' })),
    ...Array.from({ length: notReady }, (_, i) =>
      node(`${name}x${i}`, { zone: name, ready: 'False' }),
    ),
  ];

  it('reports Normal while most of a zone is ready', () => {
    expect(states([1, 0], [5, 0], [10, 5], [100, 99]), 'Rule 5').toEqual([
      'Normal',
      'Normal',
      'Normal',
      'Normal',
    ]);
  });

  it('reports FullDisruption when no node is ready, even in a one-node zone', () => {
    expect(states([0, 1], [0, 3], [0, 60]), 'Rule 5').toEqual([
      'FullDisruption',
      'FullDisruption',
      'FullDisruption',
    ]);
  });

  it('reports Normal for a zone with no nodes', () => {
    expect(states([0, 0]), 'Rule 5').toEqual(['Normal']);
  });

  it('reports Normal with up to two unready nodes, as long as one is ready', () => {
    expect(states([1, 2], [1, 3]), 'Rule 5').toEqual(['Normal', 'PartialDisruption']);
  });

  it('reports PartialDisruption at exactly 55%', () => {
    const message = 'Rule 5: 11 of 20, 6 of 11, 55 of 100 and 54 of 100 are not ready';
    expect(states([9, 11], [5, 6], [45, 55], [46, 54]), message).toEqual([
      'PartialDisruption',
      'Normal',
      'PartialDisruption',
      'Normal',
    ]);
  });

  it('counts only True as ready', () => {
    expect(zoneState(['False', undefined, 'Unknown', 'True']), 'Rule 5').toBe('PartialDisruption');
    expect(zoneState([undefined]), 'Rule 5').toBe('FullDisruption');
  });

  it('allows one node every 10 seconds in a normal zone', () => {
    expect(evictionRates(zone('a', 3, 2)), 'Rule 6').toEqual({ '/a': 0.1 });
    expect(evictionRates([]), 'Rule 6, no nodes').toEqual({});
  });

  it('slows a large zone and stops a small one during a partial disruption', () => {
    expect(evictionRates(zone('a', 20, 30)), 'Rule 6: a zone of 50 nodes is small').toEqual({
      '/a': 0,
    });
    expect(evictionRates(zone('a', 20, 31)), 'Rule 6: 51 nodes').toEqual({ '/a': 0.01 });
  });

  it('uses the size of the zone, not of the cluster', () => {
    const nodes = [...zone('a', 1, 3), ...zone('b', 47, 0)];
    expect(evictionRates(nodes), 'Rule 6: zone a has 4 of 51 nodes').toEqual({
      '/a': 0,
      '/b': 0.1,
    });
  });

  it("keeps the normal rate in a zone that is completely down, as long as another isn't", () => {
    const nodes = [...zone('a', 0, 3), ...zone('b', 1, 0)];
    expect(evictionRates(nodes), 'Rule 6').toEqual({ '/a': 0.1, '/b': 0.1 });
    const partly = [...zone('a', 0, 3), ...zone('b', 1, 3)];
    expect(evictionRates(partly), 'Rule 6').toEqual({ '/a': 0.1, '/b': 0 });
  });

  it('sets every rate to 0 when all zones are completely down', () => {
    expect(evictionRates([...zone('a', 0, 3), ...zone('b', 0, 1)]), 'Rule 7').toEqual({
      '/a': 0,
      '/b': 0,
    });
  });

  it('identifies a zone by both region and zone', () => {
    const nodes = [
      node('n1', { region: 'r', zone: 'a', ready: 'True' }),
      node('n2', { region: 's', zone: 'a', ready: 'True' }),
      node('n3', { region: 's', ready: 'True' }),
      node('n4', { ready: 'True' }),
    ];
    expect(Object.keys(evictionRates(nodes)).sort(), 'Rule 6').toEqual(['', 'r/a', 's/', 's/a']);
  });

  it("doesn't count an excluded node as ready, or toward the zone's size", () => {
    const excluded = node('m', { zone: 'a', ready: 'True', excluded: true });
    expect(evictionRates([...zone('a', 0, 2), excluded]), 'Rule 7').toEqual({ '/a': 0 });
    expect(evictionRates([...zone('a', 20, 30), excluded]), 'Rule 6: size').toEqual({ '/a': 0 });
    const alone = node('m', { zone: 'c', ready: 'True', excluded: true });
    expect(
      evictionRates([...zone('a', 0, 2), alone]),
      'Rule 7: the excluded node is alone in its zone',
    ).toEqual({ '/a': 0 });
  });

  it("doesn't modify the input array", () => {
    const statuses = ['True', 'False', undefined, 'Unknown', 'False'];
    expect(copyBack(zoneState, statuses).args[0]).toEqual(statuses);
  });
}
