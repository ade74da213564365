import { expect, it } from 'vitest';
import { observe } from '#exercise/controllers/node-lifecycle';
import { copyBack } from '#suite';
import { condition, lease, node, timeAt, timestampAt } from '../objects.ts';
import { expectHeartbeats } from './expect-heartbeats.ts';

const reportingNode = (heartbeat: number, ready = 'True') => node('n1', { ready, heartbeat });
const silentNode = node('n1');

/**
 * Tests what `observe` counts as a heartbeat (rules 1 to 3 of the exercise's brief). A node's clock
 * can't be trusted, so its timestamps only show that something changed. The heartbeat's time, `at`,
 * is when the controller saw that change.
 */
export function testHeartbeats(): void {
  it('records a changed timestamp as a heartbeat now, and ignores an unchanged one', () => {
    expectHeartbeats(
      [
        [10, reportingNode(1)],
        [20, reportingNode(1)],
        [30, reportingNode(2)],
        [40, reportingNode(2)],
      ],
      [10, 10, 30, 30],
    );
  });

  it('works with a node clock that is years ahead or behind', () => {
    const skewSeconds = 10_000_000;
    expectHeartbeats(
      [
        [10, reportingNode(skewSeconds)],
        [20, reportingNode(skewSeconds)],
        [30, reportingNode(skewSeconds + 1)],
      ],
      [10, 10, 30],
    );
    expectHeartbeats(
      [
        [10, reportingNode(-skewSeconds)],
        [20, reportingNode(-skewSeconds)],
        [30, reportingNode(-skewSeconds + 1)],
      ],
      [10, 10, 30],
    );
  });

  it('counts the first observation of a node that has reported as a heartbeat, whatever its timestamps', () => {
    for (const each of [reportingNode(0), reportingNode(7200), reportingNode(0, 'Unknown')])
      expectHeartbeats([[100, each]], [100]);
  });

  it('falls back to the creation time for a node with no Ready condition', () => {
    expectHeartbeats(
      [
        [100, silentNode],
        [200, silentNode],
      ],
      [0, 0],
    );
  });

  it('counts a timestamp that moved backward as a heartbeat', () => {
    expectHeartbeats(
      [
        [10, reportingNode(100)],
        [20, reportingNode(50)],
      ],
      [10, 20],
    );
  });

  it("ignores a new status with the same timestamp, since the kubelet didn't write it", () => {
    expectHeartbeats(
      [
        [10, reportingNode(1)],
        [20, reportingNode(1, 'Unknown')],
      ],
      [10, 10],
    );
    const withTransition = (seconds: number, status: string) => {
      const ready = { ...condition('Ready', status, 1), lastTransitionTime: timestampAt(seconds) };
      return node('n1', { conditions: [ready] });
    };
    expectHeartbeats(
      [
        [10, withTransition(0, 'True')],
        [20, withTransition(15, 'Unknown')],
      ],
      [10, 10],
    );
  });

  it('looks only at the Ready condition, wherever it is in the array', () => {
    const other = (type: string, heartbeat: number) => condition(type, 'False', heartbeat);
    const withOtherConditions = (ready: number, others: number) => {
      const [first, last] = [other('DiskPressure', others), other('KernelDeadlock', others)];
      return node('n1', { conditions: [first, condition('Ready', 'True', ready), last] });
    };
    expectHeartbeats(
      [
        [10, withOtherConditions(1, 1)],
        [20, withOtherConditions(1, 2)],
        [30, withOtherConditions(2, 2)],
      ],
      [10, 10, 30],
    );
    const withoutReady = node('n1', { conditions: [other('NetworkUnavailable', 1)] });
    expectHeartbeats([[100, withoutReady]], [0]);
  });

  it('counts Ready appearing or disappearing as a heartbeat', () => {
    expectHeartbeats(
      [
        [10, silentNode],
        [20, reportingNode(0)],
        [30, silentNode],
        [40, silentNode],
      ],
      [0, 20, 30, 30],
    );
  });

  it('counts a renewed Lease as a heartbeat, but not an unchanged one', () => {
    expectHeartbeats(
      [
        [10, reportingNode(1), 5],
        [20, reportingNode(1), 5],
        [30, reportingNode(1), 6],
      ],
      [10, 10, 30],
    );
  });

  it('counts the first Lease as a heartbeat, even for a node without Ready', () => {
    expectHeartbeats(
      [
        [10, silentNode, 5],
        [20, silentNode, 5],
      ],
      [10, 10],
    );
    expectHeartbeats(
      [
        [10, silentNode],
        [20, silentNode, 5],
      ],
      [0, 20],
    );
  });

  it('counts a Lease only if its renewTime is later than all previous ones', () => {
    expectHeartbeats(
      [
        [10, reportingNode(1), 50],
        [20, reportingNode(1), 40],
        [30, reportingNode(1), 50],
        [40, reportingNode(1), 51],
      ],
      [10, 10, 10, 40],
    );
  });

  it('remembers the renewTime while the Lease is missing', () => {
    expectHeartbeats(
      [
        [10, reportingNode(1), 50],
        [20, reportingNode(1)],
        [30, reportingNode(1), 50],
      ],
      [10, 10, 10],
    );
  });

  it('ignores a Lease without a renewTime', () => {
    const first = observe(undefined, silentNode, lease('n1'), timeAt(10));
    expect(
      first.at,
      "Rule 2: A Lease without a renewTime isn't a heartbeat, so at is the node's creation time. Compared: the result's at",
    ).toBe(timeAt(0));
    const second = observe(first, silentNode, { metadata: { name: 'n1' } }, timeAt(20));
    expect(
      second.at,
      "Rule 1: A Lease without a renewTime isn't a heartbeat, so at is the node's creation time. Compared: the result's at",
    ).toBe(timeAt(0));
  });

  it('accepts either kind of heartbeat on its own', () => {
    expectHeartbeats(
      [
        [10, reportingNode(1), 5],
        [20, reportingNode(2), 5],
      ],
      [10, 20],
    );
    expectHeartbeats(
      [
        [10, reportingNode(1), 5],
        [20, reportingNode(1), 6],
      ],
      [10, 20],
    );
  });

  it("doesn't modify its arguments", () => {
    const seen = observe(undefined, reportingNode(1), lease('n1', 5), timeAt(10));
    const args = [seen, reportingNode(2), lease('n1', 6), timeAt(20)];
    expect(copyBack(observe, ...args).args, 'Compared: the arguments after the call').toEqual(args);
  });
}
