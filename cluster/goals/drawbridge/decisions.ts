import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import { readGoalState } from '../engine/goal-state.ts';
import type { Claim } from './claim.ts';

/** Times are shown from the election on. */
export const decisions: Decisions<Call<[now: number], number[] | undefined>> = {
  exercise: 'etcd/lease',
  listens: ['Lessor.promote', 'Lessor.expired'],
  about: 'Lessor',
  async summarize(calls, cluster) {
    const claim = await readGoalState<Claim | null>(cluster);
    if (!claim || claim.stage === 'taken') return [];
    const expiry = calls.find(
      ({ name, result }) => name === 'Lessor.expired' && result?.includes(claim.lease),
    );
    if (!expiry) return [];
    const [now] = expiry.args;
    const election = calls.findLast(({ name, args }) => name === 'Lessor.promote' && args[0] < now);
    const elapsed = election ? ` + ${Math.round((now - election.args[0]) / 1000)} s` : '';
    return [
      election && {
        asked: 'promote(now)',
        answered: t('resets every lease to its full TTL'),
        meaning: t(
          "The new leader had your lease from the log, but didn't know how much time was left, so it called your `#renew`.",
        ),
      },
      {
        asked: `expired(now${elapsed})`,
        answered: `[${expiry.result!.map((id) => (id === claim.lease ? t('your lease') : t('another lease'))).join(', ')}]`,
        meaning: t(
          'Your `expired` reported the lease, so the leader sent a revoke through the log, and your `revoke` deleted the lock.',
        ),
      },
    ];
  },
};
