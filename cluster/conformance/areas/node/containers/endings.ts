import type { Container, PodSpec } from 'course/kit';
import { isReady } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, shellCommand } from '../../../pods.ts';

/** Fails at its first run, is done at its second one, and stays at its third one. */
const changeful = `echo hello >> /runs/count
case $(wc -l < /runs/count) in 1) exit 1;; 2) exit 0;; esac
while true; do sleep 1; done`;

/** How often a container runs again, and how its Pod is then. */
const policies: readonly (readonly [
  policy: string,
  seen: { readonly restarts: number; readonly phase: string; readonly ready: boolean },
])[] = [
  ['Always', { restarts: 2, phase: 'Running', ready: true }],
  ['OnFailure', { restarts: 1, phase: 'Succeeded', ready: false }],
  ['Never', { restarts: 0, phase: 'Failed', ready: false }],
];

/** Longer than the name of a computer can be. */
const longName = `teller-${'a'.repeat(60)}`;
const fallBack = { terminationMessagePolicy: 'FallbackToLogsOnError' };

/** What the last words of a container are: `report termination message ...`. */
const lastWords: readonly (readonly [
  test: string,
  container: Partial<Container>,
  words: string,
])[] = [
  [
    'as empty when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set',
    { command: shellCommand('/bin/echo -n DONE; true'), ...fallBack },
    'Succeeded: ',
  ],
  [
    'from file when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set',
    {
      command: shellCommand('/bin/echo -n OK > /dev/termination-log; /bin/echo DONE; true'),
      ...fallBack,
    },
    'Succeeded: OK',
  ],
  [
    'from log output if TerminationMessagePolicy FallbackToLogsOnError is set',
    { command: shellCommand('/bin/echo -n DONE; false'), ...fallBack },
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
export const endingChecks: readonly ConformanceCheck[] = [
  {
    name: 'Container Runtime blackbox test when starting a container that exits should run with the expected status',
    needs: ['walls'],
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await Promise.all(policies.map(([policy, seen]) => expectRuns(cluster, policy, seen)));
    },
  },
  ...lastWords.map(
    ([what, container, words]): ConformanceCheck => ({
      name: `Container Runtime blackbox test on terminated container should report termination message ${what}`,
      needs: container.command!.join().includes('/dev/') ? ['walls'] : [],
      suspect: 'kubelet/pod-phase-and-conditions',
      async run(cluster) {
        const { spec } = makePod(longName, container);
        await cluster.create('pods', { metadata: { name: longName }, spec });
        const said = async () => {
          const { phase, containerStatuses } = await readStatus(cluster, longName);
          return `${phase}: ${containerStatuses?.[0].state.terminated?.message ?? ''}`;
        };
        await cluster.eventually(said, words);
      },
    }),
  ),
];

async function expectRuns(
  cluster: ConformanceClient,
  restartPolicy: string,
  seen: (typeof policies)[number][1],
): Promise<void> {
  const name = restartPolicy.toLowerCase();
  const volumeMounts = [{ name: 'runs', mountPath: '/runs' }];
  const spec: Partial<PodSpec> = {
    restartPolicy,
    volumes: [{ name: 'runs', emptyDir: { medium: 'Memory' } }],
  };
  await cluster.create(
    'pods',
    makePod(name, { command: shellCommand(changeful), volumeMounts }, spec),
  );
  await cluster.eventually(async () => {
    const status = await readStatus(cluster, name);
    const restarts = status.containerStatuses?.[0].restartCount;
    return { restarts, phase: status.phase, ready: isReady({ status }) };
  }, seen);
}

async function readStatus(cluster: ConformanceClient, pod: string) {
  return (await cluster.get(cluster.url('pods', pod))).status;
}
