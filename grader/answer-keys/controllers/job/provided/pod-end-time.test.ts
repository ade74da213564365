import { formatTime, type Pod, podEndTime } from 'course/kit';
import { expect, it } from 'vitest';

const at = Date.parse('2009-11-10T23:00:00Z');
const time = (seconds: number) => formatTime(at + seconds * 1000);
const ended = (seconds?: number) => ({
  name: 'a',
  image: '',
  imageID: '',
  ready: false,
  restartCount: 0,
  state: {
    terminated: { exitCode: 0, ...(seconds !== undefined && { finishedAt: time(seconds) }) },
  },
});
const running = { ...ended(), state: { running: {} } };
const deletionTimestamp = time(0);
const ready = (status: string, seconds: number) => [
  { type: 'Ready', status, lastTransitionTime: time(seconds) },
];

// Facts from kubernetes v1.32, pkg/controller/job/backoff_utils_test.go, TestGetFinishedTime.
const cases: readonly [about: string, pod: Pod, seconds: number][] = [
  ['the last container', { status: { containerStatuses: [ended(-1), ended(0), ended(-2)] } }, 0],
  [
    'one still runs: the deletion',
    {
      metadata: { deletionTimestamp },
      status: { containerStatuses: [ended(-1), running, ended(-2)] },
    },
    0,
  ],
  [
    'the deletion',
    { metadata: { deletionTimestamp }, status: { containerStatuses: [running] } },
    0,
  ],
  [
    'the deletion without its grace period',
    {
      metadata: { deletionTimestamp, deletionGracePeriodSeconds: 30 },
      status: { containerStatuses: [running] },
    },
    -30,
  ],
  [
    'since when the Pod is not ready',
    { status: { containerStatuses: [ended()], conditions: ready('False', 0) } },
    0,
  ],
  [
    'a Pod that is ready says nothing by that',
    {
      metadata: { deletionTimestamp },
      status: { containerStatuses: [ended()], conditions: ready('True', -30) },
    },
    0,
  ],
  [
    'the creation',
    { metadata: { creationTimestamp: time(0) }, status: { containerStatuses: [ended()] } },
    0,
  ],
  [
    'a sidecar that ends last',
    {
      spec: { initContainers: [{ name: 'a', restartPolicy: 'Always' }], containers: [] },
      status: { containerStatuses: [ended(-1)], initContainerStatuses: [ended(0)] },
    },
    0,
  ],
];

it.each(cases)('when a Pod has ended: %s', (_, pod, seconds) => {
  expect(podEndTime(pod)).toBe(at + seconds * 1000);
});
