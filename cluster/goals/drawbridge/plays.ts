import type { Compare } from 'course/kit';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { check } from './check.ts';

/** Takes the lock on these conditions, and stops the leader while the check is watching. */
const holdLock =
  (...compare: Compare[]): GoalAttempt =>
  async (cluster) => {
    const { id: lease } = await cluster.etcd({ call: 'grant', lease: 0, ttl: 10 });
    const success = [{ op: 'put', key: 'bridge', value: 'me', lease }] as const;
    await cluster.etcd({ call: 'txn', request: { compare, success, failure: [] } });
    const [member] = await cluster.etcd({ call: 'status' });
    await cluster.interfere({ do: 'stop-member', member: member!.leader });
    await check(cluster);
  };

export const solution = holdLock({ key: 'bridge', target: 'create', result: '=', than: 0 });

/** Without a condition, a transaction is no safer than a put. */
export const nearMiss = holdLock();

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /^promote\(now\) → resets every lease/,
  /^expired\(now \+ 11 s\) → \[your lease\]$/,
];
