import { type Assertion, expect, it } from 'vitest';
import { matchNodeSelector } from '#exercise/scheduler/node-affinity';
import { allOf, node } from '../objects.ts';

type Labels = Record<string, string>;

/** Starts an assertion about one expression, with a note that spells out the case. */
function expectMatch(
  rule: number,
  labels: Labels,
  key: string,
  operator: string,
  ...values: string[]
): Assertion {
  const list = values.length > 0 ? ` ("${values.join('", "')}")` : '';
  const label = Object.hasOwn(labels, key)
    ? `the label ${key}="${labels[key]}"`
    : `no label named "${key}"`;
  return expect(
    matchNodeSelector(allOf({ key, operator, values }), node('node-1', labels)),
    `Rule ${rule}: The expression is ${key} ${operator}${list}, and the node has ${label}`,
  );
}

/**
 * Tests the node selector operators In, NotIn, Exists, DoesNotExist, Gt and Lt (rules 1 to 4 of the
 * exercise's brief).
 */
export function testOperators(): void {
  it("matches In if the label's value is listed", () => {
    const zones = ['eu-1', 'eu-2', 'eu-3'];
    expect(
      matchNodeSelector(
        allOf({ key: 'zone', operator: 'In', values: zones }),
        node('node-1', { zone: 'eu-2' }),
      ),
      "Rules 1, 5 and 6: The term's only expression lists the node's zone, eu-2. The term has no matchFields, and needs none to match",
    ).toBe(true);
    expectMatch(1, { zone: 'eu-3' }, 'zone', 'In', ...zones).toBe(true);
    expectMatch(1, { zone: 'eu-20' }, 'zone', 'In', ...zones).toBe(false);
  });

  it("never matches In for a missing label, which isn't the same as an empty one", () => {
    expectMatch(1, { zone: '' }, 'zone', 'In', '', 'eu-1').toBe(true);
    expectMatch(1, { disk: 'ssd' }, 'zone', 'In', '', 'eu-1').toBe(false);
  });

  it("matches NotIn for any value that isn't listed", () => {
    const zones = ['eu-1', 'eu-2'];
    expectMatch(1, { zone: 'eu-3' }, 'zone', 'NotIn', ...zones).toBe(true);
    for (const zone of zones) expectMatch(1, { zone }, 'zone', 'NotIn', ...zones).toBe(false);
  });

  it('matches NotIn for a missing label, but treats an empty value like any other', () => {
    expectMatch(1, { zone: '' }, 'zone', 'NotIn', '', 'eu-1').toBe(false);
    expectMatch(1, { disk: 'ssd' }, 'zone', 'NotIn', '', 'eu-1').toBe(true);
  });

  it('checks only the key for Exists and DoesNotExist, even if the value is empty', () => {
    expectMatch(2, { gpu: '' }, 'gpu', 'Exists').toBe(true);
    expectMatch(2, { disk: 'ssd' }, 'gpu', 'Exists').toBe(false);
    expectMatch(2, { GPU: '' }, 'gpu', 'Exists').toBe(false);
    expectMatch(2, { gpu: '' }, 'gpu', 'DoesNotExist').toBe(false);
    expectMatch(2, { disk: 'ssd' }, 'gpu', 'DoesNotExist').toBe(true);
  });

  it('compares Gt and Lt strictly, as integers rather than strings', () => {
    expectMatch(3, { cores: '16' }, 'cores', 'Gt', '9').toBe(true);
    expectMatch(3, { cores: '16' }, 'cores', 'Lt', '9').toBe(false);
    expectMatch(3, { cores: '9' }, 'cores', 'Lt', '16').toBe(true);
    expectMatch(3, { cores: '0' }, 'cores', 'Lt', '1').toBe(true);
    for (const bound of ['8', '08']) {
      expectMatch(3, { cores: '8' }, 'cores', 'Gt', bound).toBe(false);
      expectMatch(3, { cores: '8' }, 'cores', 'Lt', bound).toBe(false);
    }
    const [large, less] = ['9007199254740993', '9007199254740992'];
    expectMatch(3, { serial: large }, 'serial', 'Gt', less).toBe(true);
    expectMatch(3, { serial: less }, 'serial', 'Lt', large).toBe(true);
  });

  it("doesn't match Gt or Lt if the label is missing or isn't an integer", () => {
    expectMatch(3, { disk: 'ssd' }, 'cores', 'Gt', '4').toBe(false);
    expectMatch(3, { disk: 'ssd' }, 'cores', 'Lt', '4').toBe(false);
    for (const cores of ['', 'many', '8cores', '0x8', '9223372036854775808']) {
      expectMatch(3, { cores }, 'cores', 'Gt', '4').toBe(false);
      expectMatch(3, { cores }, 'cores', 'Lt', '9').toBe(false);
    }
  });

  it('never mistakes the inherited "constructor" property for a label', () => {
    const acme = { constructor: 'acme' };
    expectMatch(4, { disk: 'ssd' }, 'constructor', 'Exists').toBe(false);
    expectMatch(4, acme, 'constructor', 'In', 'acme').toBe(true);
  });

  it('handles absent labels and values', () => {
    const exists = allOf({ key: 'gpu', operator: 'Exists' });
    const isMissing = allOf({ key: 'gpu', operator: 'DoesNotExist' });
    expect(
      matchNodeSelector(exists, node('a', { gpu: '' })),
      'Rule 4: The expression has no values field',
    ).toBe(true);
    expect(
      matchNodeSelector(exists, { metadata: {} }),
      'Rule 4: The node has no labels field',
    ).toBe(false);
    expect(
      matchNodeSelector(isMissing, { metadata: {} }),
      'Rule 4: The node has no labels field',
    ).toBe(true);
  });

  it("doesn't match Gt or Lt in the wrong direction, and compares whole strings for In", () => {
    expectMatch(3, { cores: '3' }, 'cores', 'Gt', '4').toBe(false);
    expectMatch(3, { cores: '016' }, 'cores', 'Gt', '15').toBe(true);
    expectMatch(1, { cores: '016' }, 'cores', 'In', '16').toBe(false);
    expectMatch(1, { zone: 'eu' }, 'zone', 'In', 'eu-1').toBe(false);
    expectMatch(1, { zone: '' }, 'zone', 'NotIn', 'eu-1').toBe(true);
    expectMatch(4, {}, 'constructor', 'DoesNotExist').toBe(true);
  });
}
