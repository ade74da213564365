import type { Node } from 'course/kit';
import { expect, it } from 'vitest';
import { isSilent } from '#exercise/controllers/node-lifecycle';
import { condition, node, startMs, timestampAt } from '../objects.ts';

const reportingNode = (ready = 'True') => node('n1', { ready, heartbeat: 0 });
const silentNode = node('n1');

/** Returns the result of `isSilent` at each of these delays after the last observed heartbeat. */
function silentAt(target: Node, delaysMs: readonly number[], timestamps = {}): unknown[] {
  const ready = target.status?.conditions?.find(({ type }) => type === 'Ready');
  const seen = { at: startMs, ...(ready && { ready }), ...timestamps };
  return delaysMs.map((delayMs) => isSilent(target, seen, startMs + delayMs));
}

/** Tests `isSilent`, which decides whether a node has stopped sending heartbeats (rule 4). */
export function testSilence(): void {
  it('considers a node silent after more than 50 seconds', () => {
    expect(
      silentAt(reportingNode(), [0, 49_999, 50_000, 50_001]),
      'Rule 4: immediately, after 49,999 ms, after 50,000 ms, after 50,001 ms',
    ).toEqual([false, false, false, true]);
  });

  it('still considers a node silent after weeks', () => {
    const days = (count: number) => count * 24 * 3_600_000;
    expect(
      silentAt(reportingNode(), [days(20), days(30), days(60)]),
      'Rule 4: after 20 days, after 30 days, after 60 days',
    ).toEqual([true, true, true]);
  });

  it('gives a node that has never reported 60 seconds', () => {
    expect(
      silentAt(silentNode, [50_001, 60_000, 60_001]),
      'Rule 4: after 50,001 ms, after 60,000 ms, after 60,001 ms',
    ).toEqual([false, false, true]);
    const other = node('n1', { conditions: [condition('DiskPressure', 'False')] });
    expect(
      silentAt(other, [60_000, 60_001]),
      'Rule 4, the node has only DiskPressure: after 60,000 ms, after 60,001 ms',
    ).toEqual([false, true]);
  });

  it("doesn't consider a node silent just because it reports not ready", () => {
    expect(
      silentAt(reportingNode('False'), [50_000, 50_001]),
      'Rule 4: after 50,000 ms, after 50,001 ms',
    ).toEqual([false, true]);
  });

  it("ignores what the node's clock says", () => {
    for (const hours of [-2, 2]) {
      const renewTime = timestampAt(hours * 3600);
      const ready = condition('Ready', 'True', hours * 3600);
      expect(
        silentAt(reportingNode(), [50_000, 50_001], { ready, renewTime }),
        `Rules 2 and 4, timestamps are ${hours} hours off: after 50,000 ms, after 50,001 ms`,
      ).toEqual([false, true]);
    }
  });
}
