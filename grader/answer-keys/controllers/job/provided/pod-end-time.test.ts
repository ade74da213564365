import { formatTime, type Pod, podEndTime } from 'course/kit';
import { expect, it } from 'vitest';

const baseMs = Date.parse('2009-11-10T23:00:00Z');
const timestampAt = (seconds: number) => formatTime(baseMs + seconds * 1000);
const terminated = (seconds?: number) => ({
  name: 'a',
  image: '',
  imageID: '',
  ready: false,
  restartCount: 0,
  state: {
    terminated: { exitCode: 0, ...(seconds !== undefined && { finishedAt: timestampAt(seconds) }) },
  },
});
const running = { ...terminated(), state: { running: {} } };
const deletionTimestamp = timestampAt(0);
const readyCondition = (status: string, seconds: number) => [
  { type: 'Ready', status, lastTransitionTime: timestampAt(seconds) },
];

// Upstream: kubernetes v1.32, pkg/controller/job/backoff_utils_test.go, TestGetFinishedTime.
const cases: readonly [about: string, pod: Pod, seconds: number][] = [
  [
    'the last container to finish',
    { status: { containerStatuses: [terminated(-1), terminated(0), terminated(-2)] } },
    0,
  ],
  [
    'the deletion time if one of several containers is still running',
    {
      metadata: { deletionTimestamp },
      status: { containerStatuses: [terminated(-1), running, terminated(-2)] },
    },
    0,
  ],
  [
    'the deletion time if no container has finished',
    { metadata: { deletionTimestamp }, status: { containerStatuses: [running] } },
    0,
  ],
  [
    'the deletion time minus the grace period',
    {
      metadata: { deletionTimestamp, deletionGracePeriodSeconds: 30 },
      status: { containerStatuses: [running] },
    },
    -30,
  ],
  [
    'the time when the Pod became unready',
    { status: { containerStatuses: [terminated()], conditions: readyCondition('False', 0) } },
    0,
  ],
  [
    'the deletion time if the Pod is still ready',
    {
      metadata: { deletionTimestamp },
      status: { containerStatuses: [terminated()], conditions: readyCondition('True', -30) },
    },
    0,
  ],
  [
    'the creation time as a last resort',
    {
      metadata: { creationTimestamp: timestampAt(0) },
      status: { containerStatuses: [terminated()] },
    },
    0,
  ],
  [
    'a sidecar that finishes last',
    {
      spec: { initContainers: [{ name: 'a', restartPolicy: 'Always' }], containers: [] },
      status: { containerStatuses: [terminated(-1)], initContainerStatuses: [terminated(0)] },
    },
    0,
  ],
];

it.each(cases)('podEndTime uses %s', (_, pod, seconds) => {
  expect(podEndTime(pod)).toBe(baseMs + seconds * 1000);
});
