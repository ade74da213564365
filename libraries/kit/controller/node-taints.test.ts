import { describe, expect, it } from 'vitest';
import type { Node, Taint } from '../kubernetes.ts';
import { withConditionTaints, withEvictionTaint, withoutEvictionTaint } from './node-taints.ts';

const nodeTaint = (name: string, effect: string): Taint => ({
  key: `node.kubernetes.io/${name}`,
  effect,
});

/** Creates a node with conditions such as `Ready: 'True'`. */
function createNode(conditions: Readonly<Record<string, string>>, spec: Node['spec'] = {}): Node {
  const all = Object.entries(conditions).map(([type, status]) => ({ type, status }));
  return { metadata: { name: 'n1' }, spec, status: { conditions: all } };
}

describe('withConditionTaints', () => {
  it("derives NoSchedule taints from the node's conditions", () => {
    const healthy = { Ready: 'True', MemoryPressure: 'False', NetworkUnavailable: 'False' };
    expect(withConditionTaints(createNode(healthy))).toEqual([]);
    const underPressure = {
      Ready: 'True',
      MemoryPressure: 'True',
      PIDPressure: 'Unknown',
      Own: 'True',
    };
    expect(withConditionTaints(createNode(underPressure))).toEqual([
      nodeTaint('memory-pressure', 'NoSchedule'),
    ]);
    expect(withConditionTaints(createNode({ Ready: 'False' }))).toEqual([
      nodeTaint('not-ready', 'NoSchedule'),
    ]);
  });

  it('taints a cordoned node as unschedulable', () => {
    const cordoned = createNode({ Ready: 'True' }, { unschedulable: true });
    expect(withConditionTaints(cordoned)).toEqual([nodeTaint('unschedulable', 'NoSchedule')]);
  });

  it('removes its own taints once they no longer apply, and leaves others alone', () => {
    const others = [
      { key: 'gpu', value: 'v', effect: 'NoSchedule' },
      nodeTaint('out-of-service', 'NoSchedule'),
      nodeTaint('not-ready', 'NoExecute'),
    ];
    const taints = [nodeTaint('not-ready', 'NoSchedule'), ...others];
    expect(withConditionTaints(createNode({ Ready: 'True' }, { taints }))).toEqual(others);
    expect(withConditionTaints(createNode({ Ready: 'False' }, { taints }))).toEqual(taints);
  });
});

describe('withEvictionTaint', () => {
  const gpu = { key: 'gpu', effect: 'NoExecute' };

  it('replaces the eviction taint with the one that matches the Ready condition', () => {
    const unreachableNode = createNode(
      { Ready: 'Unknown' },
      { taints: [gpu, nodeTaint('not-ready', 'NoExecute')] },
    );
    const taint = { ...nodeTaint('unreachable', 'NoExecute'), timeAdded: '1970-01-01T00:00:05Z' };
    expect(withEvictionTaint(unreachableNode, 5000)).toEqual([gpu, taint]);
    expect(withoutEvictionTaint(unreachableNode)).toEqual([gpu]);
  });

  it('changes nothing if the taint is already there or the node has no Ready condition', () => {
    const taints = [nodeTaint('unreachable', 'NoExecute')];
    expect(withEvictionTaint(createNode({ Ready: 'Unknown' }, { taints }), 5000)).toEqual(taints);
    expect(withEvictionTaint(createNode({}, { taints }), 5000)).toEqual(taints);
  });
});
