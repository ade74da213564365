import type { DeviceId, ResourceSlice } from 'course/kit';
import { expect, it } from 'vitest';
import { type Candidate, listFreeDevices } from '#exercise/scheduler/device-allocation';
import { device, deviceId, gpuDriver, gpus, slice } from '../objects.ts';

const otherDriver = 'gpu.example.org';

/** Tests `listFreeDevices` (rules 1 and 2). */
export function testFreeDevices(): void {
  it('returns each device with its driver and pool (rule 1)', () => {
    expectFree([gpus({})], [], [free('gpu-0')]);
    const whole = { ...device('gpu-1', { numaNode: 1 }), capacity: { memory: { value: '80Gi' } } };
    expectFree(
      [slice([device('gpu-0'), whole])],
      [],
      [free('gpu-0'), { ...free('gpu-1'), device: whole }],
    );
  });

  it('reads every slice of a pool (rule 1)', () => {
    const slices = [slice([device('gpu-0')]), slice([device('gpu-1')])];
    for (const { spec } of slices) spec.pool.resourceSliceCount = slices.length;
    expectFree(slices, [], [free('gpu-0'), free('gpu-1')]);
  });

  it('skips a slice without devices (rule 1)', () => {
    expectFree([slice([], otherDriver), gpus({})], [], [free('gpu-0')]);
    expectFree([], [], []);
  });

  it('leaves out the devices that are taken (rule 2)', () => {
    expectFree([gpus({}, {})], [deviceId('gpu-0')], [free('gpu-1')]);
    expectFree(
      [gpus({}, {}, {})],
      [deviceId('gpu-2'), deviceId('gpu-10'), deviceId('gpu-0')],
      [free('gpu-1')],
    );
  });

  it('keeps a device whose name is taken in another pool (rule 2)', () => {
    expectFree([gpus({})], [deviceId('gpu-0', gpuDriver, 'n2')], [free('gpu-0')]);
    expectFree(
      [gpus({}), slice([device('gpu-0')], gpuDriver, 'rack')],
      [deviceId('gpu-0')],
      [{ ...free('gpu-0'), pool: 'rack' }],
    );
  });

  it('keeps a device whose name is taken under another driver (rule 2)', () => {
    expectFree(
      [slice([device('gpu-0')], otherDriver)],
      [deviceId('gpu-0')],
      [{ ...free('gpu-0'), driver: otherDriver }],
    );
  });
}

function free(name: string): Candidate {
  return { driver: gpuDriver, pool: 'n1', device: { name } };
}

/** Accepts any order. `expected` is sorted by name. */
function expectFree(slices: ResourceSlice[], allocated: DeviceId[], expected: Candidate[]): void {
  const found = listFreeDevices({ slices, classes: [], allocated });
  const byName = (a?: Candidate, b?: Candidate): number =>
    String(a?.device?.name).localeCompare(String(b?.device?.name));
  const taken = allocated.map((id) => `${id.device} (driver ${id.driver}, pool ${id.pool})`);
  const note =
    taken.length > 0 ? `Other claims have taken ${taken.join(', ')}` : 'No device is taken';
  expect(
    Array.isArray(found) ? found.toSorted(byName) : found,
    `${note}. Compared: the returned candidates, sorted by device name`,
  ).toEqual(expected);
}
