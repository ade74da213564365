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
    expect(
      filterNodes(plugins, web, nodes),
      'Rules 2 and 1: Plugin A rejects n1, but accepts n2 and n3. Plugin B accepts all three',
    ).toEqual({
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
    const { refusals } = filterNodes(plugins, web, emptyNodes('n1', 'n2', 'n3'));
    const rules = refusals?.length < 2 ? 'Rules 1 and 2' : 'Rule 2';
    expect(
      refusals,
      `${rules}: Plugin A rejects n3 as Unschedulable, and B rejects n1 as UnschedulableAndUnresolvable. Compared: the field refusals`,
    ).toEqual([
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
    const note = `Rule 2: The plugin rejects the nodes "${full.join('", "')}", which come in that order`;
    expect(
      feasible.map(({ node }) => node.metadata?.name),
      `${note}. Compared: the names of the feasible nodes`,
    ).toEqual(remaining);
    expect(
      refusals.map(({ nodeName }) => nodeName),
      `${note}. Compared: the nodeName of each refusal`,
    ).toEqual(full);
  });

  it('lists every feasible node, even in a large cluster (rule 2)', () => {
    attachCalls(() => ['filterNodes([], web, nodes), with 120 nodes']);
    const { feasible } = filterNodes([], web, emptyNodes(...nodeNames(120)));
    expect(
      feasible.length,
      'There are no plugins to reject a node. Compared: the number of feasible nodes',
    ).toBe(120);
  });

  it("goes by the status code, whatever the reasons and the plugin's weight (rule 1)", () => {
    const plugin = { ...filterPlugin('A', { n1: rejected() }), weight: 0 };
    expect(
      filterNodes([plugin], web, emptyNodes('n1')).refusals,
      'Plugin A has weight 0, and rejects n1 without giving a reason. Compared: the field refusals',
    ).toEqual([{ nodeName: 'n1', plugin: 'A', status: rejected() }]);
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
    const calls = ['filterNodes([First, Second], web, [n1, n2])'];
    attachCalls(() => calls);
    const plugins = [filterPlugin('First', { n1: rejected('first') }), second].map((plugin) =>
      logFilterCalls(plugin, calls),
    );
    const { refusals } = filterNodes(plugins, web, emptyNodes('n1', 'n2'));
    expect(
      calledFor,
      'The first plugin rejects n1 and accepts n2. Compared: the nodes that the second plugin was called for',
    ).toEqual(['n2']);
    expect(
      refusals.map(({ plugin }) => plugin),
      'First rejects n1, and Second rejects every node. Compared: the plugin of each refusal',
    ).toEqual(['First', 'Second']);
  });

  it('treats a plugin with no filter as accepting every node (rule 2)', () => {
    const nodes = emptyNodes('n1', 'n2');
    const allFeasible = { feasible: nodes, refusals: [] };
    expect(
      filterNodes([scorePlugin('Likes', {})], web, nodes),
      'The only plugin has no filter',
    ).toEqual(allFeasible);
    expect(filterNodes([], web, nodes), 'There are no plugins').toEqual(allFeasible);
    const { feasible } = filterNodes([scorePlugin('Likes', {}), podLimitPlugin(0)], web, nodes);
    expect(
      feasible,
      'The first plugin has no filter, and the second rejects every node. Compared: the field feasible',
    ).toEqual([]);
    expect(filterNodes([podLimitPlugin(1)], web, []), 'There are no nodes').toEqual({
      feasible: [],
      refusals: [],
    });
  });

  it('passes all the nodes to each plugin (rule 1)', () => {
    const receivedArgs: unknown[] = [];
    const nodes = emptyNodes('n1', 'n2');
    const filter: SchedulerPlugin['filter'] = (_pod, nodeInfo, nodeInfos) => {
      receivedArgs.push({ nodeInfo, nodeInfos });
      return nodeInfo.node.metadata?.name === 'n1' ? rejected('not here') : fits;
    };
    filterNodes([{ name: 'A', filter }], web, nodes);
    expect(
      receivedArgs,
      "The plugin runs once for n1 and once for n2, and needs both nodes each time. Compared: the arguments of each call to the plugin's filter",
    ).toEqual(nodes.map((nodeInfo) => ({ nodeInfo, nodeInfos: nodes })));
  });
}

/** Wraps a plugin so that each call to its filter adds a line to `calls`. */
function logFilterCalls(plugin: SchedulerPlugin, calls: string[]): SchedulerPlugin {
  return {
    ...plugin,
    filter: (...args) => {
      const status = plugin.filter!(...args);
      calls.push(
        `  your code called ${plugin.name}.filter(web, ${args[1].node.metadata?.name}) -> ${status.code}`,
      );
      return status;
    },
  };
}
