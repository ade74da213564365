import type { Event, NodeInfo, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { simulateCluster } from '../../../client/simulate-cluster.ts';
import { FakeMachine } from '../../node/runtime/fake-machine.ts';
import { describePlacement } from './describe-placement.ts';

const exercise = 'scheduler/node-resources-fit';
const references = await loadReferences();
const namespacePath = '/api/v1/namespaces/default';

async function startCluster(learnerExercises = [exercise], parts = references) {
  const api = simulateCluster(parts, FakeMachine, undefined, { learnerExercises });
  await api.backend.advance(2);
  return {
    api,
    async createPod(name: string, requests: object, spec: object = {}): Promise<void> {
      const containers = [{ name: 'main', image: 'web', resources: { requests } }];
      const pod = { metadata: { name }, spec: { containers, ...spec } };
      await api.request('POST', `${namespacePath}/pods`, pod);
      await api.backend.advance(2);
    },
    async listEvents(name: string): Promise<Record<string, Event>> {
      const query = `fieldSelector=involvedObject.name%3D${name}`;
      const events: Event[] = (await api.get(`${namespacePath}/events?${query}`)).items;
      const own = events.filter(({ source }) => source?.component === 'default-scheduler');
      return Object.fromEntries(own.map((event) => [event.reason, event]));
    },
  };
}

it("shows each node's score, with the chosen node first, even on a tie", async () => {
  const { createPod, listEvents } = await startCluster();
  await createPod('a', { cpu: '1', memory: '2Gi' });
  const { Scheduled, NodeScores } = await listEvents('a');
  const nodes = Scheduled!.message!.endsWith('node-1') ? [1, 2] : [2, 1];
  const numbers =
    'had 4000m CPU and 8192Mi memory left: score 375 (TaintToleration 300 + NodeResourcesFit 75).';
  expect(NodeScores!.message).toBe(
    `The Pod requests 1000m CPU and 2048Mi memory. node-${nodes[0]} ${numbers} node-${nodes[1]} ${numbers}`,
  );
});

it('shows what each node has left when one node fits, and when none does', async () => {
  const { createPod, listEvents } = await startCluster();
  await createPod('a', { cpu: '3', memory: '1G' }, { nodeName: 'node-1' });
  await createPod('b', { cpu: '2500m' });
  await createPod('c', { cpu: '2' });
  const first = 'node-1 had 1000m CPU and 7589934592 bytes of memory left';
  expect((await listEvents('b')).NodeScores!.message).toBe(
    `The Pod requests 2500m CPU and 0Mi memory. node-2 had 4000m CPU and 8192Mi memory left: fits. ${first}: rejected by NodeResourcesFit.`,
  );
  const { message } = (await listEvents('c')).NodeResources!;
  expect(message).toContain(`${first}: rejected by NodeResourcesFit.`);
  expect(message).toContain('node-2 had 1500m CPU and 8192Mi memory left: rejected by');
});

it('shows the real amounts next to a wrong rejection', async () => {
  const filterResources = () => ({ code: 'Unschedulable' as const, reasons: ['Insufficient cpu'] });
  const parts = { ...references, [exercise]: { ...references[exercise], filterResources } };
  const { createPod, listEvents } = await startCluster([exercise], parts);
  await createPod('a', { cpu: '1' });
  expect((await listEvents('a')).NodeResources!.message).toMatch(
    /requests 1000m CPU.* had 4000m CPU and 8192Mi memory left: rejected by NodeResourcesFit/,
  );
});

it("adds no Event unless one of the scheduler's files is the learner's", async () => {
  const { createPod, listEvents } = await startCluster(['controllers/replicaset']);
  await createPod('a', { cpu: '1' });
  await createPod('b', { cpu: '9' });
  expect(Object.keys(await listEvents('a'))).toEqual(['Scheduled']);
  expect(Object.keys(await listEvents('b'))).toEqual(['FailedScheduling']);
});

it("doesn't use up a Pod's allowance of ordinary Events", async () => {
  const { api, createPod, listEvents } = await startCluster();
  await createPod('big', { cpu: '9' });
  // Each deletion makes the scheduler try again.
  for (let i = 0; i < 15; i++) {
    await createPod('small', { cpu: '1' });
    await api.request('DELETE', `${namespacePath}/pods/small?gracePeriodSeconds=0`);
    await api.backend.advance(11);
  }
  expect((await listEvents('big')).FailedScheduling!.count).toBeGreaterThanOrEqual(16);
});

it.each([
  ['node', 'Nodes not shown: 995.'],
  ['n'.repeat(240), 'Nodes not shown: 997.'],
])('stays short with a thousand nodes, and keeps the chosen one', (prefix, ending) => {
  const results = Array.from({ length: 1000 }, (_, i) => ({
    info: { node: { metadata: { name: `${prefix}-${i}` } }, pods: [] } as NodeInfo,
    scores: new Map([['NodeResourcesFit', i]]),
    total: i,
  }));
  const pod: Pod = { metadata: { name: 'a' }, spec: { containers: [] } };
  const message = describePlacement(pod, results, `${prefix}-7`);
  expect(message.length).toBeLessThanOrEqual(1024);
  expect(message).toMatch(/^The Pod requests 0m CPU and 0Mi memory\. \w+-7 had .*?\. \w+-999 had/);
  expect(message.slice(-ending.length)).toBe(ending);
});
