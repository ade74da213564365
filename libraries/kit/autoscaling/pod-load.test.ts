import { expect, it } from 'vitest';
import { podLoads } from './pod-load.ts';

it('bases utilization on the Pod-level request, unless the metric names a container', () => {
  const containers = [{ name: 'app', resources: { requests: { cpu: '1' } } }, { name: 'proxy' }];
  const pods = [{ spec: { resources: { requests: { cpu: '3' } }, containers } }];
  const target = { type: 'Utilization', value: 50 } as const;
  const sources = { pods, measurements: [], resource: 'cpu', target, now: 0 };
  expect(podLoads(sources)).toMatchObject([{ requested: 3000 }]);
  expect(podLoads({ ...sources, container: 'app' })).toMatchObject([{ requested: 1000 }]);
});
