import type { NodeSelector } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { matchNodeSelector } from '#exercise/scheduler/node-affinity';
import { batch, callAll } from '#suite';
import { selected } from '../model.ts';
import { allOf, anyOf, expression, node, nodeName, term } from '../objects.ts';
import { nodes, selector } from '../random-selectors.ts';

const ssd = expression('disk', 'In', 'ssd');
const large = expression('size', 'In', 'large');

const matches = (selector: NodeSelector, labels: Record<string, string>) =>
  matchNodeSelector(selector, node('node-1', labels));

/** Rules 5 to 7. */
export function matchTerms(): void {
  it('one matching term is enough', () => {
    const either = anyOf(term(ssd), term(large));
    expect(matches(either, { disk: 'ssd', size: 'small' }), 'rule 5: the first term').toBe(true);
    expect(matches(either, { disk: 'hdd', size: 'large' }), 'rule 5: the second term').toBe(true);
    expect(matches(either, { disk: 'hdd', size: 'small' }), 'rule 5: no term').toBe(false);
  });

  it('a term needs all of its expressions, also those on one key', () => {
    const both = allOf(ssd, large);
    expect(matches(both, { disk: 'ssd', size: 'large' }), 'rule 5: both hold').toBe(true);
    expect(matches(both, { disk: 'ssd', size: 'small' }), 'rule 5: only the first').toBe(false);
    expect(matches(both, { disk: 'hdd', size: 'large' }), 'rule 5: only the second').toBe(false);
    const neither = allOf(expression('zone', 'NotIn', 'eu-1'), expression('zone', 'NotIn', 'eu-2'));
    expect(matches(neither, { zone: 'eu-1' }), 'rule 5: only the second').toBe(false);
    expect(matches(neither, { zone: 'eu-2' }), 'rule 5: only the first').toBe(false);
    expect(matches(neither, { zone: 'eu-3' }), 'rule 5: both hold').toBe(true);
  });

  it('an expression asks for a label with exactly this key and this value', () => {
    const annotated = { metadata: { name: 'a', annotations: { disk: 'ssd' } } };
    const withPrefix = expression('example.com/disk', 'In', 'ssd');
    const cases = [
      ['rule 1: SSD is not ssd', ssd, node('a', { disk: 'SSD' })],
      ['rule 4: disk is not example.com/disk', withPrefix, node('a', { disk: 'ssd' })],
      ['rule 4: example.com/disk is not disk', ssd, node('a', { 'example.com/disk': 'ssd' })],
      ['rule 4: an annotation is no label', ssd, annotated],
    ] as const;
    const answers = callAll(
      cases.map(([, asked, on]) => ({ on: matchNodeSelector, args: [allOf(asked), on] })),
    );
    for (const [i, [why]] of cases.entries()) expect(answers[i], why).toBe(false);
  });

  it('a term needs its fields, too', () => {
    const matchExpressions = [ssd, large];
    const selector = anyOf({ matchExpressions, matchFields: [nodeName('In', 'a')] });
    const labels = { disk: 'ssd', size: 'large' };
    expect(matchNodeSelector(selector, node('a', labels)), 'rule 5: all hold').toBe(true);
    expect(matchNodeSelector(selector, node('a2', labels)), 'rule 5: another name').toBe(false);
    const one = anyOf({ matchExpressions: [ssd], matchFields: [nodeName('In', 'a')] });
    expect(matchNodeSelector(one, node('a', labels)), 'rule 5: one of each holds').toBe(true);
  });

  it('an empty term matches nothing, and does not stop another term from matching', () => {
    const disk = { disk: 'ssd' };
    expect(matches(anyOf({}), disk), 'rule 6: an empty term').toBe(false);
    const emptyLists = anyOf({ matchExpressions: [], matchFields: [] });
    expect(matches(emptyLists, disk), 'rule 6: a term with empty lists').toBe(false);
    expect(matches(anyOf({}, term(ssd)), disk), 'rule 6: another term matches').toBe(true);
  });

  it('each term must hold by itself', () => {
    const [hdd, small] = [expression('disk', 'In', 'hdd'), expression('size', 'In', 'small')];
    const mixed = anyOf(term(ssd, large), term(hdd, small));
    expect(matches(mixed, { disk: 'ssd', size: 'small' }), 'rule 5: half of each term').toBe(false);
    expect(matches(anyOf(term(ssd), {}), { disk: 'ssd' }), 'rule 6: the empty term is last').toBe(
      true,
    );
    const noFields = anyOf({ matchExpressions: [ssd], matchFields: [] });
    expect(matches(noFields, { disk: 'ssd' }), 'rule 6: only matchFields is empty').toBe(true);
    for (const empty of [{ matchExpressions: [] }, { matchFields: [] }])
      expect(matches(anyOf(empty), { disk: 'ssd' }), 'rule 6: one empty list').toBe(false);
  });

  it('a selector without terms matches nothing', () => {
    expect(matches(anyOf(), { disk: 'ssd' }), 'rule 6: no terms').toBe(false);
  });

  it('matchFields compares the name of the node', () => {
    const onlyA = anyOf({ matchFields: [nodeName('In', 'a')] });
    expect(matchNodeSelector(onlyA, node('a')), 'rule 7: a In (a)').toBe(true);
    expect(matchNodeSelector(onlyA, node('b')), 'rule 7: b In (a)').toBe(false);
    const allButA = anyOf({ matchExpressions: [], matchFields: [nodeName('NotIn', 'a')] });
    expect(matchNodeSelector(allButA, node('a')), 'rule 7: a NotIn (a)').toBe(false);
    expect(matchNodeSelector(allButA, node('b')), 'rule 7: b NotIn (a)').toBe(true);
    expect(matchNodeSelector(onlyA, node('a.example')), 'rule 7: a.example In (a)').toBe(false);
  });

  it('matchFields reads the name, matchExpressions the labels, even for the key metadata.name', () => {
    const impostor = node('b', { 'metadata.name': 'a', 'kubernetes.io/hostname': 'a' });
    const byField = anyOf({ matchFields: [nodeName('In', 'a')] });
    expect(matchNodeSelector(byField, impostor), 'rule 7: a label is no name').toBe(false);
    const byLabel = allOf(nodeName('In', 'a'));
    expect(matchNodeSelector(byLabel, impostor), 'rule 7: an expression asks for it').toBe(true);
  });

  it('a term needs its expressions and its fields', () => {
    const notAorB = [nodeName('NotIn', 'a'), nodeName('NotIn', 'b')];
    const both = anyOf({ matchExpressions: [ssd], matchFields: notAorB });
    const on = (name: string, disk: string) => matchNodeSelector(both, node(name, { disk }));
    expect(on('c', 'ssd'), 'rule 5: all hold').toBe(true);
    expect(on('b', 'ssd'), 'rule 5: the last field does not hold').toBe(false);
    expect(on('c', 'hdd'), 'rule 5: the expression does not hold').toBe(false);
  });

  it('random selectors match the nodes that their terms, as sets of nodes, add up to', () => {
    const property = fc.property(casesOf(fc.tuple(nodes, selector), 60), (cases) => {
      const calls = cases.flatMap(([all, asked]) => all.map((on) => ({ all, asked, on })));
      const answers = batch(
        matchNodeSelector,
        calls.map(({ asked, on }) => [asked, on] as const),
      );
      for (const [i, { all, asked, on }] of calls.entries())
        expect(answers[i], `${JSON.stringify(asked)} on ${JSON.stringify(on.metadata)}`).toEqual({
          value: selected(all, asked).includes(on),
        });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
