import { ApiError } from 'course/kit';
import { describe, it } from 'vitest';
import { failed, nameOf, other, own, pod, web } from '../objects.ts';
import { world } from './graded-world.ts';

/** Creating the missing Pods, and each only once. */
export function testCreating(): void {
  describe('Creating', () => {
    it('creates what is missing (rule 5)', () => {
      const w = world({ replicaSets: [web(3)], pods: [own('a')] });
      w.expectSync();
      w.expect(w.writes(), 'The requests of sync').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
    });

    it('creates nothing when enough Pods count (rule 5)', () => {
      const w = world({ replicaSets: [web(2)], pods: [own('a'), own('b')] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual([]);
    });

    it('a Pod that has not started yet is not missing (rule 5)', () => {
      const pods = [own('a', { phase: 'Pending', node: '' }), own('b', { phase: 'Pending' })];
      const w = world({ replicaSets: [web(3)], pods });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual(['create a Pod of web']);
    });

    it('only Pods that count are there, whatever the old status says (rule 5)', () => {
      const pods = [own('a'), own('b', { phase: 'Failed' }), own('c', { owner: other })];
      const w = world({ replicaSets: [web(2, { status: { replicas: 2 } })], pods });
      w.sync();
      w.expect(w.writes(), 'The old status says 2 replicas').toEqual(['create a Pod of web']);
    });

    it('without replicas it wants 1, with 0 none (rule 5)', () => {
      const w = world({ replicaSets: [web(undefined)] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual(['create a Pod of web']);
      const none = world({ replicaSets: [web(0)] });
      none.sync();
      none.expect(none.writes(), 'The requests of sync').toEqual([]);
    });

    it('at most burstReplicas in one sync (rule 6)', () => {
      const w = world({ replicaSets: [web(9)], burstReplicas: 3 });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual([
        'create a Pod of web',
        'create a Pod of web',
        'create a Pod of web',
      ]);
    });

    it('a refusal goes into the status, and sync throws it (rule 7)', () => {
      const w = world({ replicaSets: [web(9)] });
      w.fail({ verb: 'create', resource: 'pods', nth: 2, error: failed });
      w.expectSyncToThrow(failed);
      w.expect(w.writes(), 'The requests of sync').toEqual([
        'create a Pod of web',
        'create a Pod of web, refused with 500',
        'create a Pod of web',
      ]);
      w.expect(w.status()?.conditions).toMatchObject([
        { type: 'ReplicaFailure', reason: 'FailedCreate', message: 'etcd is away' },
      ]);
    });

    it('sync throws every refusal, also that of a quota (rule 7)', () => {
      for (const [code, reason] of [
        [403, 'Forbidden'],
        [409, 'Conflict'],
      ] as const) {
        const error = new ApiError({ code, reason, message: 'not now' });
        const w = world({ replicaSets: [web(1)] });
        w.fail({ verb: 'create', resource: 'pods', error });
        w.expectSyncToThrow(error);
      }
    });
  });

  describe('Creating once', () => {
    it('does not create again what the cache has not yet seen (rules 8 to 10)', () => {
      const w = world({ replicaSets: [web(2)] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
      w.sync();
      w.expect(
        w.writes(),
        'A second sync. Both Pods were created, and the cache has seen neither. So both must still be expected',
      ).toEqual([]);
      w.expectations.creationObserved('default/web');
      w.sync();
      w.expect(w.writes(), 'A third sync; one creation was observed').toEqual([]);
    });

    it('a ReplicaSet does not wait for one of the same name in another namespace (rules 8 and 9)', () => {
      const w = world({
        replicaSets: [web(1), web(1, { metadata: { namespace: 'dev', uid: 'u-dev' } })],
      });
      w.sync('dev/web');
      w.expect(w.writes(), 'The requests for dev/web').toEqual(['create a Pod of web']);
      w.expectSatisfied(false, 'Its Pod was not observed', 'dev/web');
      w.sync();
      w.expect(w.writes(), 'The requests for default/web').toEqual(['create a Pod of web']);
    });

    it('goes on when all was seen (rules 8 and 9)', () => {
      const w = world({ replicaSets: [web(2)] });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
      for (let i = 0; i < 2; i++) w.expectations.creationObserved('default/web');
      w.server.delete('pods', 'default', nameOf(w.pods()[0]!));
      w.cluster.deliver();
      w.sync();
      w.expect(w.writes(), 'Both new Pods were observed, then one was deleted').toEqual([
        'create a Pod of web',
      ]);
    });

    it('expects only those that it creates in this sync (rules 6 and 9)', () => {
      const w = world({ replicaSets: [web(9)], burstReplicas: 2 });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(false, 'One of the two was observed');
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(true, 'Both new Pods were observed');
    });

    it('expects before it creates: the watch may be faster than the answer (rule 9)', () => {
      const w = world({ replicaSets: [web(2)] });
      w.afterWrite = () => w.expectations.creationObserved('default/web');
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toHaveLength(2);
      w.expectSatisfied(true, 'Each Pod is observed before its create is answered');
    });

    it('asks before it lists: what arrives while it claims is not in its list (rule 8)', () => {
      const w = world({ replicaSets: [web(2)], pods: [pod('a', { labels: { app: 'web' } })] });
      w.expectations.expectCreations('default/web', 1);
      w.server.place('pods', own('b'));
      w.afterWrite = () => {
        w.cluster.deliver();
        w.expectations.creationObserved('default/web');
      };
      w.sync();
      w.expect(w.writes(), 'b is expected; it is observed while a is adopted').toEqual([
        'change the owner of default/a',
      ]);
    });

    it('while it waits it still claims Pods and writes the status (rule 8)', () => {
      const w = world({ replicaSets: [web(2)], pods: [pod('a', { labels: { app: 'web' } })] });
      w.expectations.expectCreations('default/web', 1);
      w.expectSync();
      w.expect(w.writes(), 'The requests of sync').toEqual(['change the owner of default/a']);
      w.expect(w.status()?.replicas, 'The number of Pods in its status').toBe(1);
    });

    it('what was refused or never tried is not waited for (rule 10)', () => {
      const w = world({ replicaSets: [web(5)] });
      w.fail({ verb: 'create', resource: 'pods', nth: 2, error: failed });
      w.sync();
      w.expect(w.writes(), 'The requests of sync').toHaveLength(3);
      w.expectSatisfied(false, 'Two were created and not observed');
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(false, 'One of the two was observed');
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(true, 'Both new Pods were observed');
    });

    it('what was observed before its answer is not waited for after a refusal (rules 9 and 10)', () => {
      const w = world({ replicaSets: [web(5)] });
      w.fail({ verb: 'create', resource: 'pods', nth: 2, error: failed });
      w.afterWrite = () => w.expectations.creationObserved('default/web');
      w.sync();
      w.expectSatisfied(
        true,
        'Two Pods were created, and the cache showed both before the apiserver answered',
      );
    });
  });
}
