import type { ContainerStatus } from 'course/kit';
import { expect, it } from 'vitest';
import { containerStatus } from './container-status.ts';

it('keeps a container terminated after the runtime has forgotten it', () => {
  const ended = { exitCode: 0, reason: 'Completed' };
  const reported = {
    name: 'sum',
    image: 'busybox',
    state: { terminated: ended },
  } as ContainerStatus;
  const pod = { status: { phase: 'Succeeded', containerStatuses: [reported] } };
  const runtimeStatus = { sandboxes: [], containers: [] };
  expect(containerStatus(pod, { name: 'sum' }, runtimeStatus, undefined)).toEqual(reported);
  expect(containerStatus({}, { name: 'sum' }, runtimeStatus, undefined).state).toEqual({
    waiting: { reason: 'ContainerCreating' },
  });
});
