import {
  conditionHolds,
  deepEqual,
  type KeyValue,
  prefixEnd,
  type RequestOp,
  type TxnRequest,
} from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { AuditEntry } from '../../kubernetes/live/etcd-audit.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import type { Claim } from './claim.ts';

export { decisions } from './decisions.ts';

const key = 'bridge';
const maxTtl = 60;
const memberIds = [1, 2, 3];

export const prepare: GoalRules['prepare'] = (cluster) => saveGoalState(cluster, null);

export const check: GoalRules['check'] = async (cluster) => {
  const running = (await cluster.etcd({ call: 'status' })).map(({ id }) => id);
  const member = memberIds.find((id) => !running.includes(id));
  if (running.length < 2)
    return t(
      'etcd has lost its quorum, because it needs two of its three members. Start one again: `npx course cluster start etcd {member}`',
      { member: member! },
    );
  const problem = await followLock(cluster);
  if (!problem || !member) return problem;
  if ((await readGoalState<Claim | null>(cluster))?.stage === 'survived') return problem;
  return t(
    '{problem} Member {member} is stopped, so stopping the leader now would cost etcd its quorum. First, run `npx course cluster start etcd {member}`.',
    { problem, member },
  );
};

/** Follows a lock through its life. After a mistake, the learner can simply take it again. */
async function followLock(cluster: GoalCluster): Promise<string | undefined> {
  const claim = await readGoalState<Claim | null>(cluster);
  const [lock] = (await cluster.etcd({ call: 'range', key })).kvs;
  const audit = await cluster.queryComponent<AuditEntry[]>({ to: 'etcd', about: 'audit' });
  if (!lock) {
    const problem = claim
      ? await checkExpired(cluster, claim, audit)
      : t("Nobody holds the lock, because the key `bridge` doesn't exist.");
    return problem && ((await describeEtcdctlLock(cluster)) ?? problem);
  }
  const current = claim?.createRevision === lock.createRevision ? claim : readClaim(lock, audit);
  const problem = typeof current === 'string' ? current : await checkLease(cluster, lock);
  if (!problem) return followClaim(cluster, { ...(current as Claim), lease: lock.lease }, claim);
  if (claim) await saveGoalState(cluster, null);
  return t('{problem} Run `etcdctl del bridge`, and take the lock again.', { problem });
}

/** `etcdctl lock bridge` is a sound lock, but each of its clients creates a key of its own. */
async function describeEtcdctlLock(cluster: GoalCluster): Promise<string | undefined> {
  const prefix = `${key}/`;
  const options = { rangeEnd: prefixEnd(prefix) };
  const [held] = (await cluster.etcd({ call: 'range', key: prefix, options })).kvs;
  if (!held) return undefined;
  return t(
    '`etcdctl lock` holds a different lock, under the key `{key}`. The drawbridge only looks at `bridge` itself, so create that key with your own request.',
    { key: held.key },
  );
}

/** Returns the claim to a new lock, or what was wrong with the request that took it. */
function readClaim(lock: KeyValue, audit: readonly AuditEntry[]): Claim | string {
  const { createRevision, lease } = lock;
  const entry = audit.find(({ revision }) => revision === createRevision);
  if (entry?.write.call !== 'txn')
    return t('The check saw no condition on the request that took the lock.');
  const { request } = entry.write;
  const rival = { ...lock, value: 'a rival', version: 1, lease: lease + 1 };
  const [put] = listWrites(request, undefined);
  if (put?.op !== 'put' || listWrites(request, rival).length > 0)
    return t('Your request would also have taken the lock from someone who held it.');
  if (!put.lease) return describeEndlessLock();
  return { createRevision, lease, leader: entry.leader, stage: 'taken' };
}

/** Returns what a transaction would do to the lock, if it found it in this state. */
function listWrites({ compare, success, failure }: TxnRequest, lock?: KeyValue): RequestOp[] {
  const holds = compare.every((each) => each.key !== key || conditionHolds(each, lock));
  return (holds ? success : failure).filter((each) => each.op !== 'range' && each.key === key);
}

async function checkLease(cluster: GoalCluster, { lease }: KeyValue): Promise<string | undefined> {
  if (!lease) return describeEndlessLock();
  const { grantedTtl } = await cluster.etcd({ call: 'timeToLive', lease });
  return grantedTtl > maxTtl ? describeEndlessLock() : undefined;
}

function describeEndlessLock(): string {
  return t('If you crashed, the lock could stay taken for more than {seconds} seconds.', {
    seconds: maxTtl,
  });
}

/** An election isn't enough, because a restart of the cluster causes one too. */
async function followClaim(
  cluster: GoalCluster,
  claim: Claim,
  saved: Claim | null,
): Promise<string> {
  const members = await cluster.etcd({ call: 'status' });
  const leader = members.find((each) => each.id === each.leader)?.id ?? claim.leader;
  const stage = members.some(({ id }) => id === claim.leader) ? claim.stage : 'survived';
  const next: Claim = { ...claim, leader, stage };
  if (!deepEqual(next, saved)) await saveGoalState(cluster, next);
  if (stage === 'survived')
    return t(
      "✓ Your lock has survived the leader. Now let it expire. Once the keep-alives end, that takes up to the lease's full TTL.",
    );
  return members.length < 3
    ? t(
        "You hold the lock, but the leader is still running: it's member {leader}. Stopping a follower doesn't count.",
        { leader },
      )
    : t("✓ You hold the lock. Keep it while you stop etcd's leader.");
}

async function checkExpired(
  cluster: GoalCluster,
  claim: Claim,
  audit: readonly AuditEntry[],
): Promise<string | undefined> {
  if (claim.stage === 'taken')
    return t('The lock was gone before the check saw it survive the leader. Take it again.');
  if (claim.stage === 'survived') {
    // An expired lease disappears together with its keys.
    const hasLease = (await cluster.etcd({ call: 'leases' })).includes(claim.lease);
    if (!hasLease && !audit.some((entry) => releases(entry, claim))) return undefined;
    await saveGoalState<Claim>(cluster, { ...claim, stage: 'released' });
  }
  return t("You released the lock, which a crashed client can't do. Take it again.");
}

function releases({ write, revision }: AuditEntry, claim: Claim): boolean {
  if (write.call === 'revoke') return write.lease === claim.lease;
  return write.call === 'deleteRange' && write.key === key && revision > claim.createRevision;
}
