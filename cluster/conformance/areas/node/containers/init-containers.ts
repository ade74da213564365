import type { Pod } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { busybox, makePod, pause } from '../../../pods.ts';

/** Upstream: test/e2e/common/node/init_container.go. */
export const initContainerChecks: readonly ConformanceCheck[] = [
  ...[
    { restartPolicy: 'Never', own: { command: ['true'] }, phase: 'Succeeded' },
    { restartPolicy: 'Always', own: { image: pause }, phase: 'Running' },
  ].map(
    ({ restartPolicy, own, phase }): ConformanceCheck => ({
      name: `InitContainer should invoke init containers on a Restart${restartPolicy} pod`,
      suspect: 'kubelet/compute-pod-actions',
      async run(cluster) {
        await cluster.create(
          'pods',
          prepared(['true', 'true'], makePod('p', own, { restartPolicy })),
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
      await cluster.create('pods', prepared(['false', 'true'], pod));
      const isTriedAgain = async () => (await failing(cluster)).restartCount >= 2;
      await cluster.eventually(isTriedAgain, true);
      await expectNotBegun(cluster, 'Pending', '[init-0 init-1]');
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
        prepared(['true', 'false'], makePod('p', { command: ['true'] })),
      );
      await cluster.eventually(async () => (await readStatus(cluster)).phase, 'Failed');
      await expectNotBegun(cluster, 'Failed', '[init-1]');
    },
  },
];

/** A Pod whose init containers run these programs. */
function prepared(programs: readonly string[], { metadata, spec }: Pod): Pod {
  const initContainers = programs.map((program, index) => ({
    name: `init-${index}`,
    image: busybox,
    command: [program],
  }));
  return { metadata, spec: { ...spec!, initContainers } };
}

async function expectNotBegun(
  cluster: ConformanceClient,
  phase: string,
  open: string,
): Promise<void> {
  const { conditions, containerStatuses, ...status } = await readStatus(cluster);
  cluster.expect(status.phase, phase);
  const { status: is, reason, message } = findInitialized(conditions);
  cluster.expect(
    { is, reason, message },
    {
      is: 'False',
      reason: 'ContainersNotInitialized',
      message: `containers with incomplete status: ${open}`,
    },
  );
  cluster.expect(containerStatuses[0].state.waiting?.reason, 'PodInitializing');
}

async function failing(cluster: ConformanceClient): Promise<{ restartCount: number }> {
  return (await readStatus(cluster)).initContainerStatuses?.[0] ?? { restartCount: 0 };
}

async function readStatus(cluster: ConformanceClient) {
  return (await cluster.get(cluster.url('pods', 'p'))).status;
}

function findInitialized(conditions: readonly Condition[]): Partial<Condition> {
  return conditions.find(({ type }) => type === 'Initialized') ?? {};
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}
