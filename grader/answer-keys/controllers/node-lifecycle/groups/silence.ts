import type { Node } from 'course/kit';
import { expect, it } from 'vitest';
import { isSilent } from '#exercise/controllers/node-lifecycle';
import { condition, node, startMs, timestampAt } from '../objects.ts';

const reportingNode = (ready = 'True') => node('n1', { ready, heartbeat: 0 });
const silentNode = node('n1');

/** Checks the result of `isSilent` at each of these delays after the last observed heartbeat. */
function expectSilence(
  target: Node,
  delaysMs: readonly number[],
  expected: readonly boolean[],
  timestamps = {},
): void {
  const ready = target.status?.conditions?.find(({ type }) => type === 'Ready');
  const seen = { at: startMs, ...(ready && { ready }), ...timestamps };
  for (const [i, delayMs] of delaysMs.entries()) {
    const note = `Rule 4: The sighting's at is ${delayMs} ms before now, and the node has ${ready ? 'a' : 'no'} Ready condition`;
    expect(isSilent(target, seen, startMs + delayMs), note).toBe(expected[i]);
  }
}

/** Tests `isSilent`, which decides whether a node has stopped sending heartbeats (rule 4). */
export function testSilence(): void {
  it('considers a node silent after more than 50 seconds', () => {
    expectSilence(reportingNode(), [0, 49_999, 50_000, 50_001], [false, false, false, true]);
  });

  it('still considers a node silent after weeks', () => {
    const days = (count: number) => count * 24 * 3_600_000;
    expectSilence(reportingNode(), [days(20), days(30), days(60)], [true, true, true]);
  });

  it('gives a node that has never reported 60 seconds', () => {
    expectSilence(silentNode, [50_001, 60_000, 60_001], [false, false, true]);
    const other = node('n1', { conditions: [condition('DiskPressure', 'False')] });
    expectSilence(other, [60_000, 60_001], [false, true]);
  });

  it("doesn't consider a node silent just because it reports not ready", () => {
    expectSilence(reportingNode('False'), [50_000, 50_001], [false, true]);
  });

  it("ignores what the node's clock says", () => {
    for (const hours of [-2, 2]) {
      const renewTime = timestampAt(hours * 3600);
      const ready = condition('Ready', 'True', hours * 3600);
      expectSilence(reportingNode(), [50_000, 50_001], [false, true], { ready, renewTime });
    }
  });
}
