import type { Node } from 'course/kit';
import { type Assertion, expect, it } from 'vitest';
import { evictionRates, type ZoneState, zoneState } from '#exercise/controllers/node-lifecycle';
import { attachCalls, callAll, copyBack } from '#suite';
import { countNodes } from '../describe-nodes.ts';
import { node } from '../objects.ts';

/**
 * Tests `zoneState` and `evictionRates`, which slow down evictions when much of a zone is
 * unhealthy. `zone('a', 3, 2)` builds 3 ready and 2 unready nodes. Rates are in nodes per second
 * and keyed by `region/zone`, so `/a` is zone `a` with no region.
 */
export function testZones(): void {
  const zone = (name: string, ready: number, notReady: number) => [
    ...Array.from({ length: ready }, (_, i) => node(`${name}${i}`, { zone: name, ready: 'True' })),
    ...Array.from({ length: notReady }, (_, i) =>
      node(`${name}x${i}`, { zone: name, ready: 'False' }),
    ),
  ];

  it('reports Normal while most of a zone is ready', () => {
    expectStates([1, 0, 'Normal'], [5, 0, 'Normal'], [10, 5, 'Normal'], [100, 99, 'Normal']);
  });

  it('reports FullDisruption when no node is ready, even in a one-node zone', () => {
    expectStates([0, 1, 'FullDisruption'], [0, 3, 'FullDisruption'], [0, 60, 'FullDisruption']);
  });

  it('reports Normal for a zone with no nodes', () => {
    expectStates([0, 0, 'Normal']);
  });

  it('reports Normal with up to two unready nodes, as long as one is ready', () => {
    expectStates([1, 2, 'Normal'], [1, 3, 'PartialDisruption']);
  });

  it('reports PartialDisruption at exactly 55%', () => {
    expectStates(
      [9, 11, 'PartialDisruption'],
      [5, 6, 'Normal'],
      [45, 55, 'PartialDisruption'],
      [46, 54, 'Normal'],
    );
  });

  it('counts only True as ready', () => {
    expect(
      zoneState(['False', undefined, 'Unknown', 'True']),
      "Rule 5: Three of the 4 nodes aren't ready",
    ).toBe('PartialDisruption');
    expect(
      zoneState([undefined]),
      "Rule 5: The only node has no Ready condition, so it isn't ready",
    ).toBe('FullDisruption');
  });

  it('allows one node every 10 seconds in a normal zone', () => {
    expectRates(zone('a', 3, 2), 'Rule 6: The zone is Normal, and has ready nodes').toEqual({
      '/a': 0.1,
    });
    expectRates([], 'Rule 6: There are no nodes, so there are no zones').toEqual({});
  });

  it('slows a large zone and stops a small one during a partial disruption', () => {
    expectRates(
      zone('a', 20, 30),
      'Rule 6: The zone is in PartialDisruption, and has exactly 50 nodes',
    ).toEqual({
      '/a': 0,
    });
    expectRates(
      zone('a', 20, 31),
      'Rule 6: The zone is in PartialDisruption, and has 51 nodes',
    ).toEqual({ '/a': 0.01 });
  });

  it('uses the size of the zone, not of the cluster', () => {
    const nodes = [...zone('a', 1, 3), ...zone('b', 47, 0)];
    expectRates(
      nodes,
      'Rule 6: Zone `a` is in PartialDisruption and has 4 nodes. Zone `b` is Normal',
    ).toEqual({
      '/a': 0,
      '/b': 0.1,
    });
  });

  it("keeps the normal rate in a zone that is completely down, as long as another isn't", () => {
    const nodes = [...zone('a', 0, 3), ...zone('b', 1, 0)];
    expectRates(
      nodes,
      'Rule 6: Zone `a` is in FullDisruption, but zone `b` has a ready node',
    ).toEqual({ '/a': 0.1, '/b': 0.1 });
    const partly = [...zone('a', 0, 3), ...zone('b', 1, 3)];
    expectRates(
      partly,
      'Rule 6: Zone `a` is in FullDisruption. Zone `b` is in PartialDisruption, but has a ready node',
    ).toEqual({ '/a': 0.1, '/b': 0 });
  });

  it('sets every rate to 0 when all zones are completely down', () => {
    expectRates(
      [...zone('a', 0, 3), ...zone('b', 0, 1)],
      'Rule 7: No zone has a ready node',
    ).toEqual({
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
    expect(
      Object.keys(evictionRates(nodes)).sort(),
      "Rule 6: The four nodes are in four zones of readyByZone. Compared: the result's keys, sorted",
    ).toEqual(['', 'r/a', 's/', 's/a']);
  });

  it("doesn't count an excluded node as ready, or toward the zone's size", () => {
    const excluded = node('m', { zone: 'a', ready: 'True', excluded: true });
    expectRates(
      [...zone('a', 0, 2), excluded],
      'Rule 7: The only ready node is excluded, so readyByZone skips it',
    ).toEqual({ '/a': 0 });
    expectRates(
      [...zone('a', 20, 30), excluded],
      'Rule 6: Without the excluded node, which readyByZone skips, the zone has 50 nodes',
    ).toEqual({ '/a': 0 });
    const alone = node('m', { zone: 'c', ready: 'True', excluded: true });
    expectRates(
      [...zone('a', 0, 2), alone],
      'Rule 7: The only ready node is excluded, so readyByZone has no zone `c`',
    ).toEqual({ '/a': 0 });
  });

  it("doesn't modify the input array", () => {
    const statuses = ['True', 'False', undefined, 'Unknown', 'False'];
    expect(copyBack(zoneState, statuses).args[0], 'Compared: the statuses after the call').toEqual(
      statuses,
    );
  });
}

/** Checks `zoneState` for these numbers of ready and unready nodes. Shows only the wrong call. */
function expectStates(
  ...cases: (readonly [ready: number, notReady: number, state: ZoneState])[]
): void {
  const results = callAll(
    cases.map(([ready, notReady]) => ({
      on: zoneState,
      args: [[...Array(ready).fill('True'), ...Array(notReady).fill('Unknown')]],
    })),
  );
  const wrong = cases.findIndex(([, , state], i) => results[i] !== state);
  if (wrong < 0) return;
  const [ready, notReady, state] = cases[wrong]!;
  const all = ready + notReady;
  attachCalls(() => [`zoneState(statuses)  // ${ready} "True" and ${notReady} "Unknown"`]);
  const note =
    all === 0
      ? 'The zone has no nodes'
      : `The number of nodes that aren't ready is ${notReady} out of ${all} (${Number(((100 * notReady) / all).toFixed(1))}%)`;
  expect(results[wrong], `Rule 5: ${note}. Compared: the result of zoneState`).toBe(state);
}

/** Starts an assertion about `evictionRates`, whose failure counts the nodes in each state. */
function expectRates(nodes: readonly Node[], note: string): Assertion {
  attachCalls(() => [['evictionRates(nodes)', ...countNodes(nodes)].join('\n  ')]);
  const rates = evictionRates(nodes);
  const values = Object.values(rates ?? {});
  // Rule 7 can only be the cause if every rate is 0.
  const isCutOff = values.length > 0 && values.every((rate) => rate === 0);
  const cited = isCutOff ? note.replace(/^Rule 6:/, 'Rules 6 and 7:') : note;
  const keys =
    nodes.length > 0
      ? ' Keys are region/zone, and these nodes have no region, so zone `a` is "/a".'
      : '';
  return expect(rates, `${cited}.${keys} Compared: the result of evictionRates`);
}
