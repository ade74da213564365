import type { NodeInfo, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { insufficientResources } from '#exercise/scheduler/node-resources-fit';
import { container, nodeInfo, pod, podWithInit } from '../objects.ts';
import { cpuRequest, expectRows, shortage } from './rows.ts';

/** Tests where a row's `used` and `capacity` come from. */
export function testRowAmounts(): void {
  it("notices when a node's allocatable resources change (rule 5)", () => {
    const withGpus = (gpus: string): NodeInfo => {
      const { node, pods } = nodeInfo({ 'example.com/gpu': gpus });
      return { node: { metadata: { name: 'n1', uid: 'u1' }, ...node }, pods };
    };
    const testPod = pod({ 'example.com/gpu': '1' });
    expectRows(
      insufficientResources(testPod, withGpus('1')),
      [],
      'Rule 1: This is the ordinary case, before the change. The node has one free GPU, and the Pod requests one',
    );
    expectRows(
      insufficientResources(testPod, withGpus('0')),
      [shortage('example.com/gpu', 1, 0, 0)],
      'The node had one GPU in the previous call, but now has none',
    );
  });

  it('uses podRequest for each Pod on the node (rule 4)', () => {
    const first: Pod = { spec: { ...pod({ cpu: '1' }).spec!, overhead: { cpu: '250m' } } };
    const second = podWithInit([container({ cpu: '2' })], { cpu: '500m' });
    const third = pod({ cpu: '100m' }, { cpu: '200m' });
    const used = cpuRequest(first) + cpuRequest(second) + cpuRequest(third);
    const info = nodeInfo({ cpu: '4' }, first, second, third);
    expectRows(
      insufficientResources(pod({ cpu: '4' }), info),
      [shortage('cpu', 4000, used, 4000)],
      `Your podRequest returns a total of ${used}m of CPU for the node's three Pods`,
    );
  });

  it('uses the new requests of a Pod recreated with the same name (rule 4)', () => {
    const web = (cpu: string): Pod => ({ ...pod({ cpu }), metadata: { name: 'web-0' } });
    for (const cpus of [1, 3]) {
      const info = nodeInfo({ cpu: '4' }, web(`${cpus}`));
      expect(
        insufficientResources(pod({ cpu: '4' }), info)[0]?.used,
        `${cpus === 1 ? 'This is the ordinary case, before the Pod is recreated. ' : ''}In this call, web-0 requests ${cpus * 1000}m of CPU. Compared: the field used of the first row`,
      ).toBe(cpus * 1000);
    }
  });

  it('rounds the request of each Pod on the node separately (rule 4)', () => {
    const info = nodeInfo({ cpu: '2m' }, pod({ cpu: '100u' }), pod({ cpu: '100u' }));
    expectRows(
      insufficientResources(pod({ cpu: '1m' }), info),
      [shortage('cpu', 1, 2, 2)],
      'The node has 2m of CPU. Each of its two Pods requests 0.1m (100u), which rounds up to 1m',
    );
  });

  it("uses the node's allocatable resources, not its capacity (rule 5)", () => {
    const status = { allocatable: { pods: '110', cpu: '1' }, capacity: { pods: '110', cpu: '8' } };
    const info: NodeInfo = { node: { status }, pods: [] };
    expectRows(
      insufficientResources(pod({ cpu: '2' }), info),
      [shortage('cpu', 2000, 0, 1000)],
      'The node has 8 CPUs, but only 1 is allocatable. The Pod requests 2',
    );
  });

  it("treats a resource that the node doesn't list as 0 (rule 5)", () => {
    const status = { allocatable: { pods: '110' }, capacity: { 'example.com/gpu': '1' } };
    const info: NodeInfo = { node: { status }, pods: [] };
    expectRows(
      insufficientResources(pod({ 'example.com/gpu': '1' }), info),
      [shortage('example.com/gpu', 1, 0, 0)],
      "The Pod requests a GPU, and the node's status.allocatable lists none",
    );
  });
}
