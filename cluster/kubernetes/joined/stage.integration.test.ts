import type { Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { makeStage } from './stage.ts';

const requesting = (cpu: string) => ({ resources: { requests: { cpu } } });

function podChange(name: string, spec: Pod['spec']) {
  return { resource: 'pods', object: { metadata: { namespace: 'course', name }, spec } };
}

it('counts a Pod-level request, and retries the Pod after another one shrinks', async () => {
  const stage = makeStage(await loadReferences());
  stage.connect(() => '{}');
  stage.begin(JSON.stringify({ schedulerName: 'default-scheduler', seed: 1 }));
  const turn = (now: number, ...changes: object[]) =>
    JSON.parse(String(stage.exchange(JSON.stringify({ now, changes }))[0]));
  const node = { metadata: { name: 'node-a' }, status: { allocatable: { cpu: '4', pods: '10' } } };
  const running = (cpu: string) =>
    podChange('running', { nodeName: 'node-a', containers: [{ name: 'app', ...requesting(cpu) }] });
  const pending = podChange('pending', { ...requesting('3'), containers: [{ name: 'app' }] });
  expect(turn(0, { resource: 'nodes', object: node }, running('2'), pending).reason).toBe(
    'Unschedulable',
  );
  expect(turn(20_000, running('2'))).toBeNull();
  expect(turn(20_000, running('1')).nodeName).toBe('node-a');
});
