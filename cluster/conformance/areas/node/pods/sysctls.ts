import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod } from '../../../pods.ts';

const invalidNames = ['foo-', 'bar..'];
const validNames = ['kernel.shmmax', 'safe-and-unsafe'];

/** Upstream: test/e2e/common/node/sysctl.go. */
export const sysctlChecks: readonly ConformanceCheck[] = [
  {
    name: 'Sysctls should reject invalid sysctls',
    async run(cluster) {
      const sysctls = [...invalidNames, ...validNames].map((name) => ({
        name,
        value: '100000000',
      }));
      const body = makePod('tuned', {}, { securityContext: { sysctls } });
      const response = await cluster.send('POST', cluster.url('pods'), { body });
      cluster.expect(response.status, 422);
      for (const name of invalidNames)
        cluster.expect(response.body.message.includes(`Invalid value: "${name}"`), true);
      for (const name of validNames) cluster.expect(response.body.message.includes(name), false);
    },
  },
];
