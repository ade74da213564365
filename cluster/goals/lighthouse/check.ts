import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';

const key = '/lighthouse/keeper';
const maxTtlSeconds = 60;

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await cluster.etcd({ call: 'put', key, value: 'tom' });
};

export const cleanUp: GoalRules['cleanUp'] = async (cluster) => {
  await cluster.etcd({ call: 'deleteRange', key });
};

/**
 * The learner must set the etcd key `/lighthouse/keeper` to `ada`, so that it expires unless it's
 * renewed within a minute.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const { kvs } = await cluster.etcd({ call: 'range', key });
  const [kv] = kvs;
  if (!kv) return t('The lighthouse has no keeper.');
  if (kv.value !== 'ada') return t('The keeper is {name}.', { name: kv.value });
  if (!kv.lease) return t('The keeper is ada, but her name would stay even if she left.');
  const { grantedTtl } = await cluster.etcd({ call: 'timeToLive', lease: kv.lease });
  return grantedTtl > maxTtlSeconds
    ? t('If ada leaves, her name stays for {seconds} seconds.', { seconds: grantedTtl })
    : undefined;
};
