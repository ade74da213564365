import type { Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { isActive } from '#exercise/controllers/replicaset';
import { callAll } from '#suite';
import { mine, other, own, owner, pod, secondsAgo, web } from '../objects.ts';
import { createClaimingWorld as world } from './create-world.ts';

/** Which Pods count, and to whom they belong. */
export function testCounting(): void {
  describe('Active Pods', () => {
    function expectActive(pods: readonly Pod[], expected: readonly boolean[]): void {
      const answers = callAll(pods.map((each) => ({ on: isActive, args: [each] })));
      for (const [i, wanted] of expected.entries())
        expect(answers[i], 'Rule 1: the last call to isActive below').toEqual(wanted);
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
    const { controller: _, ...plain } = owner('u-plain', 'plain', 'Else');

    it('counts its own Pods that match the selector (rule 3)', () => {
      const stranger = pod('c', { labels: { app: 'x' } });
      const w = world({ replicaSets: [web(2)], pods: [own('a'), own('b'), stranger] });
      w.sync();
      w.expect(w.writes(), 'The requests that sync sent').toEqual([]);
      w.expectCounted(2);
    });

    it('counts its own Pods even while the ReplicaSet is being deleted (rule 3)', () => {
      const metadata = { deletionTimestamp: secondsAgo(1), finalizers: ['foregroundDeletion'] };
      const w = world({ replicaSets: [web(1, { metadata })], pods: [own('a')] });
      w.sync();
      w.expectCounted(1);
    });

    it("matches Pods by the selector, not by the template's labels (rule 3)", () => {
      const template = { metadata: { labels: { app: 'web', tier: 'new' } } };
      const w = world({ replicaSets: [web(1, { spec: { template } })], pods: [own('a')] });
      w.sync();
      w.expect(w.writes(), 'The template also has the label tier=new').toEqual([]);
      w.expectCounted(1);
    });

    it('applies the whole selector, including matchExpressions (rules 3 and 4)', () => {
      const matchExpressions = [{ key: 'app', operator: 'In', values: ['web', 'shop'] }];
      const stranger = pod('b', { labels: { app: 'x' } });
      const set = web(1, { spec: { selector: { matchExpressions } } });
      const w = world({ replicaSets: [set], pods: [own('a'), stranger] });
      w.sync();
      w.expect(w.writes(), 'web selects Pods with app=web or app=shop').toEqual([]);
    });

    it('releases and stops counting its own Pod when it no longer matches (rule 3)', () => {
      const strays = own('b', { labels: { app: 'x' } });
      const w = world({ replicaSets: [web(1)], pods: [own('a'), strays] });
      w.sync();
      w.expect(w.writes(), 'The requests that sync sent').toEqual([
        'change the owner of default/b',
      ]);
      w.expect(w.controllers()).toEqual({ a: 'u-web', b: undefined });
      w.expectCounted(1);
    });

    it('adopts a matching orphan and counts it immediately (rule 4)', () => {
      const orphan = pod('b', { labels: { app: 'web', x: 'y' } });
      const w = world({ replicaSets: [web(2)], pods: [own('a'), orphan] });
      w.sync();
      w.expect(w.writes(), 'The requests that sync sent').toEqual([
        'change the owner of default/b',
      ]);
      const [, b] = w.pods();
      expect(b?.metadata.ownerReferences).toEqual([mine]);
      w.expectCounted(2);
    });

    it("claims a Pod that hasn't started like any other (rules 3 and 4)", () => {
      const waits = { phase: 'Pending', node: '' };
      const pods = [
        own('a', waits),
        pod('b', { ...waits, labels: { app: 'web' } }),
        own('c', { ...waits, labels: { app: 'x' } }),
      ];
      const w = world({ replicaSets: [web(2)], pods });
      w.sync();
      w.expect(w.controllers(), 'The controller of each Pod').toEqual({
        a: 'u-web',
        b: 'u-web',
        c: undefined,
      });
      w.expectCounted(2);
    });

    it('leaves a Pod with another controller alone, whether or not it matches (rule 2)', () => {
      const theirs = [own('b', { owner: other }), own('c', { owner: other, labels: { app: 'x' } })];
      const w = world({ replicaSets: [web(1)], pods: [own('a'), ...theirs] });
      w.sync();
      w.expect(w.writes(), 'The requests that sync sent').toEqual([]);
      w.expectCounted(1);
    });

    it('identifies the controller by uid, not by name (rule 2)', () => {
      const former = own('b', { owner: owner('u-former') });
      const w = world({ replicaSets: [web(1)], pods: [own('a'), former] });
      w.sync();
      w.expect(w.writes(), 'b belongs to an earlier ReplicaSet with the same name').toEqual([]);
      w.expectCounted(1);
    });

    it("doesn't assume that the first of several owners is the controller (rules 2 and 4)", () => {
      const [a, b] = [own('a'), pod('b', { labels: { app: 'web' } })];
      a.metadata = { ...a.metadata, ownerReferences: [plain, mine] };
      b.metadata = { ...b.metadata, ownerReferences: [plain] };
      const w = world({ replicaSets: [web(2)], pods: [a, b] });
      w.sync();
      w.expect(w.writes(), 'Both have another owner, which does not control them').toEqual([
        'change the owner of default/b',
      ]);
      w.expectCounted(2);
    });

    it("determines ownership only by the controller's uid (rule 2)", () => {
      const [a, b] = [own('a'), own('b', { owner: owner('u-web2', 'web2') })];
      const { controller: _no, ...formerly } = mine;
      a.metadata = { ...a.metadata, ownerReferences: [formerly, other] };
      const w = world({
        replicaSets: [web(0)],
        pods: [a, b, own('c', { owner: owner('u-we', 'we') })],
      });
      w.sync();
      // How many Pods web wants is a later step.
      const writes = w.writes().filter((write) => !write.startsWith('create'));
      w.expect(
        writes,
        'web owns a, but u-other controls it. b belongs to web2, and c to we',
      ).toEqual([]);
    });

    it('leaves an inactive Pod alone (rule 2)', () => {
      const labels = { app: 'web' };
      const deleted = secondsAgo(-9);
      const pods = [
        own('a'),
        own('ended', { phase: 'Failed' }),
        own('left', { phase: 'Failed', labels: {} }),
        pod('done', { phase: 'Succeeded', labels }),
        own('gone', { deleted }),
        pod('going', { labels, deleted }),
      ];
      const w = world({ replicaSets: [web(1)], pods });
      w.sync();
      w.expect(w.writes(), 'The requests that sync sent').toEqual([]);
      w.expectCounted(1);
    });
  });
}
