import type { Container, PodSpec } from 'course/kit';
import { isReady } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, shellCommand } from '../../../pods.ts';

/** Fails on the first run, succeeds on the second, and keeps running on the third. */
const threeRunScript = `echo hello >> /runs/count
case $(wc -l < /runs/count) in 1) exit 1;; 2) exit 0;; esac
while true; do sleep 1; done`;

/** The expected restart count and Pod state for each restart policy. */
const restartPolicyCases: readonly (readonly [
  policy: string,
  expected: { readonly restarts: number; readonly phase: string; readonly ready: boolean },
])[] = [
  ['Always', { restarts: 2, phase: 'Running', ready: true }],
  ['OnFailure', { restarts: 1, phase: 'Succeeded', ready: false }],
  ['Never', { restarts: 0, phase: 'Failed', ready: false }],
];

/** Longer than a hostname may be. */
const longName = `teller-${'a'.repeat(60)}`;
const fallbackToLogs = { terminationMessagePolicy: 'FallbackToLogsOnError' };

/**
 * Each case has the end of the test name, the container, and the expected phase and termination
 * message.
 */
const terminationMessageCases: readonly (readonly [
  test: string,
  container: Partial<Container>,
  expectedMessage: string,
])[] = [
  [
    'as empty when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set',
    { command: shellCommand('/bin/echo -n DONE; true'), ...fallbackToLogs },
    'Succeeded: ',
  ],
  [
    'from file when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set',
    {
      command: shellCommand('/bin/echo -n OK > /dev/termination-log; /bin/echo DONE; true'),
      ...fallbackToLogs,
    },
    'Succeeded: OK',
  ],
  [
    'from log output if TerminationMessagePolicy FallbackToLogsOnError is set',
    { command: shellCommand('/bin/echo -n DONE; false'), ...fallbackToLogs },
    'Failed: DONE',
  ],
  [
    'if TerminationMessagePath is set as non-root user and at a non-default path',
    {
      command: shellCommand('/bin/echo -n DONE > /dev/termination-custom-log'),
      terminationMessagePath: '/dev/termination-custom-log',
      securityContext: { runAsUser: 10000 },
    },
    'Succeeded: DONE',
  ],
];

/** Upstream: test/e2e/common/node/runtime.go. */
export const terminationChecks: readonly ConformanceCheck[] = [
  {
    name: 'Container Runtime blackbox test when starting a container that exits should run with the expected status',
    needs: ['isolation'],
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await Promise.all(
        restartPolicyCases.map(([policy, expected]) =>
          verifyRestartPolicy(cluster, policy, expected),
        ),
      );
    },
  },
  ...terminationMessageCases.map(
    ([title, container, expectedMessage]): ConformanceCheck => ({
      name: `Container Runtime blackbox test on terminated container should report termination message ${title}`,
      needs: container.command!.join().includes('/dev/') ? ['isolation'] : [],
      suspect: 'kubelet/pod-phase-and-conditions',
      async run(cluster) {
        const { spec } = makePod(longName, container);
        await cluster.create('pods', { metadata: { name: longName }, spec });
        const getPhaseAndMessage = async () => {
          const { phase, containerStatuses } = await readStatus(cluster, longName);
          return `${phase}: ${containerStatuses?.[0].state.terminated?.message ?? ''}`;
        };
        await cluster.eventually(getPhaseAndMessage, expectedMessage);
      },
    }),
  ),
];

async function verifyRestartPolicy(
  cluster: ConformanceClient,
  restartPolicy: string,
  expected: (typeof restartPolicyCases)[number][1],
): Promise<void> {
  const name = restartPolicy.toLowerCase();
  const volumeMounts = [{ name: 'runs', mountPath: '/runs' }];
  const spec: Partial<PodSpec> = {
    restartPolicy,
    volumes: [{ name: 'runs', emptyDir: { medium: 'Memory' } }],
  };
  await cluster.create(
    'pods',
    makePod(name, { command: shellCommand(threeRunScript), volumeMounts }, spec),
  );
  await cluster.eventually(async () => {
    const status = await readStatus(cluster, name);
    const restarts = status.containerStatuses?.[0].restartCount;
    return { restarts, phase: status.phase, ready: isReady({ status }) };
  }, expected);
}

async function readStatus(cluster: ConformanceClient, pod: string) {
  return (await cluster.get(cluster.url('pods', pod))).status;
}
