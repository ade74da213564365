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
    expect({ owners: graph.ownersOf('pod'), dependents: graph.dependentsOf('set') }).toEqual({
      owners: ['set'],
      dependents: ['pod'],
    });
  });

  it('returns empty arrays for an object with no owners or dependents (rule 5)', () => {
    const graph = createGraph({ set: [], pod: ['set'] });
    expect({ owners: graph.ownersOf('set'), dependents: graph.dependentsOf('pod') }).toEqual({
      owners: [],
      dependents: [],
    });
    expect(
      { owners: graph.ownersOf('x'), dependents: graph.dependentsOf('x') },
      'the graph has never seen x',
    ).toEqual({ owners: [], dependents: [] });
  });

  it('supports several owners per object and several dependents per owner (rule 5)', () => {
    const graph = createGraph({ x: ['a', 'b'], y: ['b'], z: ['c'] });
    expect(graph.ownersOf('x').sort()).toEqual(['a', 'b']);
    expect(graph.dependentsOf('b').sort()).toEqual(['x', 'y']);
    expect(graph.dependentsOf('a')).toEqual(['x']);
    const pods = Array.from({ length: 300 }, (_, number) => `pod ${number}`);
    batch(
      graph,
      pods.map((pod) => ['setOwners', pod, ['set']]),
    );
    expect(graph.dependentsOf('set').length, 'a set with 300 Pods').toBe(300);
  });

  it('replaces the old owners with the new ones (rule 4)', () => {
    const graph = createGraph({ x: ['a', 'b'], y: ['a'] });
    graph.setOwners('x', ['b', 'c']);
    expect(graph.ownersOf('x').sort(), 'first a and b, then b and c').toEqual(['b', 'c']);
    const dependents = ['a', 'b', 'c'].map((uid) => graph.dependentsOf(uid));
    expect(dependents, 'the dependents of a, b and c').toEqual([['y'], ['x'], ['x']]);
    graph.setOwners('x', []);
    expect(
      { owners: graph.ownersOf('x'), dependents: graph.dependentsOf('b') },
      'then no owners',
    ).toEqual({ owners: [], dependents: [] });
  });

  it('returns only direct owners and dependents (rule 5)', () => {
    const graph = createGraph({ set: ['deployment'], pod: ['set'] });
    expect({ owners: graph.ownersOf('pod'), dependents: graph.dependentsOf('deployment') }).toEqual(
      { owners: ['set'], dependents: ['set'] },
    );
  });

  it('keeps the dependents of a deleted owner in the graph (rules 4 and 5)', () => {
    const graph = createGraph({ set: ['deployment'], pod: ['set'] });
    graph.setOwners('set', []);
    expect([graph.dependentsOf('set'), graph.dependentsOf('deployment')]).toEqual([['pod'], []]);
  });

  it('supports objects that own each other (rule 5)', () => {
    const graph = createGraph({ a: ['b'], b: ['a'] });
    expect({ owners: graph.ownersOf('a'), dependents: graph.dependentsOf('a') }).toEqual({
      owners: ['b'],
      dependents: ['b'],
    });
  });

  it("returns an owner only once if it's listed twice (rule 5)", () => {
    const graph = createGraph({ x: ['a', 'a'] });
    expect({ owners: graph.ownersOf('x'), dependents: graph.dependentsOf('a') }).toEqual({
      owners: ['a'],
      dependents: ['x'],
    });
    graph.setOwners('x', []);
    expect(graph.dependentsOf('a'), 'x no longer has any owners').toEqual([]);
  });

  it('accepts any string as a uid', () => {
    const graph = createGraph({ constructor: ['__proto__'] });
    expect({
      owners: graph.ownersOf('constructor'),
      dependents: graph.dependentsOf('__proto__'),
    }).toEqual({ owners: ['__proto__'], dependents: ['constructor'] });
    expect({
      owners: graph.ownersOf('toString'),
      dependents: graph.dependentsOf('toString'),
    }).toEqual({ owners: [], dependents: [] });
  });
}
