import { type ReplicaSet, replicaSetName } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { oldReplicaSetSizes } from '#exercise/controllers/deployment-rollout';
import { attachCalls, copyBack } from '#suite';
import { shrink } from '../any/model.ts';
import { anyMoment, deploymentOf, describeMoment, setsOf } from '../any/moments.ts';
import { askEach } from '../ask-each.ts';
import { fillSizes, set, type Wish, web } from '../objects.ts';
import { describeCall, describeDeployment, describeSet } from '../sentences.ts';

/** Asks for the sizes of the old ReplicaSets. Those that the answer leaves out keep theirs. */
function askSizes(wish: Wish, young: ReplicaSet, ...olds: ReplicaSet[]): Record<string, number> {
  const deployment = web(wish);
  const names = olds.map(({ metadata }) => metadata?.name).join(', ');
  const lines = [describeDeployment(deployment), describeSet(young), ...olds.map(describeOldSet)];
  attachCalls(() => [describeCall(`oldReplicaSetSizes(web, young, [${names}])`, lines)]);
  return fillSizes(oldReplicaSetSizes(deployment, young, olds), olds);
}

function describeOldSet(set: ReplicaSet): string {
  return `${describeSet(set)}, created at ${set.metadata?.creationTimestamp}`;
}

/** The old ones shrink. */
export function testShrinking(): void {
  describe('The old ones shrink', () => {
    /** At least 8 must be available. */
    const ten: Wish = { replicas: 10, surge: 3, unavailable: 2 };

    it('by as many as may be unavailable', () => {
      const sizes = askSizes(ten, set('young', 0), set('old', 10));
      expect(sizes, 'Rule 8: 10 are available, 8 must be').toEqual({ old: 8 });
    });

    it('by as many as the new one has available', () => {
      const sizes = askSizes(ten, set('young', 5, { available: 3 }), set('old', 8));
      expect(sizes, 'Rule 8: 3 + 8 are available, 8 must be').toEqual({ old: 5 });
    });

    it('not while the new one’s Pods do not come up', () => {
      const young = set('young', 5, { available: 0 });
      const why = 'Rule 6: the budget is 8 + 0 - 8';
      expect(askSizes(ten, young, set('old', 8)), why).toEqual({ old: 8 });
      const broken = set('old', 8, { available: 7 });
      expect(askSizes(ten, young, broken), `${why}, though one old Pod is broken`).toEqual({
        old: 8,
      });
    });

    it('a Pod that is ready is not available yet', () => {
      const young = set('young', 5, { ready: 5, available: 1 });
      expect(askSizes(ten, young, set('old', 8)), 'Rule 6: the budget is 8 + 1 - 8').toEqual({
        old: 7,
      });
      const olds = [set('a', 5, { at: 1 }), set('b', 5, { at: 2, ready: 5, available: 3 })];
      expect(askSizes(ten, set('young', 0), ...olds), 'Rule 7: b loses 2').toEqual({ a: 5, b: 3 });
    });

    it('a budget below 0 makes no old one larger', () => {
      const sizes = askSizes(ten, set('young', 1), set('old', 5, { available: 3 }));
      expect(sizes, 'Rule 6: the budget is 5 + 1 - 8').toEqual({ old: 5 });
    });

    it('only the size says how many Pods are not available', () => {
      const olds = [set('a', 5, { at: 1 }), set('b', 5, { at: 2, running: 8 })];
      expect(askSizes(ten, set('young', 0), ...olds), 'Rule 7: none; rule 8: 10 - 8').toEqual({
        a: 3,
        b: 5,
      });
    });

    it('if no Pod must be available, all old ones go at once', () => {
      for (const wish of [{ replicas: 0 }, { replicas: 3, unavailable: '120%' }]) {
        const olds = [set('a', 0, { at: 1 }), set('b', 3, { at: 2, available: 2 })];
        expect(askSizes(wish, set('young', 0), ...olds), 'Rules 7 and 8').toEqual({ a: 0, b: 0 });
      }
    });

    it('rule 8 has a number of its own, which can be more than the budget', () => {
      const olds = [set('a', 5, { at: 1, available: 7, running: 7 }), set('b', 4, { at: 2 })];
      const why = 'Rule 6: the budget is 9 + 0 - 8; rule 8: 11 - 8';
      expect(askSizes(ten, set('young', 0), ...olds), why).toEqual({ a: 2, b: 4 });
    });

    it('Pods that are on their way out are no room: sizes make the budget', () => {
      const leaving = set('old', 8, { available: 10, running: 10 });
      const sizes = askSizes(ten, set('young', 0), leaving);
      expect(sizes, 'Rule 6: the budget is 8 + 0 - 8, though 10 are available').toEqual({ old: 8 });
    });

    it('a new one that is shrinking counts with all Pods that it still has available', () => {
      const young = set('young', 3, { available: 5, running: 5 });
      const sizes = askSizes(ten, young, set('old', 5));
      expect(sizes, 'Rule 6: the budget is 5 + 5 - 8; rule 8: 10 - 8').toEqual({ old: 3 });
    });

    it('Pods that serve nobody go first, though they free no room for others', () => {
      const broken = set('old', 10, { available: 8 });
      const sizes = askSizes(ten, set('young', 0), broken);
      expect(sizes, 'Rule 7: 2 are not available; rule 8: 8 - 8').toEqual({ old: 8 });
      const worse = set('old', 10, { available: 5 });
      const fewer = askSizes(ten, set('young', 0), worse);
      expect(fewer, 'Rule 7: 5 are not available, but the budget is 10 - 8').toEqual({ old: 8 });
    });

    it('broken Pods go first from every old ReplicaSet, before any good one', () => {
      const olds = [set('a', 4, { at: 1 }), set('b', 4, { at: 2, available: 1 })];
      const sizes = askSizes(ten, set('young', 5), ...olds);
      expect(sizes, 'Rule 7: b loses 3; rule 8: a loses 10 - 8').toEqual({ a: 2, b: 1 });
    });

    it('the budget for broken Pods is spent on the oldest first', () => {
      const old = set('old', 6, { at: 5, available: 3 });
      const older = set('older', 4, { at: 1, available: 2 });
      const sizes = askSizes(ten, set('young', 1), old, older);
      expect(sizes, 'Rule 7: the budget is 10 + 1 - 8').toEqual({ old: 5, older: 2 });
    });

    it('the oldest is emptied before the next one is touched; of one second, by name', () => {
      const olds = [set('c', 3, { at: 9 }), set('b', 3, { at: 1 }), set('a', 2, { at: 1 })];
      const sizes = askSizes(ten, set('young', 4), ...olds);
      expect(sizes, 'Rule 8: 12 are available, 8 must be').toEqual({ a: 0, b: 1, c: 3 });
    });

    it('the age decides, though a rollback gave the oldest a higher revision', () => {
      const olds = [set('a', 4, { at: 1, revision: 3 }), set('b', 4, { at: 2, revision: 2 })];
      const sizes = askSizes(ten, set('young', 2), ...olds);
      expect(sizes, 'Rule 8: a is the oldest, and loses 10 - 8').toEqual({ a: 2, b: 4 });
    });

    it('each ReplicaSet is counted with what it still has after its broken Pods are gone', () => {
      const half = set('old', 6, { available: 2 });
      const sizes = askSizes(ten, set('young', 10), half);
      expect(sizes, 'Rule 7: 6 - 4; rule 8: up to 12 - 8 of the other 2').toEqual({ old: 0 });
    });

    it('an old ReplicaSet with more available than its size has none that are broken', () => {
      const leaving = set('a', 2, { at: 1, available: 4, running: 4 });
      const broken = set('b', 6, { at: 2, available: 3 });
      const sizes = askSizes(ten, set('young', 3), leaving, broken);
      expect(sizes, 'Rule 7: a loses 0, b 3; rule 8: 10 - 8').toEqual({ a: 0, b: 3 });
    });

    it('if fewer are available than needed, only broken Pods go', () => {
      const sizes = askSizes(ten, set('young', 3), set('old', 9, { available: 4 }));
      expect(sizes, 'Rule 7: the budget is 9 + 3 - 8; rule 8: 7 of 8').toEqual({ old: 5 });
    });

    it('there can be many old ones', () => {
      const names = Array.from({ length: 12 }, (_, i) => `old-${i}`);
      const olds = names.map((name, at) => set(name, 1, { at }));
      const sizes = askSizes(ten, set('young', 10), ...olds);
      const none = Object.fromEntries(names.map((name) => [name, 0]));
      expect(sizes, 'Rule 8: 22 are available, 8 must be').toEqual(none);
    });

    it('a size that is absent is 1, and without a status nothing is available', () => {
      const olds = ['a', 'b'].map((name) => ({ metadata: { name } }));
      const sizes = oldReplicaSetSizes(web({ replicas: 1, surge: 1 }), {}, olds);
      expect(fillSizes(sizes, olds), 'Rule 7: the budget is 2 + 0 - 1').toEqual({ a: 0, b: 1 });
    });

    it('the arguments are not changed', () => {
      const olds = [set('b', 6, { at: 2 }), set('a', 3, { at: 1 })];
      const given = [web(ten), set('young', 4), olds];
      const { args } = copyBack(oldReplicaSetSizes, ...given);
      const why =
        'Rule 7: your code changed its arguments. To sort a copy, write toSorted, not sort';
      const [, , after] = args as [unknown, unknown, ReplicaSet[]];
      expect(after.map(replicaSetName), why).toEqual(['b', 'a']);
      expect(args, why).toEqual(given);
    });

    it('whatever the sizes', () => {
      const property = fc.property(casesOf(anyMoment, 60), (moments) => {
        const questions = moments.map((moment) => [deploymentOf(moment), ...setsOf(moment)]);
        for (const [i, sizes] of askEach(oldReplicaSetSizes, questions).entries()) {
          const { rolling, young, olds } = moments[i]!;
          const why = `Rules 6 to 8. ${describeMoment(moments[i]!)}`;
          expect(fillSizes(sizes, setsOf(moments[i]!)[1]), why).toEqual(
            shrink(rolling, young, olds),
          );
        }
      });
      fc.assert(property, { numRuns: 1 });
    });
  });
}
