import { describe, expect, it } from 'vitest';
import { listFreeDevices } from '#exercise/scheduler/device-allocation';

describe('Free devices', () => {
  it('a node without slices has no devices (rule 1)', () => {
    expect(listFreeDevices({ slices: [], classes: [], allocated: [] })).toEqual([]);
  });
});
