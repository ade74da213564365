import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ContainerStatus } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { simulateCluster } from '../../../client/simulate-cluster.ts';
import { FakeMachine } from '../../node/runtime/fake-machine.ts';

const podsPath = '/api/v1/namespaces/default/pods';
const jobsPath = '/apis/batch/v1/namespaces/default/jobs';
const validContainer = { name: 'main', image: 'web' };
const missingImageContainer = { name: 'main', image: 'typo' };
const initContainer = (image: string, extra: object = {}) => ({ name: 'init', image, ...extra });
const unknownReason = 'ContainerStatusUnknown';

const exercise = 'kubelet/pod-phase-and-conditions';
const answerKey = join(import.meta.dirname, '../../../../grader/answer-keys', exercise);
const solutions = ['accepted', 'released'].flatMap((folder) =>
  readdirSync(join(answerKey, folder)).map((file) => join(folder, file)),
);

it.each(['reference.ts', ...solutions])(
  "removes a Job's deleted Pod even though its image can't be pulled, with %s",
  async (file) => {
    const parts = { ...(await loadReferences()), [exercise]: await import(join(answerKey, file)) };
    const api = simulateCluster(parts, FakeMachine);
    const template = { spec: { restartPolicy: 'Never', containers: [missingImageContainer] } };
    const spec = { template, podReplacementPolicy: 'Failed', backoffLimit: 0 };
    await api.request('POST', jobsPath, { metadata: { name: 'sum' }, spec });
    await api.backend.advance(5);
    await api.request('DELETE', podsPath);
    await api.backend.advance(5);
    expect((await api.get(podsPath)).items).toEqual([]);
    expect((await api.get(`${jobsPath}/sum`)).status).toMatchObject({ failed: 1, terminating: 0 });
  },
);

it.each([
  ['its image', { containers: [missingImageContainer] }, [unknownReason]],
  ['a volume', { volumes: [{ name: 'files', configMap: { name: 'missing' } }] }, [unknownReason]],
  [
    'one of two images',
    { containers: [validContainer, { ...missingImageContainer, name: 'other' }] },
    ['Error', unknownReason],
  ],
  [
    "an init container's image",
    { initContainers: [initContainer('typo')] },
    [unknownReason, 'PodInitializing'],
  ],
  [
    'a running init container',
    { initContainers: [initContainer('web')] },
    ['Error', 'PodInitializing'],
  ],
  [
    'its image while a sidecar is running',
    {
      initContainers: [initContainer('web', { restartPolicy: 'Always' })],
      containers: [missingImageContainer],
    },
    ['Error', 'PodInitializing'],
  ],
])('fails a Pod that is deleted while waiting for %s', async (_, spec, reasons) => {
  const api = simulateCluster(await loadReferences(), FakeMachine);
  const metadata = { name: 'web', finalizers: ['example.com/hold'] };
  await api.request('POST', podsPath, {
    metadata,
    spec: { containers: [validContainer], ...spec },
  });
  await api.backend.advance(5);
  await api.request('DELETE', `${podsPath}/web`);
  await api.backend.advance(5);
  const { status } = await api.get(`${podsPath}/web`);
  const { phase, initContainerStatuses = [], containerStatuses } = status;
  const reasonOf = ({ state }: ContainerStatus) => (state?.terminated ?? state?.waiting)?.reason;
  expect(phase).toBe('Failed');
  expect([...initContainerStatuses, ...containerStatuses].map(reasonOf)).toEqual(reasons);
});
