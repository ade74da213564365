import { comparePodWorth, type Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { hoursAgo, nameOf, pod, secondsAgo, startMs } from '../objects.ts';

describe('comparePodWorth', () => {
  function expectFirst(first: Pod, second: Pod): void {
    const label = `${nameOf(first)} and ${nameOf(second)}`;
    expect(comparePodWorth(first, second, [], startMs), label).toBeLessThan(0);
    expect(comparePodWorth(second, first, [], startMs), `${label}, swapped`).toBeGreaterThan(0);
  }

  const running = (name: string, attributes: Parameters<typeof pod>[1] = {}) =>
    pod(name, { phase: 'Running', node: 'n1', ...attributes });
  const ready = (name: string, attributes: Parameters<typeof pod>[1] = {}) =>
    running(name, { ready: hoursAgo(5), created: hoursAgo(9), ...attributes });

  it('ranks the lower deletion cost first, with a default of 0', () => {
    expectFirst(ready('ten', { cost: '10' }), ready('hundred', { cost: '100' }));
    expectFirst(ready('none'), ready('one', { cost: '1' }));
    expectFirst(ready('minus', { cost: '-5' }), ready('none'));
  });

  it("treats a cost that isn't a canonical 32-bit integer as 0", () => {
    for (const cost of ['+10', '008', 'much', '1.5', '2147483648', '-2147483649', ''])
      expectFirst(ready('cheap', { cost: '-1' }), ready(`"${cost}"`, { cost }));
    for (const cost of ['+10', '008', '2147483648'])
      expectFirst(ready(`"${cost}"`, { cost }), ready('one', { cost: '1' }));
    expectFirst(ready('most', { cost: '2147483646' }), ready('more', { cost: '2147483647' }));
    expectFirst(ready('least', { cost: '-2147483648' }), ready('less', { cost: '-2147483647' }));
  });

  it('ranks a Pod that became ready much more recently first', () => {
    expectFirst(ready('2-hours', { ready: hoursAgo(2) }), ready('5-hours'));
    expectFirst(ready('no-time', { ready: true }), ready('now', { ready: secondsAgo(0) }));
    expectFirst(
      ready('2-hours', { ready: hoursAgo(2), restarts: [0], created: hoursAgo(99) }),
      ready('5-hours', { restarts: [9], created: hoursAgo(1) }),
    );
  });

  it('compares uids when the ages are of the same magnitude', () => {
    expectFirst(ready('8-hours', { ready: hoursAgo(8), uid: 'a' }), ready('5-hours', { uid: 'b' }));
    expectFirst(ready('5-hours', { uid: 'a' }), ready('8-hours', { ready: hoursAgo(8), uid: 'b' }));
    expectFirst(
      ready('a-restarts', { uid: 'a', restarts: [0] }),
      ready('b-restarts', { ready: hoursAgo(8), uid: 'b', restarts: [9] }),
    );
  });

  it('treats a future timestamp as younger than any past one', () => {
    expectFirst(
      ready('future', { ready: secondsAgo(-60) }),
      ready('a-second', { ready: secondsAgo(1) }),
    );
    expectFirst(
      ready('now', { ready: secondsAgo(0) }),
      ready('a-second', { ready: secondsAgo(1) }),
    );
  });

  it('treats future and current timestamps as equally young, and compares uids', () => {
    const future = (uid: string) => ready(`future-${uid}`, { ready: secondsAgo(-60), uid });
    const now = (uid: string) => ready(`now-${uid}`, { ready: secondsAgo(0), uid });
    expectFirst(future('a'), now('b'));
    expectFirst(now('a'), future('b'));
  });

  it('ranks a missing uid before any other', () => {
    expectFirst(ready('none', { ready: hoursAgo(8) }), ready('A', { uid: 'A' }));
    expectFirst(ready('none'), ready('A', { ready: hoursAgo(8), uid: 'A' }));
  });

  it('ranks the Pod with the most restarts in a single container first', () => {
    expectFirst(ready('restarts', { restarts: [0, 3] }), ready('calm', { restarts: [2, 2] }));
    expectFirst(
      ready('once', { restarts: [1], created: hoursAgo(99) }),
      ready('never', { created: hoursAgo(1) }),
    );
  });

  it('ranks a Pod that was created much more recently first', () => {
    expectFirst(ready('young', { created: hoursAgo(6) }), ready('old', { created: hoursAgo(99) }));
    expectFirst(
      running('young', { created: hoursAgo(1) }),
      running('old', { created: hoursAgo(9) }),
    );
    expectFirst(
      running('a', { created: hoursAgo(8), uid: 'a' }),
      running('b', { created: hoursAgo(5), uid: 'b' }),
    );
    expectFirst(running('no-time'), running('young', { created: secondsAgo(1) }));
  });

  it("ignores the Ready transition time of Pods that aren't ready", () => {
    const unready = (name: string, since: string, created: string): Pod => ({
      ...running(name, { created }),
      status: {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: since }],
      },
    });
    expectFirst(
      unready('young', hoursAgo(9), hoursAgo(1)),
      unready('old', hoursAgo(1), hoursAgo(9)),
    );
  });
});
