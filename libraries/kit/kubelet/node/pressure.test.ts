import { expect, it } from 'vitest';
import { pressuresSeen } from './pressure.ts';

it('reports pressure below the threshold, but not at it', () => {
  const pressuresAt = (memory: string) =>
    pressuresSeen({ 'memory.available': memory }, { 'memory.available': '1Gi' });
  expect([pressuresAt('1Gi'), pressuresAt('1024Mi'), pressuresAt('1025Mi')]).toEqual([[], [], []]);
  expect(pressuresAt('1023Mi')).toEqual(['MemoryPressure']);
  expect(pressuresAt('0')).toEqual(['MemoryPressure']);
});

it('maps each signal to its pressure type', () => {
  const signals = [
    'memory.available',
    'nodefs.available',
    'nodefs.inodesFree',
    'imagefs.available',
    'imagefs.inodesFree',
    'pid.available',
  ];
  expect(signals.map((each) => pressuresSeen({ [each]: '1' }, { [each]: '2' }))).toEqual([
    ['MemoryPressure'],
    ['DiskPressure'],
    ['DiskPressure'],
    ['DiskPressure'],
    ['DiskPressure'],
    ['PIDPressure'],
  ]);
});

it('reports each pressure type only once', () => {
  const available = {
    'nodefs.available': '1',
    'imagefs.available': '1',
    'pid.available': '1',
  } as const;
  const thresholds = {
    'nodefs.available': '2',
    'imagefs.available': '2',
    'pid.available': '2',
  } as const;
  expect(pressuresSeen(available, thresholds).toSorted()).toEqual(['DiskPressure', 'PIDPressure']);
});

it('reports no pressure without a threshold or a measurement', () => {
  expect(pressuresSeen({ 'memory.available': '0' }, {})).toEqual([]);
  expect(pressuresSeen({}, { 'memory.available': '1Gi' })).toEqual([]);
  expect(pressuresSeen({ 'pid.available': '0' }, { 'memory.available': '1Gi' })).toEqual([]);
});
