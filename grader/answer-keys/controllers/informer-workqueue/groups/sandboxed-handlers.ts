// Runs the handler inside the learner's sandbox, where two calls can receive the same object.
// Across the boundary, it would only get copies.
import type { Pod, Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, runBeside } from '#suite';
import { createApiError, createPod } from '../fake-server.ts';
import { createSyncedInformer } from './harness.ts';
import { runHistories } from './run-histories.ts';

export function testSharedObjects(): void {
  it('lets a handler use `this` in onUpdate and onDelete, and keep the objects', () => {
    const { informer, server } = createSyncedInformer('d/a');
    const handler = runBeside(informer, createRetainingHandler);
    attachCalls(() => [
      'informer.addEventHandler(handler), which keeps each object in this.kept',
      'server.put("d/a"), server.remove("d/a")',
      'informer.poll()',
    ]);
    informer.addEventHandler(handler);
    server.put('d/a');
    server.remove('d/a');
    informer.poll();
    const message =
      'Rules 5 and 6: The handler keeps the arguments of onUpdate and onDelete, which must not change later. Compared: the resourceVersions of the objects that it kept';
    expect(handler.listRevisions(), message).toEqual(['1', '2', '3']);
  });
}

/** Tests a relist that removes hundreds of objects. */
export function testLargeRelist(): void {
  it('sends a Tombstone for each of 600 deleted objects', () => {
    const items = Array.from({ length: 600 }, (_, i) => createPod(`n${i}`, 1));
    const expired = { type: 'ERROR', object: createApiError(410).status } as const;
    const describeCalls = () => [
      'informer.poll(), with a list of the Nodes n0 to n599, which have no namespace',
      'informer.poll(), with a new, empty list',
    ];
    const [result] = runHistories(
      [
        [
          { list: { metadata: { resourceVersion: '1' }, items }, events: [] },
          { list: { metadata: { resourceVersion: '2' }, items: [] }, events: [expired] },
        ],
      ],
      describeCalls,
    );
    const tombstones = result!.handlerCalls.filter((line) => line.includes('lastKnown')).sort();
    expect(
      tombstones.length,
      'Rule 8. Compared: the number of Tombstones that the handler received',
    ).toBe(600);
    expect(tombstones[0], "Rule 8. Compared: the handler's call for n0").toBe(
      'onDelete({ key: n0, lastKnown: n0 version 1 })',
    );
  });
}

function createRetainingHandler() {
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
