import type { Node } from 'course/kit';
import { expect, it } from 'vitest';
import { observe } from '#exercise/controllers/node-lifecycle';
import { attachCalls, copyBack } from '#suite';
import { condition, lease, node, startMs, timeAt, timestampAt } from '../objects.ts';

/**
 * One call to `observe`: its time, the node, and its Lease's renewTime if it has one. Times are in
 * seconds.
 */
type Observation = readonly [seconds: number, node: Node, leaseRenewed?: number | undefined];

/**
 * Calls `observe` for each observation in turn, and returns the time of the last heartbeat after
 * each, in seconds.
 */
function heartbeatTimes(...observations: Observation[]): number[] {
  let seen: ReturnType<typeof observe> | undefined;
  const calls: string[] = [];
  attachCalls(() => calls);
  return observations.map(([seconds, seenNode, renewed]) => {
    calls.push(describeObservation([seconds, seenNode, renewed], seen !== undefined));
    const nodeLease = renewed === undefined ? undefined : lease('n1', renewed);
    seen = observe(seen, seenNode, nodeLease, timeAt(seconds));
    return (seen.at - startMs) / 1000;
  });
}

/** Describes a call to `observe`, with the timestamps that can count as a heartbeat. */
function describeObservation(
  [seconds, { status }, renewed]: Observation,
  hasSeen: boolean,
): string {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return [
    `observe(${hasSeen ? 'seen' : 'undefined'}, n1, ${renewed === undefined ? 'undefined' : 'lease'}, now)  // at ${seconds} s`,
    ready ? `Ready ${ready.status}, lastHeartbeatTime ${ready.lastHeartbeatTime}` : 'no Ready',
    ...(renewed === undefined ? [] : [`renewTime ${timestampAt(renewed)}`]),
  ].join('\n  ');
}

/** Adds an explanation of the compared numbers to a failure message. */
const explain = (rule: string) =>
  `${rule}; \`at\` after each observation, in seconds since the node was created`;

const reportingNode = (heartbeat: number, ready = 'True') => node('n1', { ready, heartbeat });
const silentNode = node('n1');

/**
 * Tests what `observe` counts as a heartbeat (rules 1 to 3 of the exercise's brief). A node's clock
 * can't be trusted, so its timestamps only show that something changed. The heartbeat's time, `at`,
 * is when the controller saw that change.
 */
