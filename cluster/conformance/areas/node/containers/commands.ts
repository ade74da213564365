import type { Container } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { agnhost, makePod, readLog, runPod, startPod } from '../../../pods.ts';

/**
 * Each case has the end of the test name, what the container overrides, and its expected output.
 */
const overrideCases: readonly (readonly [
  test: string,
  overrides: Partial<Container>,
  expectedOutput: string,
])[] = [
  [
    "the image's default arguments (container cmd)",
    { args: ['entrypoint-tester', 'override', 'arguments'] },
    '[/agnhost entrypoint-tester override arguments]\n',
  ],
  [
    "the image's default command (container entrypoint)",
    { command: ['/agnhost-2'], args: ['entrypoint-tester'] },
    '[/agnhost-2 entrypoint-tester]\n',
  ],
  [
    "the image's default command and arguments",
    { command: ['/agnhost-2'], args: ['entrypoint-tester', 'override', 'arguments'] },
    '[/agnhost-2 entrypoint-tester override arguments]\n',
  ],
];

/** Upstream: test/e2e/common/node/containers.go. */
export const containerCommandChecks: readonly ConformanceCheck[] = [
  {
    name: 'Containers should use the image defaults if command and args are blank',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await startPod(cluster, makePod('teller', { image: agnhost }));
      await cluster.eventually(() => readLog(cluster, 'teller'), 'Paused\n', 10);
    },
  },
  ...overrideCases.map(
    ([title, overrides, expectedOutput]): ConformanceCheck => ({
      name: `Containers should be able to override ${title}`,
      needs: overrides.command ? ['isolation'] : [],
      suspect: 'kubelet/compute-pod-actions',
      async run(cluster) {
        const log = await runPod(cluster, makePod('teller', { image: agnhost, ...overrides }));
        cluster.expect(log, expectedOutput);
      },
    }),
  ),
];
