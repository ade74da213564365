import type { SchedulerPlugin, Status } from 'course/kit';
import { expect, it } from 'vitest';
import { filterNodes } from '#exercise/scheduler/scheduling-cycle';
import { objectNames } from '#lifelike';
import { attachCalls } from '#suite';
import {
  emptyNodes,
  fits,
  nodeNames,
  pod,
  podLimitPlugin,
  rejected,
  scorePlugin,
} from '../objects.ts';

/** Tests which nodes pass the filters, and how the rejected ones are reported. */
export function testFilter(): void {
  const web = pod('web');
  /** Creates a filter plugin with fixed statuses by node name. Other nodes pass. */
  const filterPlugin = (name: string, statusByNode: Record<string, Status>): SchedulerPlugin => ({
    name,
    filter: (_pod, { node }) =>
      new Map(Object.entries(statusByNode)).get(node.metadata?.name ?? '') ?? fits,
  });

  it('lists a node as feasible if no plugin rejects it (rules 1 and 2)', () => {
    const nodes = emptyNodes('n1', 'n2', 'n3');
    const plugins = [filterPlugin('A', { n1: rejected('a') }), filterPlugin('B', {})];
    expect(filterNodes(plugins, web, nodes)).toEqual({
      feasible: [nodes[1], nodes[2]],
      refusals: [{ nodeName: 'n1', plugin: 'A', status: rejected('a') }],
    });
  });

  it('records which plugin rejected which node, in node order (rule 2)', () => {
    const unresolvable: Status = { code: 'UnschedulableAndUnresolvable', reasons: ['x', 'y'] };
    const plugins = [
      filterPlugin('A', { n3: rejected('a') }),
      filterPlugin('B', { n1: unresolvable }),
    ];
    expect(filterNodes(plugins, web, emptyNodes('n1', 'n2', 'n3')).refusals).toEqual([
      { nodeName: 'n1', plugin: 'B', status: unresolvable },
      { nodeName: 'n3', plugin: 'A', status: rejected('a') },
    ]);
  });

  it('handles many nodes with arbitrary names (rules 1 and 2)', () => {
    const full = ['constructor', '10', '9', 'node-1'];
    const names = ['node-10', 'node-2', 'node', 'n', '1', '2', ...full, ...objectNames.slice(0, 6)];
    const plugin = filterPlugin(
      'A',
      Object.fromEntries(full.map((name) => [name, rejected(name)])),
    );
    const { feasible, refusals } = filterNodes([plugin], web, emptyNodes(...names));
    const remaining = names.filter((name) => !full.includes(name));
    expect(feasible.map(({ node }) => node.metadata?.name)).toEqual(remaining);
    expect(refusals.map(({ nodeName }) => nodeName)).toEqual(full);
  });

  it('lists every feasible node, even in a large cluster (rule 2)', () => {
    attachCalls(() => ['filterNodes([], web, nodes), with 120 nodes']);
    const { feasible } = filterNodes([], web, emptyNodes(...nodeNames(120)));
    expect(feasible.length, 'The number of feasible nodes').toBe(120);
  });

  it("goes by the status code, whatever the reasons and the plugin's weight (rule 1)", () => {
    const plugin = { ...filterPlugin('A', { n1: rejected() }), weight: 0 };
    expect(filterNodes([plugin], web, emptyNodes('n1')).refusals).toEqual([
      { nodeName: 'n1', plugin: 'A', status: rejected() },
    ]);
  });

  it('skips the remaining plugins after the first rejection (rule 1)', () => {
    const calledFor: string[] = [];
    const second: SchedulerPlugin = {
      name: 'Second',
      filter: (_pod, { node }) => {
        calledFor.push(node.metadata?.name ?? '');
        return rejected('second');
      },
    };
    const plugins = [filterPlugin('First', { n1: rejected('first') }), second];
    const { refusals } = filterNodes(plugins, web, emptyNodes('n1', 'n2'));
    expect(calledFor, 'The nodes that the second plugin was called for').toEqual(['n2']);
    expect(refusals.map(({ plugin }) => plugin)).toEqual(['First', 'Second']);
  });

  it('treats a plugin with no filter as accepting every node (rule 2)', () => {
    const nodes = emptyNodes('n1', 'n2');
    const allFeasible = { feasible: nodes, refusals: [] };
    expect(filterNodes([scorePlugin('Likes', {})], web, nodes)).toEqual(allFeasible);
    expect(filterNodes([], web, nodes), 'No plugins').toEqual(allFeasible);
    const { feasible } = filterNodes([scorePlugin('Likes', {}), podLimitPlugin(0)], web, nodes);
    expect(feasible, 'The next plugin rejects every node').toEqual([]);
    expect(filterNodes([podLimitPlugin(1)], web, []), 'No nodes').toEqual({
      feasible: [],
      refusals: [],
    });
  });

  it('passes all the nodes to each plugin (rule 1)', () => {
    const receivedArgs: unknown[] = [];
    const nodes = emptyNodes('n1', 'n2');
    const filter: SchedulerPlugin['filter'] = (_pod, nodeInfo, nodeInfos) => {
      receivedArgs.push([nodeInfo, nodeInfos]);
      return nodeInfo.node.metadata?.name === 'n1' ? rejected('not here') : fits;
    };
    filterNodes([{ name: 'A', filter }], web, nodes);
    expect(receivedArgs, 'The second and third arguments to `filter`').toEqual([
      [nodes[0], nodes],
      [nodes[1], nodes],
    ]);
  });
}
