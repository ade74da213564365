import type { Node } from 'course/kit';
import { expect, it } from 'vitest';
import { observe } from '#exercise/controllers/node-lifecycle';
import { attachCalls, copyBack } from '#suite';
import { condition, lease, ms, node, stamp, start } from '../objects.ts';

type Look = readonly [seconds: number, node: Node, leaseRenewed?: number | undefined];

/** Looks at a node again and again; the seconds at which its last heartbeat was noticed, after each look. */
function noticed(...looks: Look[]): number[] {
  let seen: ReturnType<typeof observe> | undefined;
  const calls: string[] = [];
  attachCalls(() => calls);
  return looks.map(([seconds, seenNode, renewed]) => {
    calls.push(tellLook([seconds, seenNode, renewed], seen !== undefined));
    const held = renewed === undefined ? undefined : lease('n1', renewed);
    seen = observe(seen, seenNode, held, ms(seconds));
    return (seen.at - start) / 1000;
  });
}

/** A call of `observe`, with the stamps that can be a heartbeat. */
function tellLook([seconds, { status }, renewed]: Look, hasSeen: boolean): string {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return [
    `observe(${hasSeen ? 'seen' : 'undefined'}, n1, ${renewed === undefined ? 'undefined' : 'lease'}, now)  // at ${seconds} s`,
    ready ? `Ready ${ready.status}, lastHeartbeatTime ${ready.lastHeartbeatTime}` : 'no Ready',
    ...(renewed === undefined ? [] : [`renewTime ${stamp(renewed)}`]),
  ].join('\n  ');
}

/** What the numbers in a failure are. */
const inSeconds = (rule: string) =>
  `${rule}; \`at\` after each observation, in seconds since the node was created`;

const told = (heartbeat: number, ready = 'True') => node('n1', { ready, heartbeat });
const mute = node('n1');

/** What `observe` takes for a heartbeat (rules 1 to 3). */
export function heartbeats(): void {
  it('records a changed timestamp as a heartbeat now, and ignores an unchanged one', () => {
    const at = noticed([10, told(1)], [20, told(1)], [30, told(2)], [40, told(2)]);
    expect(at, inSeconds('Rule 1')).toEqual([10, 10, 30, 30]);
  });

  it('works with a node clock that is years ahead or behind', () => {
    const far = 10_000_000;
    const ahead = noticed([10, told(far)], [20, told(far)], [30, told(far + 1)]);
    const behind = noticed([10, told(-far)], [20, told(-far)], [30, told(-far + 1)]);
    expect([ahead, behind], inSeconds('Rules 1 and 2')).toEqual([
      [10, 10, 30],
      [10, 10, 30],
    ]);
  });

  it('counts the first observation of a node that has reported as a heartbeat, whatever its timestamps', () => {
    const looks = [told(0), told(7200), told(0, 'Unknown')].map((each) => noticed([100, each]));
    expect(looks, inSeconds('Rule 2')).toEqual([[100], [100], [100]]);
  });

  it('falls back to the creation time for a node with no Ready condition', () => {
    expect(noticed([100, mute], [200, mute]), inSeconds('Rule 2')).toEqual([0, 0]);
  });

  it('counts a timestamp that moved backward as a heartbeat', () => {
    expect(noticed([10, told(100)], [20, told(50)]), inSeconds('Rule 1')).toEqual([10, 20]);
  });

  it("ignores a new status with the same timestamp, since the kubelet didn't write it", () => {
    expect(noticed([10, told(1)], [20, told(1, 'Unknown')]), inSeconds('Rule 1')).toEqual([10, 10]);
    const since = (seconds: number, status: string) => {
      const ready = { ...condition('Ready', status, 1), lastTransitionTime: stamp(seconds) };
      return node('n1', { conditions: [ready] });
    };
    const at = noticed([10, since(0, 'True')], [20, since(15, 'Unknown')]);
    expect(at, inSeconds('Rule 1, with a new lastTransitionTime')).toEqual([10, 10]);
  });

  it('looks only at the Ready condition, wherever it is in the array', () => {
    const other = (type: string, heartbeat: number) => condition(type, 'False', heartbeat);
    const among = (ready: number, others: number) => {
      const [first, last] = [other('DiskPressure', others), other('KernelDeadlock', others)];
      return node('n1', { conditions: [first, condition('Ready', 'True', ready), last] });
    };
    const at = noticed([10, among(1, 1)], [20, among(1, 2)], [30, among(2, 2)]);
    const why = 'Rule 1, the other conditions have new timestamps at 20 s, and Ready at 30 s';
    expect(at, inSeconds(why)).toEqual([10, 10, 30]);
    const unready = node('n1', { conditions: [other('NetworkUnavailable', 1)] });
    expect(noticed([100, unready]), inSeconds('Rule 2, the node has no Ready')).toEqual([0]);
  });

  it('counts Ready appearing or disappearing as a heartbeat', () => {
    expect(noticed([10, mute], [20, told(0)], [30, mute], [40, mute]), inSeconds('Rule 1')).toEqual(
      [0, 20, 30, 30],
    );
  });

  it('counts a renewed Lease as a heartbeat, but not an unchanged one', () => {
    const at = noticed([10, told(1), 5], [20, told(1), 5], [30, told(1), 6]);
    expect(at, inSeconds('Rule 1')).toEqual([10, 10, 30]);
  });

  it('counts the first Lease as a heartbeat, even for a node without Ready', () => {
    expect(
      noticed([10, mute, 5], [20, mute, 5]),
      inSeconds('Rules 1 and 2, first observation'),
    ).toEqual([10, 10]);
    expect(noticed([10, mute], [20, mute, 5]), inSeconds('Rule 1, Lease seen later')).toEqual([
      0, 20,
    ]);
  });

  it('counts a Lease only if its renewTime is later than all previous ones', () => {
    const at = noticed([10, told(1), 50], [20, told(1), 40], [30, told(1), 50], [40, told(1), 51]);
    expect(at, inSeconds('Rule 1')).toEqual([10, 10, 10, 40]);
  });

  it('remembers the renewTime while the Lease is missing', () => {
    const at = noticed([10, told(1), 50], [20, told(1)], [30, told(1), 50]);
    expect(at, inSeconds('Rule 3')).toEqual([10, 10, 10]);
  });

  it('ignores a Lease without a renewTime', () => {
    const first = observe(undefined, mute, lease('n1'), ms(10));
    const second = observe(first, mute, { metadata: { name: 'n1' } }, ms(20));
    expect([first.at, second.at], 'Rule 1').toEqual([ms(0), ms(0)]);
  });

  it('accepts either kind of heartbeat on its own', () => {
    const status = noticed([10, told(1), 5], [20, told(2), 5]);
    const renewed = noticed([10, told(1), 5], [20, told(1), 6]);
    expect([status, renewed], inSeconds('Rule 1')).toEqual([
      [10, 20],
      [10, 20],
    ]);
  });

  it("doesn't modify its arguments", () => {
    const seen = observe(undefined, told(1), lease('n1', 5), ms(10));
    const args = [seen, told(2), lease('n1', 6), ms(20)];
    expect(copyBack(observe, ...args).args).toEqual(args);
  });
}
