import { describe, expect, it } from 'vitest';
import type { Taint, Toleration } from '../kubernetes.ts';
import { defaultTolerations, evictionDelayMs } from './eviction-delay.ts';

const notReady = 'node.kubernetes.io/not-ready';
const unreachable = 'node.kubernetes.io/unreachable';

const taint = (key: string, effect = 'NoExecute'): Taint => ({ key, effect });
const toleration = (key: string, tolerationSeconds?: number): Toleration => ({
  key,
  operator: 'Exists',
  effect: 'NoExecute',
  ...(tolerationSeconds !== undefined && { tolerationSeconds }),
});

describe('defaultTolerations', () => {
  const fiveMinutes = [toleration(notReady, 300), toleration(unreachable, 300)];

  it('adds 300-second tolerations for not-ready and unreachable', () => {
    expect(defaultTolerations(undefined)).toEqual(fiveMinutes);
    expect(defaultTolerations([toleration('gpu')])).toEqual([toleration('gpu'), ...fiveMinutes]);
  });

  it('skips a taint that the Pod already has a toleration for, whatever its seconds and value', () => {
    const existing = [
      toleration(unreachable, 5),
      { key: notReady, value: 'v', effect: 'NoExecute' },
    ];
    expect(defaultTolerations(existing)).toEqual(existing);
  });

  it('treats an empty key or effect as matching', () => {
    const everything = [{ operator: 'Exists' }, { operator: 'Exists', key: '', effect: '' }];
    for (const each of everything) expect(defaultTolerations([each])).toEqual([each]);
    expect(defaultTolerations([{ key: notReady, operator: 'Exists' }])).toHaveLength(2);
  });

  it("still adds a default if the Pod's toleration has a different effect", () => {
    expect(defaultTolerations([{ ...toleration(notReady), effect: 'NoSchedule' }])).toHaveLength(3);
  });
});

describe('evictionDelayMs', () => {
  const delay = (tolerations: Toleration[] | undefined, ...taints: Taint[]) =>
    evictionDelayMs(tolerations, taints, ({ key }, candidate) => key === candidate.key);

  it('returns undefined without a NoExecute taint', () => {
    expect(evictionDelayMs([], undefined, () => true)).toBeUndefined();
    expect(delay(undefined, taint('a', 'NoSchedule'))).toBeUndefined();
  });

  it("returns 0 if any taint isn't tolerated", () => {
    expect(delay(undefined, taint('a'))).toBe(0);
    expect(delay([toleration('a', 5)], taint('a'), taint('b'))).toBe(0);
  });

  it('returns the shortest limit among the matching tolerations, or undefined if none has one', () => {
    const all = [toleration('a', 300), toleration('b', 5), toleration('c')];
    expect(delay(all, taint('a'), taint('b'), taint('c'))).toBe(5000);
    expect(delay(all, taint('c'), taint('a'))).toBe(300_000);
    expect(delay(all, taint('c'))).toBeUndefined();
  });

  it('uses the first toleration that matches a taint', () => {
    expect(delay([toleration('a', 300), toleration('a', 5)], taint('a'))).toBe(300_000);
  });

  it('returns 0 for zero or negative seconds', () => {
    expect([0, -9].map((seconds) => delay([toleration('a', seconds)], taint('a')))).toEqual([0, 0]);
  });
});
