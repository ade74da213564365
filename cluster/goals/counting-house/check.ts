import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import { requireStep } from '../engine/outage/polling.ts';
import { describeBinding, findBoundClaim, findWritten } from '../engine/volume-bindings.ts';
import { canaryStage } from './canary.ts';
import { disks, fillDisks } from './rack.ts';
import { checkShards } from './shards.ts';
import { silentNodeStage } from './silent-node.ts';

export const prepare: StageRules['prepare'] = (cluster) =>
  requireStep(cluster, () => fillDisks(cluster));

/** The learner must bind each shard's claim to the released volume that holds its rows. */
export const check: StageRules['check'] = (cluster) => checkShards(cluster);

export const laterStages: readonly StageRules[] = [canaryStage, silentNodeStage];

export const decisions: Decisions<Call> = {
  exercise: 'controllers/pv-binder',
  listens: ['VolumeBinder.sync'],
  async summarize(calls, cluster) {
    const binding = calls.findLast(
      (call) => findBoundClaim(call) && !findWritten(call, 'create', 'persistentvolumes'),
    );
    const claim =
      binding && (await cluster.get('persistentvolumeclaims', findBoundClaim(binding)!));
    const volume = claim?.spec?.volumeName;
    if (!binding || !disks.some((disk) => disk === volume)) return [];
    const meaning = t(
      "Once the old volume no longer had the deleted claim's uid, your `findVolume` picked it, and `sync` wrote the binding.",
    );
    return [describeBinding(binding, volume!, meaning)];
  },
};
