import { describe, expect, it } from 'vitest';
import { FakeKernel } from './fake-kernel.ts';
import { syncEndpoints, VirtualServer } from './reference.ts';
import { runAndFormat } from './scenario.ts';
import { gracefulCases, kernelCases, type Origin } from './upstream-cases.ts';

describe('the reference solution matches the kernel and kube-proxy', () => {
  for (const [origin, scheduler, scenario, expected] of kernelCases)
    it(formatTitle(origin), () => {
      expect(runAndFormat(new VirtualServer(scheduler), scenario)).toBe(expected);
    });

  for (const { origin, server, writes } of gracefulCases)
    it(formatTitle(origin), () => {
      const kernel = new FakeKernel([server]);
      syncEndpoints(kernel, []);
      expect(kernel.writes).toEqual(writes);
    });
});

function formatTitle([file, name, description]: Origin): string {
  return `${file.split('/').at(-1)} ${name}: ${description}`;
}
