import type { Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { isActive } from '#exercise/controllers/replicaset';
import { callAll } from '#suite';
import {
  createReplicaSet,
  otherOwner,
  ownedPod,
  owner,
  pod,
  secondsAgo,
  webOwner,
} from '../objects.ts';
import { createClaimingWorld as createWorld } from './create-world.ts';

/**
 * Tests which Pods are active, and which of them a ReplicaSet claims by keeping or adopting them.
 * `createReplicaSet(2)` is the ReplicaSet `web` (uid `u-web`, selector app=web) with 2 replicas,
 * and `ownedPod` is a running Pod that it controls. `world.expect` is Vitest's `expect` with the
 * cluster described in the failure message.
 */
export function testCounting(): void {
  describe('Active Pods', () => {
    function expectActive(pods: readonly Pod[], expected: readonly boolean[]): void {
      const results = callAll(pods.map((each) => ({ on: isActive, args: [each] })));
      for (const [i, isExpectedActive] of expected.entries())
        expect(results[i]).toEqual(isExpectedActive);
    }

    it('treats finished Pods as inactive and all others as active (rule 1)', () => {
      const phases = ['Succeeded', 'Failed', 'Pending', 'Running', 'Unknown', ''];
      const pods = [...phases.map((phase) => pod('a', { phase })), {}];
      expectActive(pods, [false, false, true, true, true, true, true]);
    });

    it('treats a Pod that is being deleted as inactive, whatever its phase (rule 1)', () => {
      const deleted = secondsAgo(-30);
      const pods = ['Running', 'Pending', 'Failed'].map((phase) => pod('a', { deleted, phase }));
      expectActive(pods, [false, false, false]);
    });
  });

  describe('Claiming', () => {
    const controllers = "the uid of each Pod's controller";
    const { controller: _, ...nonController } = owner('u-plain', 'plain', 'Else');

    it('counts its own Pods that match the selector (rule 3)', () => {
      const unrelated = pod('c', { labels: { app: 'x' } });
      const world = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [ownedPod('a'), ownedPod('b'), unrelated],
      });
      world.sync();
      world.expectWrites([]);
      world.expectCounted(2);
    });

    it('counts its own Pods even while the ReplicaSet is being deleted (rule 3)', () => {
      const metadata = { deletionTimestamp: secondsAgo(1), finalizers: ['foregroundDeletion'] };
      const world = createWorld({
        replicaSets: [createReplicaSet(1, { metadata })],
        pods: [ownedPod('a')],
      });
      world.sync();
      world.expectCounted(1);
    });

    it("matches Pods by the selector, not by the template's labels (rule 3)", () => {
      const template = { metadata: { labels: { app: 'web', tier: 'new' } } };
      const world = createWorld({
        replicaSets: [createReplicaSet(1, { spec: { template } })],
        pods: [ownedPod('a')],
      });
      world.sync();
      world.expectWrites([], 'The template also has the label tier=new');
      world.expectCounted(1);
    });

    it('applies the whole selector, including matchExpressions (rules 3 and 4)', () => {
      const matchExpressions = [{ key: 'app', operator: 'In', values: ['web', 'shop'] }];
      const unrelated = pod('b', { labels: { app: 'x' } });
      const set = createReplicaSet(1, { spec: { selector: { matchExpressions } } });
      const world = createWorld({ replicaSets: [set], pods: [ownedPod('a'), unrelated] });
      world.sync();
      world.expectWrites([], 'The selector matches app=web and app=shop');
    });

    it('releases and stops counting its own Pod when it no longer matches (rule 3)', () => {
      const mismatched = ownedPod('b', { labels: { app: 'x' } });
      const world = createWorld({
        replicaSets: [createReplicaSet(1)],
        pods: [ownedPod('a'), mismatched],
      });
      world.sync();
      world.expectWrites(['change the owner of default/b']);
      world.expectEqual(world.controllers(), { a: 'u-web', b: undefined }, controllers);
      world.expectCounted(1);
    });

    it('adopts a matching orphan and counts it immediately (rule 4)', () => {
      const orphan = pod('b', { labels: { app: 'web', x: 'y' } });
      const world = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [ownedPod('a'), orphan],
      });
      world.sync();
      world.expectWrites(['change the owner of default/b']);
      const [, b] = world.pods();
      expect(b?.metadata.ownerReferences, 'Compared: the ownerReferences of Pod b').toEqual([
        webOwner,
      ]);
      world.expectCounted(2);
    });

    it("claims a Pod that hasn't started like any other (rules 3 and 4)", () => {
      const pending = { phase: 'Pending', node: '' };
      const pods = [
        ownedPod('a', pending),
        pod('b', { ...pending, labels: { app: 'web' } }),
        ownedPod('c', { ...pending, labels: { app: 'x' } }),
      ];
      const world = createWorld({ replicaSets: [createReplicaSet(2)], pods });
      world.sync();
      world.expectEqual(
        world.controllers(),
        {
          a: 'u-web',
          b: 'u-web',
          c: undefined,
        },
        controllers,
      );
      world.expectCounted(2);
    });

    it('leaves a Pod with another controller alone, whether or not it matches (rule 2)', () => {
      const foreignPods = [
        ownedPod('b', { owner: otherOwner }),
        ownedPod('c', { owner: otherOwner, labels: { app: 'x' } }),
      ];
      const world = createWorld({
        replicaSets: [createReplicaSet(1)],
        pods: [ownedPod('a'), ...foreignPods],
      });
      world.sync();
      world.expectWrites([]);
      world.expectCounted(1);
    });

    it('identifies the controller by uid, not by name (rule 2)', () => {
      const former = ownedPod('b', { owner: owner('u-former') });
      const world = createWorld({
        replicaSets: [createReplicaSet(1)],
        pods: [ownedPod('a'), former],
      });
      world.sync();
      world.expectWrites([], 'Pod `b` belongs to an earlier ReplicaSet with the same name');
      world.expectCounted(1);
    });

    it("doesn't assume that the first of several owners is the controller (rules 2 and 4)", () => {
      const [a, b] = [ownedPod('a'), pod('b', { labels: { app: 'web' } })];
      a.metadata = { ...a.metadata, ownerReferences: [nonController, webOwner] };
      b.metadata = { ...b.metadata, ownerReferences: [nonController] };
      const world = createWorld({ replicaSets: [createReplicaSet(2)], pods: [a, b] });
      world.sync();
      world.expectWrites(
        ['change the owner of default/b'],
        "Each Pod's first ownerReference is an owner that isn't its controller",
      );
      world.expectCounted(2);
    });

    it("determines ownership only by the controller's uid (rule 2)", () => {
      const [a, b] = [ownedPod('a'), ownedPod('b', { owner: owner('u-web2', 'web2') })];
      const { controller: _no, ...nonControllerRef } = webOwner;
      a.metadata = { ...a.metadata, ownerReferences: [nonControllerRef, otherOwner] };
      const world = createWorld({
        replicaSets: [createReplicaSet(0)],
        pods: [a, b, ownedPod('c', { owner: owner('u-we', 'we') })],
      });
      world.sync();
      // Scaling to the desired count is a later step, so ignore creates.
      const writes = world.takeWrites().filter((write) => !write.startsWith('create'));
      world.expectEqual(
        writes,
        [],
        'the requests to change or delete Pods',
        "Pod `a` also lists web as an owner that isn't its controller",
      );
    });

    it('leaves an inactive Pod alone (rule 2)', () => {
      const labels = { app: 'web' };
      const deleted = secondsAgo(-9);
      const pods = [
        ownedPod('a'),
        ownedPod('ended', { phase: 'Failed' }),
        ownedPod('left', { phase: 'Failed', labels: {} }),
        pod('done', { phase: 'Succeeded', labels }),
        ownedPod('gone', { deleted }),
        pod('going', { labels, deleted }),
      ];
      const world = createWorld({ replicaSets: [createReplicaSet(1)], pods });
      world.sync();
      world.expectWrites([]);
      world.expectCounted(1);
    });
  });
}
