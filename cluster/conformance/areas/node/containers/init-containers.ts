import type { Pod, PodCondition } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { busybox, makePod, pause } from '../../../pods.ts';

/** Upstream: test/e2e/common/node/init_container.go. */
export const initContainerChecks: readonly ConformanceCheck[] = [
  ...[
    { restartPolicy: 'Never', container: { command: ['true'] }, phase: 'Succeeded' },
    { restartPolicy: 'Always', container: { image: pause }, phase: 'Running' },
  ].map(
    ({ restartPolicy, container, phase }): ConformanceCheck => ({
      name: `InitContainer should invoke init containers on a Restart${restartPolicy} pod`,
      suspect: 'kubelet/compute-pod-actions',
      async run(cluster) {
        await cluster.create(
          'pods',
          withInitContainers(['true', 'true'], makePod('p', container, { restartPolicy })),
        );
        await cluster.eventually(async () => (await readStatus(cluster)).phase, phase);
        const { initContainerStatuses, conditions } = await readStatus(cluster);
        cluster.expect(findInitialized(conditions).status, 'True');
        for (const { ready, state } of initContainerStatuses)
          cluster.expect([ready, state.terminated?.exitCode], [true, 0]);
        cluster.expect(initContainerStatuses.length, 2);
      },
    }),
  ),
  {
    name: 'InitContainer should not start app containers if init containers fail on a RestartAlways pod',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const pod = makePod('p', { image: pause }, { restartPolicy: 'Always' });
      await cluster.create('pods', withInitContainers(['false', 'true'], pod));
      const hasRestartedTwice = async () => (await getFirstInitStatus(cluster)).restartCount >= 2;
      await cluster.eventually(hasRestartedTwice, true);
      await expectNotInitialized(cluster, 'Pending', '[init-0 init-1]');
      const second = (await readStatus(cluster)).initContainerStatuses[1];
      cluster.expect(second.state.waiting?.reason, 'PodInitializing');
    },
  },
  {
    name: 'InitContainer should not start app containers and fail the pod if init containers fail on a RestartNever pod',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create(
        'pods',
        withInitContainers(['true', 'false'], makePod('p', { command: ['true'] })),
      );
      await cluster.eventually(async () => (await readStatus(cluster)).phase, 'Failed');
      await expectNotInitialized(cluster, 'Failed', '[init-1]');
    },
  },
];

/** Adds one init container per command to a Pod. */
function withInitContainers(commands: readonly string[], { metadata, spec }: Pod): Pod {
  const initContainers = commands.map((command, index) => ({
    name: `init-${index}`,
    image: busybox,
    command: [command],
  }));
  return { metadata, spec: { ...spec!, initContainers } };
}

async function expectNotInitialized(
  cluster: ConformanceClient,
  phase: string,
  incomplete: string,
): Promise<void> {
  const { conditions, containerStatuses, ...status } = await readStatus(cluster);
  cluster.expect(status.phase, phase);
  const { status: is, reason, message } = findInitialized(conditions);
  cluster.expect(
    { is, reason, message },
    {
      is: 'False',
      reason: 'ContainersNotInitialized',
      message: `containers with incomplete status: ${incomplete}`,
    },
  );
  cluster.expect(containerStatuses[0].state.waiting?.reason, 'PodInitializing');
}

async function getFirstInitStatus(cluster: ConformanceClient): Promise<{ restartCount: number }> {
  return (await readStatus(cluster)).initContainerStatuses?.[0] ?? { restartCount: 0 };
}

async function readStatus(cluster: ConformanceClient) {
  return (await cluster.get(cluster.url('pods', 'p'))).status;
}

function findInitialized(conditions: readonly PodCondition[]): Partial<PodCondition> {
  return conditions.find(({ type }) => type === 'Initialized') ?? {};
}
