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

/**
 * Applies each observation (the pressures seen, and the milliseconds since the start) and returns
 * the pressures reported after each.
 */
function reportAll(...observations: [PressureType[], number][]): string[][] {
  let memory: PressureMemory = {};
  return observations.map(([seen, ms]) => {
    const after = observePressures(memory, seen, start + ms);
    memory = after.memory;
    return after.pressures.toSorted();
  });
}

function defineTests(): void {
  const memory: PressureType[] = ['MemoryPressure'];

  it('reports a pressure immediately, and clears it five minutes after it was last seen (rule 3)', () => {
    expect(reportAll([[], 0], [memory, 1000], [[], 2000])).toEqual([[], memory, memory]);
    const ends = reportAll([memory, 0], [[], 5 * minute - 1], [[], 5 * minute]);
    expect(ends, 'At the start, 1 ms before 5 minutes, after 5 minutes').toEqual([
      memory,
      memory,
      [],
    ]);
  });

  it('clears a pressure on any day of the year (rule 3)', () => {
    // At the first timestamp the low 32 bits wrap to 0, and at the second they turn negative as a
    // signed integer.
    for (const timestamp of [415 * 2 ** 32, 415 * 2 ** 32 + 2 ** 31]) {
      const { memory: before } = observePressures({}, memory, timestamp - minute);
      const message = `Seen a minute before ${timestamp} ms, checked 5 minutes after it`;
      expect(observePressures(before, [], timestamp + 5 * minute).pressures, message).toEqual([]);
    }
  });

  it('counts from when a pressure was last seen, not first seen (rule 3)', () => {
    const seenTwice = reportAll(
      ...([
        [memory, 0],
        [memory, 4 * minute],
        [[], 6 * minute],
        [[], 9 * minute],
      ] as [PressureType[], number][]),
    );
    expect(seenTwice, 'Seen at minutes 0 and 4; reported at 0, 4, 6 and 9').toEqual([
      memory,
      memory,
      memory,
      [],
    ]);
  });

  it('tracks each pressure separately (rule 3)', () => {
    const reported = reportAll(
      ...([
        [['DiskPressure'], 0],
        [['PIDPressure'], 3 * minute],
        [[], 6 * minute],
        [[], 9 * minute],
      ] as [PressureType[], number][]),
    );
    expect(reported).toEqual([
      ['DiskPressure'],
      ['DiskPressure', 'PIDPressure'],
      ['PIDPressure'],
      [],
    ]);
  });

  it('handles several pressures at once, and one that returns after clearing (rule 3)', () => {
    const both: PressureType[] = ['DiskPressure', 'MemoryPressure'];
    const reported = reportAll(
      [both, 0],
      [both, 1000],
      [[], 6 * minute],
      [memory, 7 * minute],
      [[], 8 * minute],
    );
    expect(reported).toEqual([both, both, [], memory, memory]);
  });

  it("doesn't modify its arguments (rule 4)", () => {
    const before = { ...observePressures({}, memory, start).memory };
    const { args } = copyBack(observePressures, before, ['DiskPressure'], start + 1);
    expect(args).toEqual([before, ['DiskPressure'], start + 1]);
  });
}
