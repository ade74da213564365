import type { Affinity } from 'course/kit';
import { expect, it } from 'vitest';
import { pinToNode } from '#exercise/controllers/daemonset';
import { copyBack } from '#suite';

/** Tests `pinToNode`, which uses node affinity to tie a Pod to one node. */
export function testNodePinning(): void {
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['n2'] }];
  const required = { nodeSelectorTerms: [{ matchFields }] };
  const pinned = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } };
  const hasDisk = { matchExpressions: [{ key: 'disk', operator: 'Exists' }] };
  const preferred = [{ weight: 5, preference: hasDisk }];
  const podAntiAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone' }],
  };

  it("requires only the node's name if the template has no affinity (rule 11)", () => {
    expect(pinToNode(undefined, 'n2')).toEqual(pinned);
  });

  it('accepts a node name with dots (rule 11)', () => {
    const name = 'n2.eu.example';
    const { nodeAffinity } = pinToNode(undefined, name);
    expect(
      nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
      "Compared: the result's required node affinity",
    ).toEqual({
      nodeSelectorTerms: [{ matchFields: [{ ...matchFields[0], values: [name] }] }],
    });
  });

  it("replaces the template's terms, since any matching term is enough (rule 11)", () => {
    const terms = { nodeSelectorTerms: [hasDisk, { matchFields }] };
    const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: terms };
    expect(
      pinToNode({ nodeAffinity }, 'n2'),
      "The template's two terms must give way to the single term for n2",
    ).toEqual(pinned);
  });

  it('keeps everything else in the affinity (rule 12)', () => {
    const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: preferred };
    expect(pinToNode({ podAntiAffinity }, 'n2')).toEqual({
      ...pinned,
      podAntiAffinity,
    });
    const podAffinity = podAntiAffinity;
    expect(pinToNode({ podAffinity }, 'n2')).toEqual({ ...pinned, podAffinity });
    expect(pinToNode({ nodeAffinity, podAntiAffinity }, 'n2')).toEqual({
      nodeAffinity: { ...pinned.nodeAffinity, ...nodeAffinity },
      podAntiAffinity,
    });
  });

  it("doesn't modify the template's affinity (rule 12)", () => {
    const affinity: Affinity = {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [hasDisk] },
        preferredDuringSchedulingIgnoredDuringExecution: preferred,
      },
      podAntiAffinity,
    };
    expect(
      copyBack(pinToNode, affinity, 'n2').args,
      'Compared: the arguments after the call',
    ).toEqual([affinity, 'n2']);
  });
}
