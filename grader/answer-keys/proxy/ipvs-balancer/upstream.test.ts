import { describe, expect, it } from 'vitest';
import { FakeKernel } from './fake-kernel.ts';
import { syncEndpoints, VirtualServer } from './reference.ts';
import { answersOf } from './story.ts';
import { gracefulCases, kernelCases, type Origin } from './upstream-cases.ts';

describe('the reference agrees with the kernel and with kube-proxy', () => {
  for (const [origin, scheduler, story, answers] of kernelCases)
    it(titled(origin), () => {
      expect(answersOf(new VirtualServer(scheduler), story)).toBe(answers);
    });

  for (const { origin, server, writes } of gracefulCases)
    it(titled(origin), () => {
      const kernel = new FakeKernel([server]);
      syncEndpoints(kernel, []);
      expect(kernel.writes).toEqual(writes);
    });
});

function titled([file, name, about]: Origin): string {
  return `${file.split('/').at(-1)} ${name}: ${about}`;
}
