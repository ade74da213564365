import type { Device, DeviceAttribute } from 'course/kit';
import { type Assertion, expect, it } from 'vitest';
import { type Choice, meetsConstraint } from '#exercise/scheduler/device-allocation';
import { device, gpuDriver, match, nicDriver, numaNode, pcieRoot } from '../objects.ts';

const sameNuma = match(numaNode);

/** Tests `meetsConstraint` (rules 5 to 7). */
export function testConstraints(): void {
  it('requires two GPUs to be on the same NUMA node (rules 6 and 7)', () => {
    expect(
      meetsConstraint(onNuma(1, 1), match(numaNode, 'gpus')),
      "Both GPUs have numaNode: { int: 1 }, as separate objects. The key has no domain, and their driver is the constraint's domain",
    ).toBe(true);
    expect(
      meetsConstraint(onNuma(1, 2), match(numaNode, 'gpus')),
      'Rule 6: The GPUs are on NUMA nodes 1 and 2',
    ).toBe(false);
  });

  it('covers every choice if requests is missing or empty (rule 5)', () => {
    expect(
      meetsConstraint(onNuma(1, 2), sameNuma),
      'The constraint has no requests field, and the GPUs are on NUMA nodes 1 and 2',
    ).toBe(false);
    expect(
      meetsConstraint(onNuma(1, 2), { ...sameNuma, requests: [] }),
      'The constraint has requests: [], and the GPUs are on NUMA nodes 1 and 2',
    ).toBe(false);
    expect(
      meetsConstraint(onNuma(1, 1), { ...sameNuma, requests: [] }),
      'The constraint has requests: [], and both GPUs are on NUMA node 1',
    ).toBe(true);
  });

  it('covers only the requests that it lists (rule 5)', () => {
    const names = ['render', 'train', 'test'];
    const choices = onNuma(2, 1, 1).map((each, i) => ({ ...each, request: names[i]! }));
    expect(
      meetsConstraint(choices, match(numaNode, 'train', 'test')),
      'The constraint lists `train` and `test`, whose GPUs are on NUMA node 1. The GPU for `render` is on node 2',
    ).toBe(true);
    expect(
      meetsConstraint(choices, match(numaNode, 'render', 'test')),
      'The constraint lists `render` and `test`, whose GPUs are on NUMA nodes 2 and 1',
    ).toBe(false);
  });

  it('is met if it covers no choices (rule 5)', () => {
    expect(meetsConstraint([], sameNuma)).toBe(true);
    expect(
      meetsConstraint([chooseNic(device('nic-0'))], match(numaNode, 'gpus')),
      'The constraint lists only the request `gpus`, and the only choice is for `link`',
    ).toBe(true);
  });

  it('compares all of the devices (rule 6)', () => {
    for (const nodes of [
      [1, 1, 2],
      [1, 2, 1],
      [2, 1, 1],
    ])
      expect(
        meetsConstraint(onNuma(...nodes), sameNuma),
        `The three GPUs are on the NUMA nodes ${nodes.join(', ')}`,
      ).toBe(false);
    expect(meetsConstraint(onNuma(1, 1, 1), sameNuma), 'All three GPUs are on NUMA node 1').toBe(
      true,
    );
  });

  it('rejects a device without the attribute, even on its own (rule 6)', () => {
    expect(
      meetsConstraint([choose(device('gpu-0', { model: 't4' }))], sameNuma),
      'The only GPU has no numaNode attribute',
    ).toBe(false);
    expect(
      meetsConstraint([...onNuma(1), choose(device('gpu-1'))], sameNuma),
      'The second GPU has no attributes',
    ).toBe(false);
  });

  it('compares strings, booleans and versions (rule 6)', () => {
    for (const [a, b] of [
      [{ string: 'a100' }, { string: 'a10' }],
      [{ bool: true }, { bool: false }],
      [{ version: '1.2.0' }, { version: '1.20.0' }],
    ] as const) {
      expectMatching(a, { ...a }).toBe(true);
      expectMatching(a, b).toBe(false);
    }
  });

  it('treats 0, false and the empty string as values (rule 6)', () => {
    for (const value of [{ int: 0 }, { bool: false }, { string: '' }])
      expectMatching(value, { ...value }).toBe(true);
    expect(meetsConstraint(onNuma(0, 1), sameNuma), 'The GPUs are on NUMA nodes 0 and 1').toBe(
      false,
    );
  });

  it("doesn't match values of different types (rule 6)", () => {
    expectMatching({ int: 1 }, { string: '1' }).toBe(false);
    expectMatching({ version: '1.0.0' }, { string: '1.0.0' }).toBe(false);
  });

  it('finds a key that includes its domain, whatever the driver (rule 7)', () => {
    const root = { [pcieRoot]: 'pci0' };
    expect(
      meetsConstraint(
        [choose(device('gpu-0', root)), chooseNic(device('nic-0', root))],
        match(pcieRoot),
      ),
      `The devices have different drivers, but the same value under the key ${pcieRoot}`,
    ).toBe(true);
    expect(
      meetsConstraint([...onNuma(1), chooseNic(device('nic-0', { [numaNode]: 1 }))], sameNuma),
      `The GPU has the value 1 under the key numaNode, and nic-0 has it under the whole key ${numaNode}`,
    ).toBe(true);
  });

  it("puts a key without a domain in its own driver's domain (rule 7)", () => {
    const nic = chooseNic(device('nic-0', { numaNode: 1 }));
    expect(
      meetsConstraint([...onNuma(1), nic], sameNuma),
      `The key numaNode on nic-0 means ${nicDriver}/numaNode, but the constraint is for ${numaNode}, so nic-0 doesn't have the attribute`,
    ).toBe(false);
    expect(
      meetsConstraint([nic], match(`${nicDriver}/numaNode`)),
      "The device has the key numaNode, and its driver is the constraint's domain",
    ).toBe(true);
    expect(
      meetsConstraint([nic], match(`${nicDriver}.au/numaNode`)),
      `The constraint's domain is ${nicDriver}.au, but the device's driver is ${nicDriver}`,
    ).toBe(false);
  });

  it('prefers the whole key (rule 7)', () => {
    const both = choose(device('gpu-1', { numaNode: 2, [numaNode]: 1 }));
    expect(
      meetsConstraint([...onNuma(1), both], sameNuma),
      'The first GPU has the value 1. The second has 1 under the whole key, and 2 under numaNode alone',
    ).toBe(true);
  });
}

function choose(gpu: Device): Choice {
  return { request: 'gpus', candidate: { driver: gpuDriver, pool: 'n1', device: gpu } };
}

function chooseNic(nic: Device): Choice {
  return { request: 'link', candidate: { driver: nicDriver, pool: 'n1', device: nic } };
}

function onNuma(...numaNodes: number[]): Choice[] {
  return numaNodes.map((each, i) => choose(device(`gpu-${i}`, { numaNode: each })));
}

function expectMatching(...values: DeviceAttribute[]): Assertion {
  const choices = values.map((tag, i) => choose({ name: `gpu-${i}`, attributes: { tag } }));
  return expect(
    meetsConstraint(choices, match(`${gpuDriver}/tag`)),
    `The two devices' values are ${values.map((each) => JSON.stringify(each)).join(' and ')}`,
  );
}
