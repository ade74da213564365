import { describe, expect, it } from 'vitest';
import {
  observePressures,
  type PressureMemory,
  type PressureType,
} from '#exercise/kubelet/node-registration-heartbeat';
import { copyBack } from '#suite';
import { start } from '../world.ts';
import { minute } from './harness.ts';

/**
 * Tests `observePressures`, which keeps reporting a pressure for five minutes after it was last
 * seen.
 */
export function testPressure(): void {
  describe('Pressure', defineTests);
}

/** The pressures that are seen, the milliseconds since the start, and those to be reported. */
type Observation = [seen: PressureType[], ms: number, reported: PressureType[]];

/** Applies each observation in turn, and checks the pressures reported after it. */
function expectReported(...observations: Observation[]): void {
  let memory: PressureMemory = {};
  const lastSeen = new Map<PressureType, number>();
  for (const [seen, ms, reported] of observations) {
    const after = observePressures(memory, seen, start + ms);
    memory = after.memory;
    for (const type of seen) lastSeen.set(type, ms);
    const history = [...lastSeen].map(([type, at]) =>
      at === ms ? `${type} is seen now.` : `${type} was last seen ${(ms - at) / 1000} s ago.`,
    );
    const note = history.join(' ') || 'No pressure has been seen.';
    expect(
      after.pressures.toSorted(),
      `${note} pressureTransitionMs is 300 s. Each call receives the memory that the previous one returned (rule 4). Compared: the returned pressures, sorted`,
    ).toEqual(reported);
  }
}

function defineTests(): void {
  const memory: PressureType[] = ['MemoryPressure'];

  it('reports a pressure immediately, and clears it five minutes after it was last seen (rule 3)', () => {
    expectReported([[], 0, []], [memory, 1000, memory], [[], 2000, memory]);
    expectReported([memory, 0, memory], [[], 5 * minute - 1, memory], [[], 5 * minute, []]);
  });

  it('clears a pressure on any day of the year (rule 3)', () => {
    // At the first timestamp the low 32 bits wrap to 0, and at the second they turn negative as a
    // signed integer.
    for (const timestamp of [415 * 2 ** 32, 415 * 2 ** 32 + 2 ** 31]) {
      const { memory: before } = observePressures({}, memory, timestamp - minute);
      const message =
        'MemoryPressure was last seen 6 minutes ago. Timestamps need more than 32 bits. Compared: the returned pressures';
      expect(observePressures(before, [], timestamp + 5 * minute).pressures, message).toEqual([]);
    }
  });

  it('counts from when a pressure was last seen, not first seen (rule 3)', () => {
    expectReported(
      [memory, 0, memory],
      [memory, 4 * minute, memory],
      [[], 6 * minute, memory],
      [[], 9 * minute, []],
    );
  });

  it('tracks each pressure separately (rule 3)', () => {
    expectReported(
      [['DiskPressure'], 0, ['DiskPressure']],
      [['PIDPressure'], 3 * minute, ['DiskPressure', 'PIDPressure']],
      [[], 6 * minute, ['PIDPressure']],
      [[], 9 * minute, []],
    );
  });

  it('handles several pressures at once, and one that returns after clearing (rule 3)', () => {
    const both: PressureType[] = ['DiskPressure', 'MemoryPressure'];
    expectReported(
      [both, 0, both],
      [both, 1000, both],
      [[], 6 * minute, []],
      [memory, 7 * minute, memory],
      [[], 8 * minute, memory],
    );
  });

  it("doesn't modify its arguments (rule 4)", () => {
    const before = { ...observePressures({}, memory, start).memory };
    const { args } = copyBack(observePressures, before, ['DiskPressure'], start + 1);
    expect(args, 'Compared: the arguments (memory, seen, now) after the call').toEqual([
      before,
      ['DiskPressure'],
      start + 1,
    ]);
  });
}
