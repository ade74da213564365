import type { Device, DeviceAttribute } from 'course/kit';
import { expect, it } from 'vitest';
import { type Choice, meetsConstraint } from '#exercise/scheduler/device-allocation';
import { device, gpuDriver, match, nicDriver, numaNode, pcieRoot } from '../objects.ts';

const sameNuma = match(numaNode);

/** Tests `meetsConstraint` (rules 5 to 7). */
export function testConstraints(): void {
  it('requires two GPUs to be on the same NUMA node (rules 6 and 7)', () => {
    expect(
      meetsConstraint(onNuma(1, 1), match(numaNode, 'gpus')),
      'The attributes are separate objects with equal contents, and their keys have no domain',
    ).toBe(true);
    expect(meetsConstraint(onNuma(1, 2), match(numaNode, 'gpus'))).toBe(false);
  });

  it('covers every choice if requests is missing or empty (rule 5)', () => {
    expect(meetsConstraint(onNuma(1, 2), sameNuma)).toBe(false);
    expect(meetsConstraint(onNuma(1, 2), { ...sameNuma, requests: [] })).toBe(false);
    expect(meetsConstraint(onNuma(1, 1), { ...sameNuma, requests: [] })).toBe(true);
  });

  it('covers only the requests that it lists (rule 5)', () => {
    const names = ['render', 'train', 'test'];
    const choices = onNuma(2, 1, 1).map((each, i) => ({ ...each, request: names[i]! }));
    expect(meetsConstraint(choices, match(numaNode, 'train', 'test'))).toBe(true);
    expect(meetsConstraint(choices, match(numaNode, 'render', 'test'))).toBe(false);
  });

  it('is met if it covers no choices (rule 5)', () => {
    expect(meetsConstraint([], sameNuma)).toBe(true);
    expect(meetsConstraint([chooseNic(device('nic-0'))], match(numaNode, 'gpus'))).toBe(true);
  });

  it('compares all of the devices (rule 6)', () => {
    for (const choices of [onNuma(1, 1, 2), onNuma(1, 2, 1), onNuma(2, 1, 1)])
      expect(meetsConstraint(choices, sameNuma)).toBe(false);
    expect(meetsConstraint(onNuma(1, 1, 1), sameNuma)).toBe(true);
  });

  it('rejects a device without the attribute, even on its own (rule 6)', () => {
    expect(meetsConstraint([choose(device('gpu-0', { model: 't4' }))], sameNuma)).toBe(false);
    expect(meetsConstraint([...onNuma(1), choose(device('gpu-1'))], sameNuma)).toBe(false);
  });

  it('compares strings, booleans and versions (rule 6)', () => {
    for (const [a, b] of [
      [{ string: 'a100' }, { string: 'a10' }],
      [{ bool: true }, { bool: false }],
      [{ version: '1.2.0' }, { version: '1.20.0' }],
    ] as const) {
      expect(areMatching(a, { ...a })).toBe(true);
      expect(areMatching(a, b)).toBe(false);
    }
  });

  it('treats 0, false and the empty string as values (rule 6)', () => {
    for (const value of [{ int: 0 }, { bool: false }, { string: '' }])
      expect(areMatching(value, { ...value })).toBe(true);
    expect(meetsConstraint(onNuma(0, 1), sameNuma)).toBe(false);
  });

  it("doesn't match values of different types (rule 6)", () => {
    expect(areMatching({ int: 1 }, { string: '1' })).toBe(false);
    expect(areMatching({ version: '1.0.0' }, { string: '1.0.0' })).toBe(false);
  });

  it('finds a key that includes its domain, whatever the driver (rule 7)', () => {
    const root = { [pcieRoot]: 'pci0' };
    expect(
      meetsConstraint(
        [choose(device('gpu-0', root)), chooseNic(device('nic-0', root))],
        match(pcieRoot),
      ),
    ).toBe(true);
    expect(
      meetsConstraint([...onNuma(1), chooseNic(device('nic-0', { [numaNode]: 1 }))], sameNuma),
    ).toBe(true);
  });

  it("puts a key without a domain in its own driver's domain (rule 7)", () => {
    const nic = chooseNic(device('nic-0', { numaNode: 1 }));
    expect(
      meetsConstraint([...onNuma(1), nic], sameNuma),
      `The attribute of nic-0 is ${nicDriver}/numaNode`,
    ).toBe(false);
    expect(meetsConstraint([nic], match(`${nicDriver}/numaNode`))).toBe(true);
    expect(meetsConstraint([nic], match(`${nicDriver}.au/numaNode`))).toBe(false);
  });

  it('prefers the whole key (rule 7)', () => {
    const both = choose(device('gpu-1', { numaNode: 2, [numaNode]: 1 }));
    expect(meetsConstraint([...onNuma(1), both], sameNuma)).toBe(true);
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

function areMatching(...values: DeviceAttribute[]): boolean {
  const choices = values.map((tag, i) => choose({ name: `gpu-${i}`, attributes: { tag } }));
  return meetsConstraint(choices, match(`${gpuDriver}/tag`));
}
