import { expect, it, vi } from 'vitest';
import type { GoalConnection, ThrowawayManager } from '../goal-cluster.ts';
import { setUpGoal } from '../set-up-goal.ts';
import { Stages } from '../stages/stages.ts';
import { createMemoryStageStore } from '../testing/memory-stage-store.ts';
import { NeedsReferences } from './learner-code.ts';

const own = ['etcd/watch', 'apiserver/registry'];
const check = async () => undefined;

/** Creates a cluster that accepts every object, and uses the learner's files in `running`. */
function createFakeCluster() {
  const running = new Set(own);
  const throwaway: ThrowawayManager = {
    start: vi.fn(async () => {}),
    remove: vi.fn(async () => true),
    backUp: async () => {},
    saveStage: () => {},
    canRollBack: () => false,
    view: async () => ({
      parts: own.map((exercise) => ({ exercise, title: '', own: running.has(exercise) })),
      happenings: [{ kind: 'fault', at: 0, component: 'etcd', message: 'oops in etcd/watch.ts' }],
    }),
  };
  const connection: GoalConnection = {
    throwaway,
    stageStore: createMemoryStageStore(),
    pause: async () => {},
    async request(request) {
      const status = 'web' in request && request.web.method === 'POST' ? 201 : 404;
      return { id: 0, streams: false, web: { status, headers: {}, body: '{}' } };
    },
  };
  const goal = { name: 'mill', objects: '', throwaway: true };
  const setUp = (prepare: () => Promise<void>, parts = own, signal?: AbortSignal) =>
    setUpGoal(goal, { check, prepare, laterStages: [] }, connection, { signal, own: parts });
  return { running, throwaway, setUp };
}

const fail = () => Promise.reject(new Error('no symptom.'));

it("reports a failed setup with the cluster's last error, and offers the references", async () => {
  const { setUp, throwaway } = createFakeCluster();
  await expect(setUp(fail)).rejects.toMatchObject({
    message: `The goal couldn't be set up with your code: no symptom.
The cluster's last error: oops in etcd/watch.ts
One of your files may have a bug that its tests miss.`,
    fix: 'To use the reference solutions: npx course cluster goal mill --references',
  });
  expect(throwaway.remove).toHaveBeenCalledTimes(2);
});

it('reports a file that the cluster replaced during the setup', async () => {
  const { setUp, running } = createFakeCluster();
  await expect(setUp(async () => void running.delete('etcd/watch'))).rejects.toThrow(
    'had to stop using etcd/watch.',
  );
});

it("starts over with the references if the learner's files prevent the symptom", async () => {
  const { setUp, throwaway } = createFakeCluster();
  await setUp(vi.fn(async () => {}).mockRejectedValueOnce(new NeedsReferences()));
  expect(throwaway.start).toHaveBeenLastCalledWith('mill', undefined, []);
});

it("doesn't suspect the learner's code if none ran, or if they interrupted the setup", async () => {
  const { setUp } = createFakeCluster();
  await expect(setUp(fail, [])).rejects.toThrow(/^no symptom.$/);
  await expect(setUp(fail, own, AbortSignal.abort(new Error('quit')))).rejects.toThrow(/^quit$/);
});

it("doesn't credit a file that the cluster replaced after the setup", async () => {
  const { setUp, running } = createFakeCluster();
  const cluster = await setUp(async () => {});
  running.delete('etcd/watch');
  const stages = new Stages(cluster, {}, { check, trial: check });
  stages.proceed(stages.read());
  await stages.whenIdle();
  expect(cluster.connection.stageStore!.read('own')).toEqual(['apiserver/registry']);
});
