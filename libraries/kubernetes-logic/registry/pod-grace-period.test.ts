import { expect, it } from 'vitest';
import { podGracePeriod } from './pod-grace-period.ts';

it.each([
  [0, undefined],
  [60, 0],
])('is 0 if the Pod asks for %s seconds and the request for %s', (seconds, requested) => {
  const spec = { containers: [], nodeName: 'node-1', terminationGracePeriodSeconds: seconds };
  expect(podGracePeriod({ spec }, requested)).toBe(0);
});
