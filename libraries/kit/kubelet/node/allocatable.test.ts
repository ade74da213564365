import { expect, it } from 'vitest';
import { parseQuantity } from '../../quantity/parse.ts';
import { allocatableOf, type Resources } from './allocatable.ts';

/** Converts quantities to numbers, so that their notation doesn't matter. */
function toNumbers(resources: Resources): Record<string, number> {
  const toNumber = (text: string) => Number(parseQuantity(text).nano) / 1e9;
  return Object.fromEntries(
    Object.entries(resources).map(([name, text]) => [name, toNumber(text)]),
  );
}

const gi = 1024 ** 3;

it('subtracts both kubeReserved and systemReserved', () => {
  const reservations = {
    kubeReserved: { cpu: '100m' },
    systemReserved: { cpu: '0.2', memory: '1Gi' },
  };
  const allocatable = allocatableOf({ cpu: '2', memory: '8Gi', pods: '110' }, reservations);
  expect(toNumbers(allocatable)).toEqual({ cpu: 1.7, memory: 7 * gi, pods: 110 });
});

it('returns the full capacity when nothing is reserved', () => {
  expect(toNumbers(allocatableOf({ cpu: '1500m', 'example.com/gpu': '2' }, {}))).toEqual({
    cpu: 1.5,
    'example.com/gpu': 2,
  });
  expect(allocatableOf({}, {})).toEqual({});
});

it('ignores reservations for resources that the node doesn’t have', () => {
  const reservations = {
    systemReserved: { memory: '1Gi' },
    evictionHard: { 'memory.available': '1Gi' },
  };
  expect(toNumbers(allocatableOf({ cpu: '1' }, reservations))).toEqual({ cpu: 1 });
});

it('subtracts only the memory.available and nodefs.available eviction thresholds', () => {
  const evictionHard = {
    'memory.available': '1Gi',
    'nodefs.available': '10Gi',
    'imagefs.available': '5Gi',
    'nodefs.inodesFree': '1k',
    'pid.available': '100',
  } as const;
  const capacity = { memory: '8Gi', 'ephemeral-storage': '100Gi', cpu: '1' };
  expect(toNumbers(allocatableOf(capacity, { evictionHard }))).toEqual({
    memory: 7 * gi,
    'ephemeral-storage': 90 * gi,
    cpu: 1,
  });
});

it('subtracts the full huge page capacity from memory', () => {
  const capacity = { memory: '8Gi', 'hugepages-2Mi': '1Gi', 'hugepages-1Gi': '2Gi' };
  const reservations = { kubeReserved: { 'hugepages-1Gi': '1Gi' } };
  expect(toNumbers(allocatableOf(capacity, reservations))).toEqual({
    memory: 5 * gi,
    'hugepages-2Mi': gi,
    'hugepages-1Gi': gi,
  });
  expect(toNumbers(allocatableOf({ 'hugepages-1Gi': '2Gi' }, {}))).toEqual({
    'hugepages-1Gi': 2 * gi,
  });
});

it('doesn’t treat hugepages.example.com/kit as huge pages', () => {
  const capacity = { memory: '8Gi', 'hugepages.example.com/kit': '1Gi' };
  expect(toNumbers(allocatableOf(capacity, {})).memory).toBe(8 * gi);
});

it('never returns a negative amount', () => {
  const reservations = { systemReserved: { cpu: '3', memory: '1Gi' } };
  const capacity = { cpu: '2', memory: '2Gi', 'hugepages-1Gi': '2Gi' };
  expect(toNumbers(allocatableOf(capacity, reservations))).toEqual({
    cpu: 0,
    memory: 0,
    'hugepages-1Gi': 2 * gi,
  });
});
