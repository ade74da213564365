import { describe, expect, it } from 'vitest';
import { copyBack } from '../engine/tools/suite-tools.ts';
import { printBriefly } from '../verdict/print-briefly.ts';
import { formatLoggedCall } from './format-logged-call.ts';
import { createConnectedSides } from './testing/connected-sides.ts';
import { Tag, tagged, type Wire, WireError, wireLimits } from './wire.ts';

const { trusted, toSandbox, toTrusted } = createConnectedSides();
const throughJson = (wire: Wire): Wire => JSON.parse(JSON.stringify(wire));

describe('an object that appears twice in a value', () => {
  it.each<[string, () => object]>([
    ['plain data', () => ({ labels: { app: 'web' } })],
    ['an array', () => [[]]],
    ['an object with an undefined field', () => ({ name: undefined })],
    ['an object with methods', () => ({ now: () => 1 })],
    ['a map', () => new Map([[1, {}]])],
    ['a date', () => new Date(0)],
    ['an error', () => new RangeError('too far')],
  ])('arrives as one object, distinct from an equal one: %s', (_, create) => {
    const first = create();
    const twin = create();
    const sent = {
      first,
      twin,
      set: new Set([first]),
      map: new Map([[first, twin]]),
      owner: { first, run() {} },
    };
    for (const send of [toSandbox, toTrusted]) {
      const received = send(sent) as typeof sent;
      expect(received.twin).not.toBe(received.first);
      expect(received.set.has(received.first)).toBe(true);
      expect(received.map.get(received.first)).toBe(received.twin);
      expect(received.owner.first).toBe(received.first);
    }
  });

  it('may contain another shared object', () => {
    const labels = {};
    const node = { labels };
    const sent = [node, node, labels] as const;
    const [first, second, third] = toSandbox(sent) as typeof sent;
    expect(second).toBe(first);
    expect(third).toBe(first.labels);
  });

  it('is found among many others', () => {
    const pods = Array.from({ length: 1000 }, () => ({}));
    expect(new Set(toSandbox([...pods, ...pods]) as object[]).size).toBe(1000);
  });

  it('stays one object in copyBack under plain vitest', () => {
    const node = {};
    expect(copyBack(Object.is, node, node).value).toBe(true);
  });

  it('is printed in full each time', () => {
    const node = { cpu: 1 };
    const args = () => throughJson(trusted.encode([node, node]));
    const call = { by: 'test', label: 'f', args, outcome: () => ({ value: args() }) } as const;
    const names = { getLearnerName: () => '', getSuiteName: () => '' };
    expect(formatLoggedCall(call, printBriefly, names, 360)).toBe(
      'f({ cpu: 1 }, { cpu: 1 }) -> [{ cpu: 1 }, { cpu: 1 }]',
    );
  });
});

const half = new Array(wireLimits.nodes / 2).fill(0);

it.each<[string, Wire, Wire]>([
  ['create a cycle', [[[]]], [2, 1]],
  ['expand an empty array', [[1, 2, 3], []], [2, 1]],
  ['expand a string', [['a long string'], ['']], [2, 1]],
  ['point ahead', [[], []], [1, 2]],
  ['point to a prototype', [[], []], [2, '__proto__']],
  ['exceed the size limit', [half, half], [2, 1]],
  ['nest too deeply', JSON.parse('['.repeat(1000) + ']'.repeat(1000)), [2000, 1]],
  ["aren't a list", [], {}],
])('rejects repeats that %s', (_, value, repeats) => {
  expect(() => trusted.decode(throughJson(tagged(Tag.shared, value, repeats)))).toThrow(WireError);
});
