// Objects cross the boundary as copies. These tests run beside the learner's code, where two calls can meet the same object.
import type { Pod, Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, runBeside } from '#suite';
import { createApiError, createPod } from '../fake-server.ts';
import { makeSyncedInformer } from './make-parts.ts';
import { playHistories } from './play-beside.ts';

export function checkSharedObjects(): void {
  it('lets a handler use `this` in onUpdate and onDelete, and keep the objects', () => {
    const { informer, server } = makeSyncedInformer('d/a');
    const keeper = runBeside(informer, makeKeeper);
    attachCalls(() => [
      'informer.addEventHandler(handler), which keeps each object in this.kept',
      'server.put("d/a"), server.remove("d/a")',
      'informer.poll()',
    ]);
    informer.addEventHandler(keeper);
    server.put('d/a');
    server.remove('d/a');
    informer.poll();
    const why = 'Rules 5 and 6: the revisions of the objects that the handler kept';
    expect(keeper.listRevisions(), why).toEqual(['1', '2', '3']);
  });
}

export function checkLongList(): void {
  it('sends a Tombstone for each of 600 deleted objects', () => {
    const items = Array.from({ length: 600 }, (_, i) => createPod(`n${i}`, 1));
    const expired = { type: 'ERROR', object: createApiError(410).status } as const;
    attachCalls(() => [
      'informer.poll(), with a list of the Nodes n0 to n599, which have no namespace',
      'informer.poll(), with a new, empty list',
    ]);
    const [ending] = playHistories([
      [
        { list: { metadata: { resourceVersion: '1' }, items }, events: [] },
        { list: { metadata: { resourceVersion: '2' }, items: [] }, events: [expired] },
      ],
    ]);
    const told = ending!.heard.filter((line) => line.includes('lastKnown')).sort();
    expect(told.length, 'How many Tombstones the handler received, rule 8').toBe(600);
    expect(told[0], 'The Tombstone for n0, rule 8').toBe(
      'onDelete({ key: n0, lastKnown: n0 version 1 })',
    );
  });
}

function makeKeeper() {
  return {
    kept: [] as Partial<Stored<Pod>>[],
    onUpdate(before: Stored<Pod>, after: Stored<Pod>) {
      this.kept.push(before, after);
    },
    onDelete(object: object) {
      this.kept.push(object);
    },
    listRevisions() {
      return this.kept.map(({ metadata }) => metadata?.resourceVersion);
    },
  };
}