export function testHeartbeats(): void {
  it('records a changed timestamp as a heartbeat now, and ignores an unchanged one', () => {
    const at = heartbeatTimes(
      [10, reportingNode(1)],
      [20, reportingNode(1)],
      [30, reportingNode(2)],
      [40, reportingNode(2)],
    );
    expect(at, explain('Rule 1')).toEqual([10, 10, 30, 30]);
  });

  it('works with a node clock that is years ahead or behind', () => {
    const skewSeconds = 10_000_000;
    const ahead = heartbeatTimes(
      [10, reportingNode(skewSeconds)],
      [20, reportingNode(skewSeconds)],
      [30, reportingNode(skewSeconds + 1)],
    );
    const behind = heartbeatTimes(
      [10, reportingNode(-skewSeconds)],
      [20, reportingNode(-skewSeconds)],
      [30, reportingNode(-skewSeconds + 1)],
    );
    expect([ahead, behind], explain('Rules 1 and 2')).toEqual([
      [10, 10, 30],
      [10, 10, 30],
    ]);
  });

  it('counts the first observation of a node that has reported as a heartbeat, whatever its timestamps', () => {
    const times = [reportingNode(0), reportingNode(7200), reportingNode(0, 'Unknown')].map((each) =>
      heartbeatTimes([100, each]),
    );
    expect(times, explain('Rule 2')).toEqual([[100], [100], [100]]);
  });

  it('falls back to the creation time for a node with no Ready condition', () => {
    expect(heartbeatTimes([100, silentNode], [200, silentNode]), explain('Rule 2')).toEqual([0, 0]);
  });

  it('counts a timestamp that moved backward as a heartbeat', () => {
    expect(
      heartbeatTimes([10, reportingNode(100)], [20, reportingNode(50)]),
      explain('Rule 1'),
    ).toEqual([10, 20]);
  });

  it("ignores a new status with the same timestamp, since the kubelet didn't write it", () => {
    expect(
      heartbeatTimes([10, reportingNode(1)], [20, reportingNode(1, 'Unknown')]),
      explain('Rule 1'),
    ).toEqual([10, 10]);
    const withTransition = (seconds: number, status: string) => {
      const ready = { ...condition('Ready', status, 1), lastTransitionTime: timestampAt(seconds) };
      return node('n1', { conditions: [ready] });
    };
    const at = heartbeatTimes([10, withTransition(0, 'True')], [20, withTransition(15, 'Unknown')]);
    expect(at, explain('Rule 1, with a new lastTransitionTime')).toEqual([10, 10]);
  });

  it('looks only at the Ready condition, wherever it is in the array', () => {
    const other = (type: string, heartbeat: number) => condition(type, 'False', heartbeat);
    const withOtherConditions = (ready: number, others: number) => {
      const [first, last] = [other('DiskPressure', others), other('KernelDeadlock', others)];
      return node('n1', { conditions: [first, condition('Ready', 'True', ready), last] });
    };
    const at = heartbeatTimes(
      [10, withOtherConditions(1, 1)],
      [20, withOtherConditions(1, 2)],
      [30, withOtherConditions(2, 2)],
    );
    const message = 'Rule 1, the other conditions have new timestamps at 20 s, and Ready at 30 s';
    expect(at, explain(message)).toEqual([10, 10, 30]);
    const withoutReady = node('n1', { conditions: [other('NetworkUnavailable', 1)] });
    expect(heartbeatTimes([100, withoutReady]), explain('Rule 2, the node has no Ready')).toEqual([
      0,
    ]);
  });

  it('counts Ready appearing or disappearing as a heartbeat', () => {
    expect(
      heartbeatTimes([10, silentNode], [20, reportingNode(0)], [30, silentNode], [40, silentNode]),
      explain('Rule 1'),
    ).toEqual([0, 20, 30, 30]);
  });

  it('counts a renewed Lease as a heartbeat, but not an unchanged one', () => {
    const at = heartbeatTimes(
      [10, reportingNode(1), 5],
      [20, reportingNode(1), 5],
      [30, reportingNode(1), 6],
    );
    expect(at, explain('Rule 1')).toEqual([10, 10, 30]);
  });

  it('counts the first Lease as a heartbeat, even for a node without Ready', () => {
    expect(
      heartbeatTimes([10, silentNode, 5], [20, silentNode, 5]),
      explain('Rules 1 and 2, first observation'),
    ).toEqual([10, 10]);
    expect(
      heartbeatTimes([10, silentNode], [20, silentNode, 5]),
      explain('Rule 1, Lease seen later'),
    ).toEqual([0, 20]);
  });

  it('counts a Lease only if its renewTime is later than all previous ones', () => {
    const at = heartbeatTimes(
      [10, reportingNode(1), 50],
      [20, reportingNode(1), 40],
      [30, reportingNode(1), 50],
      [40, reportingNode(1), 51],
    );
    expect(at, explain('Rule 1')).toEqual([10, 10, 10, 40]);
  });

  it('remembers the renewTime while the Lease is missing', () => {
    const at = heartbeatTimes(
      [10, reportingNode(1), 50],
      [20, reportingNode(1)],
      [30, reportingNode(1), 50],
    );
    expect(at, explain('Rule 3')).toEqual([10, 10, 10]);
  });

  it('ignores a Lease without a renewTime', () => {
    const first = observe(undefined, silentNode, lease('n1'), timeAt(10));
    const second = observe(first, silentNode, { metadata: { name: 'n1' } }, timeAt(20));
    expect([first.at, second.at], 'Rule 1').toEqual([timeAt(0), timeAt(0)]);
  });

  it('accepts either kind of heartbeat on its own', () => {
    const status = heartbeatTimes([10, reportingNode(1), 5], [20, reportingNode(2), 5]);
    const renewed = heartbeatTimes([10, reportingNode(1), 5], [20, reportingNode(1), 6]);
    expect([status, renewed], explain('Rule 1')).toEqual([
      [10, 20],
      [10, 20],
    ]);
  });

  it("doesn't modify its arguments", () => {
    const seen = observe(undefined, reportingNode(1), lease('n1', 5), timeAt(10));
    const args = [seen, reportingNode(2), lease('n1', 6), timeAt(20)];
    expect(copyBack(observe, ...args).args).toEqual(args);
  });
}
