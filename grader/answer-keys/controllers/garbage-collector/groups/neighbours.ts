import { expect, it } from 'vitest';
import { dependents, type Facts } from '../objects.ts';
import type { World } from '../world.ts';
import { world } from './graded-world.ts';

/** A world whose objects are all in the graph. */
function makeWorld(objects: Readonly<Record<string, Facts>>): World {
  const w = world(objects);
  w.look('nobody');
  w.takeQueue();
  return w;
}

/** Whom the controller wants to look at after the news, besides those who have changed themselves. */
function takeWoken(w: World, ...changed: string[]): string[] {
  w.look('nobody');
  return w.takeQueue().filter((name) => !changed.includes(name));
}

/** Which objects are looked at again. */
export function testNeighbours(): void {
  it('queues the dependents of an object that is gone (rule 6)', () => {
    const w = makeWorld({ set: {}, x: { owners: ['set'] }, y: { owners: ['set'] }, z: {} });
    w.delete('set');
    expect(takeWoken(w, 'set')).toEqual(['x', 'y']);
    const names = 'bcdfghjklmnp'.split('');
    const many = makeWorld({ a: {}, ...dependents(names, ['a']) });
    many.delete('a');
    expect(takeWoken(many, 'a'), 'a had 12 dependents').toEqual(names);
  });

  it('queues the owners of an object that is gone (rule 6)', () => {
    const w = makeWorld({ a: {}, b: {}, c: {}, x: { owners: ['a', 'b'] } });
    w.delete('x');
    expect(takeWoken(w, 'x')).toEqual(['a', 'b']);
  });

  it('queues an owner that an object has just lost (rule 6)', () => {
    const w = makeWorld({ a: {}, b: {}, x: { owners: ['a', 'b'] } });
    w.put('x', { owners: ['b'] });
    expect(takeWoken(w, 'x')).toContain('a');
  });

  it('queues the dependents of an object that is being deleted (rule 6)', () => {
    const w = makeWorld({ set: {}, x: { owners: ['set'] } });
    w.delete('set', 'Foreground');
    expect(takeWoken(w, 'set')).toEqual(['x']);
  });

  it('records the new owners in the graph (rule 6)', () => {
    const w = makeWorld({ a: {}, b: {}, x: { owners: ['a'] } });
    w.put('x', { owners: ['b'] });
    takeWoken(w);
    w.delete('b');
    expect(takeWoken(w, 'b'), 'x has moved from owner a to b, and b is gone').toEqual(['x']);
    w.delete('a');
    expect(takeWoken(w, 'a'), 'a is gone too').toEqual([]);
  });

  it("stops treating an object as a dependent once it's gone (rule 6)", () => {
    const w = makeWorld({ a: {}, x: { owners: ['a'] } });
    w.delete('x');
    takeWoken(w);
    w.delete('a');
    expect(takeWoken(w, 'a'), 'x was deleted first, then a').toEqual([]);
  });
}
