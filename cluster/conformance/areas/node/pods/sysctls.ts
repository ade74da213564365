import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod } from '../../../pods.ts';

const [wrong, right] = [
  ['foo-', 'bar..'],
  ['kernel.shmmax', 'safe-and-unsafe'],
];

/** Upstream: test/e2e/common/node/sysctl.go. */
export const sysctlChecks: readonly ConformanceCheck[] = [
  {
    name: 'Sysctls should reject invalid sysctls',
    async run(cluster) {
      const sysctls = [...wrong, ...right].map((name) => ({ name, value: '100000000' }));
      const body = makePod('tuned', {}, { securityContext: { sysctls } });
      const answer = await cluster.send('POST', cluster.url('pods'), { body });
      cluster.expect(answer.status, 422);
      for (const name of wrong)
        cluster.expect(answer.body.message.includes(`Invalid value: "${name}"`), true);
      for (const name of right) cluster.expect(answer.body.message.includes(name), false);
    },
  },
];
