import { expect, it } from 'vitest';
import { createCheckReport, formatCheckReport } from './check-wording.ts';

it("lists tests that can't run on this machine separately, without blaming the cluster", () => {
  const leftOut = [
    { test: 'Sysctls', why: 'It sets a kernel parameter.', never: true },
    { test: 'Privileged', why: 'Pods need the program ip.', notHere: true },
  ] as const;
  const area = { name: 'sig-node', passed: 3, all: 3, failed: [], leftOut };
  expect(formatCheckReport(createCheckReport([area], [], undefined), [])).toBe(
    `Your cluster passes 3 of 3 checks based on the Kubernetes conformance tests.

  sig-node    3 of 3

Not checked:
  It sets a kernel parameter.
    [sig-node] Sysctls

1 more test can't run on this computer. Your cluster isn't at fault:
  Pods need the program ip.
    [sig-node] Privileged
`,
  );
});
