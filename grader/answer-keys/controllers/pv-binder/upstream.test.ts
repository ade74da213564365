import type { StorageClass } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findVolume, VolumeBinder } from './reference.ts';
import { searchCases, syncCases } from './upstream-cases.ts';
import { World } from './world.ts';

const classes: StorageClass[] = [
  {
    metadata: { name: 'wait' },
    provisioner: 'example.com/disks',
    volumeBindingMode: 'WaitForFirstConsumer',
  },
];

describe('the reference solution passes the upstream Kubernetes tests', () => {
  it.each(searchCases)('$origin: $found', ({ claim, volumes, found }) => {
    expect(findVolume(claim, volumes, false)?.metadata.name ?? 'none').toBe(found);
  });

  it.each(syncCases)('$origin', ({ volumes, claim, after, eventReason }) => {
    const world = new World(VolumeBinder, { volumes, claims: claim ? [claim] : [], classes });
    world.syncUntilStable();
    expect({ ...world.volumes(), ...world.claims() }).toEqual(after);
    expect(world.cluster.told[0]?.reason).toBe(eventReason);
  });
});
