import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ContainerStatus } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { simulateCluster } from '../../../client/simulate-cluster.ts';
import { FakeMachine } from '../../node/runtime/fake-machine.ts';

const pods = '/api/v1/namespaces/default/pods';
const jobs = '/apis/batch/v1/namespaces/default/jobs';
const good = { name: 'main', image: 'web' };
const bad = { name: 'main', image: 'typo' };
const init = (image: string, more: object = {}) => ({ name: 'init', image, ...more });
const unknown = 'ContainerStatusUnknown';

const exercise = 'kubelet/pod-phase-and-conditions';
const answerKey = join(import.meta.dirname, '../../../../grader/answer-keys', exercise);
const solutions = ['accepted', 'released'].flatMap((folder) =>
  readdirSync(join(answerKey, folder)).map((file) => join(folder, file)),
);

it.each(['reference.ts', ...solutions])(
  "a Job's deleted Pod goes away although its image can't be pulled, with %s",
  async (file) => {
    const parts = { ...(await loadReferences()), [exercise]: await import(join(answerKey, file)) };
    const api = simulateCluster(parts, FakeMachine);
    const template = { spec: { restartPolicy: 'Never', containers: [bad] } };
    const spec = { template, podReplacementPolicy: 'Failed', backoffLimit: 0 };
    await api.do('POST', jobs, { metadata: { name: 'sum' }, spec });
    await api.backend.pass(5);
    await api.do('DELETE', pods);
    await api.backend.pass(5);
    expect((await api.get(pods)).items).toEqual([]);
    expect((await api.get(`${jobs}/sum`)).status).toMatchObject({ failed: 1, terminating: 0 });
  },
);

it.each([
  ['its image', { containers: [bad] }, [unknown]],
  ['a volume', { volumes: [{ name: 'files', configMap: { name: 'missing' } }] }, [unknown]],
  ['one of two images', { containers: [good, { ...bad, name: 'other' }] }, ['Error', unknown]],
  ["an init container's image", { initContainers: [init('typo')] }, [unknown, 'PodInitializing']],
  ['a running init container', { initContainers: [init('web')] }, ['Error', 'PodInitializing']],
  [
    'its image, beside a running sidecar',
    { initContainers: [init('web', { restartPolicy: 'Always' })], containers: [bad] },
    ['Error', 'PodInitializing'],
  ],
])('a Pod fails if it is deleted while it waits for %s', async (_, spec, reasons) => {
  const api = simulateCluster(await loadReferences(), FakeMachine);
  const metadata = { name: 'web', finalizers: ['example.com/hold'] };
  await api.do('POST', pods, { metadata, spec: { containers: [good], ...spec } });
  await api.backend.pass(5);
  await api.do('DELETE', `${pods}/web`);
  await api.backend.pass(5);
  const { status } = await api.get(`${pods}/web`);
  const { phase, initContainerStatuses = [], containerStatuses } = status;
  const reasonOf = ({ state }: ContainerStatus) => (state?.terminated ?? state?.waiting)?.reason;
  expect(phase).toBe('Failed');
  expect([...initContainerStatuses, ...containerStatuses].map(reasonOf)).toEqual(reasons);
});
