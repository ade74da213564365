import { expect, it } from 'vitest';
import { matchNodeSelector } from '#exercise/scheduler/node-affinity';
import { allOf, node } from '../objects.ts';

type Labels = Record<string, string>;

const matches = (labels: Labels, key: string, operator: string, ...values: string[]) =>
  matchNodeSelector(allOf({ key, operator, values }), node('node-1', labels));

/**
 * Tests the node selector operators In, NotIn, Exists, DoesNotExist, Gt and Lt (rules 1 to 4 of the
 * exercise's brief).
 */
export function testOperators(): void {
  it("matches In if the label's value is listed", () => {
    const isListed = (zone: string) => matches({ zone }, 'zone', 'In', 'eu-1', 'eu-2', 'eu-3');
    expect(isListed('eu-2'), 'rule 1: eu-2 In (eu-1, eu-2, eu-3)').toBe(true);
    expect(isListed('eu-3'), 'rule 1: eu-3 In (eu-1, eu-2, eu-3)').toBe(true);
    expect(isListed('eu-20'), 'rule 1: eu-20 In (eu-1, eu-2, eu-3)').toBe(false);
  });

  it("never matches In for a missing label, which isn't the same as an empty one", () => {
    expect(matches({ zone: '' }, 'zone', 'In', '', 'eu-1'), 'rule 1: an empty value').toBe(true);
    expect(matches({ disk: 'ssd' }, 'zone', 'In', '', 'eu-1'), 'rule 1: no zone label').toBe(false);
  });

  it("matches NotIn for any value that isn't listed", () => {
    const isOther = (zone: string) => matches({ zone }, 'zone', 'NotIn', 'eu-1', 'eu-2');
    expect(isOther('eu-3'), 'rule 1: eu-3 NotIn (eu-1, eu-2)').toBe(true);
    expect(isOther('eu-1'), 'rule 1: eu-1 NotIn (eu-1, eu-2)').toBe(false);
    expect(isOther('eu-2'), 'rule 1: eu-2 NotIn (eu-1, eu-2)').toBe(false);
  });

  it('matches NotIn for a missing label, but treats an empty value like any other', () => {
    expect(matches({ zone: '' }, 'zone', 'NotIn', '', 'eu-1'), 'rule 1: an empty value').toBe(
      false,
    );
    expect(matches({ disk: 'ssd' }, 'zone', 'NotIn', '', 'eu-1'), 'rule 1: no zone label').toBe(
      true,
    );
  });

  it('checks only the key for Exists and DoesNotExist, even if the value is empty', () => {
    expect(matches({ gpu: '' }, 'gpu', 'Exists'), 'rule 2: an empty value').toBe(true);
    expect(matches({ disk: 'ssd' }, 'gpu', 'Exists'), 'rule 2: no gpu label').toBe(false);
    expect(matches({ GPU: '' }, 'gpu', 'Exists'), 'rule 2: GPU is a different label').toBe(false);
    expect(matches({ gpu: '' }, 'gpu', 'DoesNotExist'), 'rule 2: an empty value').toBe(false);
    expect(matches({ disk: 'ssd' }, 'gpu', 'DoesNotExist'), 'rule 2: no gpu label').toBe(true);
  });

  it('compares Gt and Lt strictly, as integers rather than strings', () => {
    expect(matches({ cores: '16' }, 'cores', 'Gt', '9'), 'rule 3: 16 Gt 9').toBe(true);
    expect(matches({ cores: '16' }, 'cores', 'Lt', '9'), 'rule 3: 16 Lt 9').toBe(false);
    expect(matches({ cores: '9' }, 'cores', 'Lt', '16'), 'rule 3: 9 Lt 16').toBe(true);
    expect(matches({ cores: '0' }, 'cores', 'Lt', '1'), 'rule 3: 0 Lt 1').toBe(true);
    for (const bound of ['8', '08']) {
      expect(matches({ cores: '8' }, 'cores', 'Gt', bound), `rule 3: 8 Gt ${bound}`).toBe(false);
      expect(matches({ cores: '8' }, 'cores', 'Lt', bound), `rule 3: 8 Lt ${bound}`).toBe(false);
    }
    const [large, less] = ['9007199254740993', '9007199254740992'];
    expect(matches({ serial: large }, 'serial', 'Gt', less), 'rule 3: large integers').toBe(true);
    expect(matches({ serial: less }, 'serial', 'Lt', large), 'rule 3: large integers').toBe(true);
  });

  it("doesn't match Gt or Lt if the label is missing or isn't an integer", () => {
    expect(matches({ disk: 'ssd' }, 'cores', 'Gt', '4'), 'rule 3: no label, Gt 4').toBe(false);
    expect(matches({ disk: 'ssd' }, 'cores', 'Lt', '4'), 'rule 3: no label, Lt 4').toBe(false);
    for (const cores of ['', 'many', '8cores', '0x8', '9223372036854775808']) {
      expect(matches({ cores }, 'cores', 'Gt', '4'), `rule 3: "${cores}" Gt 4`).toBe(false);
      expect(matches({ cores }, 'cores', 'Lt', '9'), `rule 3: "${cores}" Lt 9`).toBe(false);
    }
  });

  it("doesn't match Gt or Lt in the wrong direction, and compares whole strings for In", () => {
    expect(matches({ cores: '3' }, 'cores', 'Gt', '4'), 'rule 3: 3 Gt 4').toBe(false);
    expect(matches({ cores: '016' }, 'cores', 'Gt', '15'), 'rule 3: 016 Gt 15').toBe(true);
    expect(matches({ cores: '016' }, 'cores', 'In', '16'), 'rule 1: 016 In (16)').toBe(false);
    expect(matches({ zone: 'eu' }, 'zone', 'In', 'eu-1'), 'rule 1: eu In (eu-1)').toBe(false);
    expect(matches({ zone: '' }, 'zone', 'NotIn', 'eu-1'), 'rule 1: an empty value').toBe(true);
    expect(matches({}, 'constructor', 'DoesNotExist'), 'rule 4: no such label').toBe(true);
  });

  it('never mistakes the inherited "constructor" property for a label', () => {
    const acme = { constructor: 'acme' };
    expect(matches({ disk: 'ssd' }, 'constructor', 'Exists'), 'rule 4: no such label').toBe(false);
    expect(matches(acme, 'constructor', 'In', 'acme'), 'rule 4: constructor=acme').toBe(true);
  });

  it('handles absent labels and values', () => {
    const exists = allOf({ key: 'gpu', operator: 'Exists' });
    const isMissing = allOf({ key: 'gpu', operator: 'DoesNotExist' });
    expect(matchNodeSelector(exists, node('a', { gpu: '' })), 'rule 4: no values').toBe(true);
    expect(matchNodeSelector(exists, { metadata: {} }), 'rule 4: no labels').toBe(false);
    expect(matchNodeSelector(isMissing, { metadata: {} }), 'rule 4: no labels').toBe(true);
  });
}
