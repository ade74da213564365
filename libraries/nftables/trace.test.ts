import type { NftAction, NftOperation, NftRule } from 'course/kit';
import { expect, it } from 'vitest';
import { applyTransaction } from './apply.ts';
import { emptyTable, filterChain, natChain } from './table.ts';
import { traceDestination } from './trace.ts';

const first = '10.244.0.5:8080';
const second = '10.244.0.6:8080';

function addRule(
  chain: string,
  action: NftAction,
  match: NftRule['match'] = { protocol: 'tcp' },
): NftOperation {
  return { op: 'add rule', chain, rule: { match, action } };
}

function trace(...operations: NftOperation[]): unknown[] {
  const table = applyTransaction(emptyTable, operations);
  return traceDestination(table, { ip: '10.96.0.20', protocol: 'tcp', port: 80 }).map((each) => [
    each.endpoint ?? each.verdict,
    each.probability,
    each.path.length,
  ]);
}

it('continues with the next rule if the number drawn has no entry', () => {
  expect(
    trace(
      addRule(natChain, { type: 'dnat', mod: 2, to: { 1: first, 2: second } }),
      addRule(natChain, { type: 'dnat', mod: 2, to: [second] }),
    ),
  ).toEqual([
    [first, 0.5, 1],
    [second, 0.25, 2],
    ['untouched', 0.25, 2],
  ]);
});

it("doesn't come back from a goto", () => {
  expect(
    trace(
      { op: 'add chain', chain: 'web' },
      addRule(natChain, { type: 'goto', chain: 'web' }),
      addRule(natChain, { type: 'drop' }),
    ),
  ).toEqual([['untouched', 1, 1]]);
});

it('filters by the translated destination', () => {
  expect(
    trace(
      addRule(natChain, { type: 'dnat', mod: 2, to: [first, second] }),
      addRule(filterChain, { type: 'reject' }, { ip: '10.244.0.6' }),
    ),
  ).toEqual([
    [first, 0.5, 2],
    ['reject', 0.5, 2],
  ]);
});

it('never sees part of a failed transaction', () => {
  expect(() =>
    trace(
      addRule(natChain, { type: 'drop' }),
      addRule(natChain, { type: 'goto', chain: natChain }),
    ),
  ).toThrow('loop');
  expect(trace()).toEqual([['untouched', 1, 0]]);
});

it.each([natChain, filterChain])('gives up on thousands of long paths through %s', (chain) => {
  const misses = new Array(2000).fill(addRule(chain, { type: 'drop' }, { port: 1 }));
  const spread = addRule(natChain, { type: 'dnat', mod: 2000, to: new Array(2000).fill(first) });
  expect(() => trace(...misses, spread)).toThrow('too many and too long');
});
