// A goal's setup and its check may run in different processes, so they share state through etcd.
// The keys are outside /registry, where kubectl can neither change them nor reveal an answer.
import { prefixEnd } from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { suggestRestart } from './suggest-restart.ts';
import { CannotTestError } from './trials/cannot-test.ts';

const prefix = '/course/goal/';

/** Saves what the check needs to know about this setup, such as a random answer. */
export async function saveGoalState<State>(cluster: GoalCluster, state: State): Promise<void> {
  await cluster.etcd({
    call: 'put',
    key: prefix + cluster.namespace,
    value: JSON.stringify(state),
  });
}

/** `fallback` is for a goal that an earlier version set up without saving any state. */
export async function readGoalState<State>(cluster: GoalCluster, fallback?: State): Promise<State> {
  const [kv] = (await cluster.etcd({ call: 'range', key: prefix + cluster.namespace })).kvs;
  if (kv) return JSON.parse(kv.value);
  if (fallback !== undefined) return fallback;
  throw new CannotTestError(suggestRestart(cluster, t('This goal is no longer set up.')));
}

/** Deletes every goal's state. That also ends `keepHistory`, whose key has the same prefix. */
export async function clearGoalState(cluster: GoalCluster): Promise<void> {
  await cluster.etcd({
    call: 'deleteRange',
    key: prefix,
    options: { rangeEnd: prefixEnd(prefix) },
  });
}
