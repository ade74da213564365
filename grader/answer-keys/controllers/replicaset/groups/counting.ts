import type { Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { isActive } from '#exercise/controllers/replicaset';
import { callAll } from '#suite';
import { mine, other, own, owner, pod, secondsAgo, web } from '../objects.ts';
import { claimingWorld as world } from './graded-world.ts';

/** Which Pods count, and to whom they belong. */
export function testCounting(): void {
  describe('Which Pods count', () => {
    function expectActive(pods: readonly Pod[], expected: readonly boolean[]): void {
      const answers = callAll(pods.map((each) => ({ on: isActive, args: [each] })));
      for (const [i, wanted] of expected.entries())
        expect(answers[i], 'Rule 1: the last call of isActive below').toEqual(wanted);
    }

    it('those that have ended do not, all others do (rule 1)', () => {
      const phases = ['Succeeded', 'Failed', 'Pending', 'Running', 'Unknown', ''];
      const pods = [...phases.map((phase) => pod('a', { phase })), {}];
      expectActive(pods, [false, false, true, true, true, true, true]);
    });

    it('one that is being deleted does not, whatever its phase (rule 1)', () => {
      const deleted = secondsAgo(-30);
      const pods = ['Running', 'Pending', 'Failed'].map((phase) => pod('a', { deleted, phase }));
      expectActive(pods, [false, false, false]);
    });
  });

  describe('Claiming', () => {
    const { controller: _, ...plain } = owner('u-plain', 'plain', 'Else');

    it('its own Pods that its selector matches count (rule 3)', () => {
      const stranger = pod('c', { labels: { app: 'x' } });
      const w = world({ replicaSets: [web(2)], pods: [own('a'), own('b'), stranger] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual([]);
      w.expectCounted(2);
    });

    it('its own Pods count also while it is being deleted (rule 3)', () => {
      const metadata = { deletionTimestamp: secondsAgo(1), finalizers: ['foregroundDeletion'] };
      const w = world({ replicaSets: [web(1, { metadata })], pods: [own('a')] });
      w.sync();
      w.expectCounted(1);
    });

    it('the selector decides, not the labels of the template (rule 3)', () => {
      const template = { metadata: { labels: { app: 'web', tier: 'new' } } };
      const w = world({ replicaSets: [web(1, { spec: { template } })], pods: [own('a')] });
      w.sync();
      w.expect(w.writes(), 'The template has the label tier=new, too').toEqual([]);
      w.expectCounted(1);
    });

    it('all of the selector decides, also matchExpressions (rules 3 and 4)', () => {
      const matchExpressions = [{ key: 'app', operator: 'In', values: ['web', 'shop'] }];
      const stranger = pod('b', { labels: { app: 'x' } });
      const set = web(1, { spec: { selector: { matchExpressions } } });
      const w = world({ replicaSets: [set], pods: [own('a'), stranger] });
      w.sync();
      w.expect(w.writes(), 'web selects Pods with app=web or app=shop').toEqual([]);
    });

    it('a Pod of its own that no longer matches is let go and does not count (rule 3)', () => {
      const strays = own('b', { labels: { app: 'x' } });
      const w = world({ replicaSets: [web(1)], pods: [own('a'), strays] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual(['change the owner of default/b']);
      w.expect(w.controllers()).toEqual({ a: 'u-web', b: undefined });
      w.expectCounted(1);
    });

    it('an orphan that matches is adopted and counts at once (rule 4)', () => {
      const orphan = pod('b', { labels: { app: 'web', x: 'y' } });
      const w = world({ replicaSets: [web(2)], pods: [own('a'), orphan] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual(['change the owner of default/b']);
      const [, b] = w.pods();
      expect(b?.metadata.ownerReferences).toEqual([mine]);
      w.expectCounted(2);
    });

    it('a Pod that has not started is claimed like any other (rules 3 and 4)', () => {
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

    it('a Pod that another one controls is left alone, matching or not (rule 2)', () => {
      const theirs = [own('b', { owner: other }), own('c', { owner: other, labels: { app: 'x' } })];
      const w = world({ replicaSets: [web(1)], pods: [own('a'), ...theirs] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual([]);
      w.expectCounted(1);
    });

    it('the uid says who controls it, not the name (rule 2)', () => {
      const former = own('b', { owner: owner('u-former') });
      const w = world({ replicaSets: [web(1)], pods: [own('a'), former] });
      w.sync();
      w.expect(w.writes(), 'b belongs to a former ReplicaSet of the same name').toEqual([]);
      w.expectCounted(1);
    });

    it('the first of several owners need not be the controller (rules 2 and 4)', () => {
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

    it('only the uid of the controller says whose it is (rule 2)', () => {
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

    it('a Pod that is not active is left alone (rule 2)', () => {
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
      w.expect(w.writes(), 'The requests of sync').toEqual([]);
      w.expectCounted(1);
    });
  });
}
