import { expect, it } from 'vitest';
import { OwnershipGraph } from '#exercise/controllers/garbage-collector';
import { batch } from '#suite';

/** Builds a graph from a map of uids to owner uids. */
function createGraph(owners: Readonly<Record<string, readonly string[]>>): OwnershipGraph {
  const graph = new OwnershipGraph();
  for (const [uid, ownerUids] of Object.entries(owners)) graph.setOwners(uid, ownerUids);
  return graph;
}

/** Tests `OwnershipGraph`. */
export function testGraph(): void {
  it('looks up both owners and dependents (rules 4 and 5)', () => {
    const graph = createGraph({ pod: ['set'] });
    expect(graph.ownersOf('pod')).toEqual(['set']);
    expect(graph.dependentsOf('set')).toEqual(['pod']);
  });

  it('returns empty arrays for an object with no owners or dependents (rule 5)', () => {
    const graph = createGraph({ set: [], pod: ['set'] });
    expect(graph.ownersOf('set')).toEqual([]);
    expect(graph.dependentsOf('pod')).toEqual([]);
    expect(graph.ownersOf('x'), 'The graph has never seen x').toEqual([]);
    expect(graph.dependentsOf('x'), 'The graph has never seen x').toEqual([]);
  });

  it('supports several owners per object and several dependents per owner (rule 5)', () => {
    const graph = createGraph({ x: ['a', 'b'], y: ['b'], z: ['c'] });
    expect(graph.ownersOf('x').sort(), 'Compared: the result of ownersOf, sorted').toEqual([
      'a',
      'b',
    ]);
    expect(graph.dependentsOf('b').sort(), 'Compared: the result of dependentsOf, sorted').toEqual([
      'x',
      'y',
    ]);
    expect(graph.dependentsOf('a')).toEqual(['x']);
    const pods = Array.from({ length: 300 }, (_, number) => `pod ${number}`);
    batch(
      graph,
      pods.map((pod) => ['setOwners', pod, ['set']]),
    );
    expect(
      graph.dependentsOf('set').length,
      'The set owns 300 Pods. Compared: the length of the result of dependentsOf',
    ).toBe(300);
  });

  it('replaces the old owners with the new ones (rule 4)', () => {
    const graph = createGraph({ x: ['a', 'b'], y: ['a'] });
    graph.setOwners('x', ['b', 'c']);
    expect(
      graph.ownersOf('x').sort(),
      'The owners of x changed from a and b to b and c. Compared: the result of ownersOf, sorted',
    ).toEqual(['b', 'c']);
    expect(graph.dependentsOf('a'), 'The owner a has lost x, but still owns y').toEqual(['y']);
    expect(graph.dependentsOf('b'), 'The owners of x changed from a and b to b and c').toEqual([
      'x',
    ]);
    expect(graph.dependentsOf('c'), 'The owners of x changed from a and b to b and c').toEqual([
      'x',
    ]);
    graph.setOwners('x', []);
    expect(graph.ownersOf('x'), 'The object x no longer has any owners').toEqual([]);
    expect(graph.dependentsOf('b'), 'The object x no longer has any owners').toEqual([]);
  });

  it('returns only direct owners and dependents (rule 5)', () => {
    const graph = createGraph({ set: ['deployment'], pod: ['set'] });
    expect(graph.ownersOf('pod')).toEqual(['set']);
    expect(graph.dependentsOf('deployment')).toEqual(['set']);
  });

  it('keeps the dependents of a deleted owner in the graph (rules 4 and 5)', () => {
    const graph = createGraph({ set: ['deployment'], pod: ['set'] });
    graph.setOwners('set', []);
    expect(
      graph.dependentsOf('set'),
      'The object set lost its own owners, but pod still refers to it',
    ).toEqual(['pod']);
    expect(
      graph.dependentsOf('deployment'),
      'Rule 4: The object set no longer has any owners',
    ).toEqual([]);
  });

  it('supports objects that own each other (rule 5)', () => {
    const graph = createGraph({ a: ['b'], b: ['a'] });
    expect(graph.ownersOf('a')).toEqual(['b']);
    expect(graph.dependentsOf('a')).toEqual(['b']);
  });

  it("returns an owner only once if it's listed twice (rule 5)", () => {
    const graph = createGraph({ x: ['a', 'a'] });
    expect(graph.ownersOf('x')).toEqual(['a']);
    expect(graph.dependentsOf('a')).toEqual(['x']);
    graph.setOwners('x', []);
    expect(graph.dependentsOf('a'), 'Rule 4: The object x no longer has any owners').toEqual([]);
  });

  it('accepts any string as a uid', () => {
    const graph = createGraph({ constructor: ['__proto__'] });
    expect(
      graph.ownersOf('constructor'),
      'Rule 5: This uid is also a property that every plain object inherits',
    ).toEqual(['__proto__']);
    expect(
      graph.dependentsOf('__proto__'),
      'Rule 5: This uid is also a property that every plain object inherits',
    ).toEqual(['constructor']);
    expect(
      graph.ownersOf('toString'),
      'Rule 5: This uid is also a property that every plain object inherits',
    ).toEqual([]);
    expect(
      graph.dependentsOf('toString'),
      'Rule 5: This uid is also a property that every plain object inherits',
    ).toEqual([]);
  });
}
