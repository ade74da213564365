import { randomInt } from 'node:crypto';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { lifeboatScript } from '../engine/goal-scripts.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { requireStep, requireSymptom } from '../engine/outage/polling.ts';
import { collectorDecisions, daemonSetDecisions, lastNightsPod } from './decisions.ts';
import { failover, homecoming } from './failover.ts';
import { app, checkRadio, checkStandby, primary, standby, standbyTaint } from './nodes.ts';

interface State {
  /** Where the ship is. Only the log collector's store has it. */
  readonly position: string;
}

export const prepare: StageRules['prepare'] = async (cluster) => {
  // The radio needs the label, so it can't start on the standby before the taint is there.
  const metadata = { labels: { antenna: 'vhf' } };
  await cluster.patch('nodes', standby, { metadata, spec: { taints: [standbyTaint] } });
  await cluster.patch('nodes', primary, { metadata });
  await replayLastNight(cluster);
  await requireStep(cluster, async () =>
    checkRadio(cluster, (await cluster.get('nodes', primary))!),
  );
  await cluster.patch('deployments', app, { spec: { replicas: 1 } });
  await requireStep(cluster, () => checkReplicas(cluster, app, 1));
};

/** The learner must find the lost call in the collected logs, and give the standby a radio. */
export const check: StageRules['check'] = async (cluster) => {
  const { position } = await readGoalState<State>(cluster);
  const answer = (await cluster.get('configmaps', 'rescue'))?.data?.position;
  if (!answer) return t('There is no ConfigMap `rescue` with a `position`.');
  if (!answer.includes(position)) {
    return t('The crew found no ship there. Delete the ConfigMap `rescue`, and try again.');
  }
  return checkStandby(cluster);
};

export const decisions: StageRules['decisions'] = [collectorDecisions, daemonSetDecisions];

export const laterStages: readonly StageRules[] = [failover, homecoming];

/** Runs a Pod on the standby that logs a distress call, and then deletes it. */
async function replayLastNight(cluster: GoalCluster): Promise<void> {
  const position = `54.${randomInt(100, 1000)}N/12.${randomInt(100, 1000)}W`;
  await saveGoalState<State>(cluster, { position });
  const env = [
    { name: 'NODE', value: standby },
    { name: 'POSITION', value: position },
  ];
  await cluster.create('pods', {
    metadata: { name: lastNightsPod, labels: { app } },
    spec: {
      nodeName: standby,
      restartPolicy: 'Never',
      containers: [{ name: 'crew', image: 'busybox', command: ['sh', '-c', lifeboatScript], env }],
    },
  });
  const getPod = () => cluster.get('pods', lastNightsPod);
  await requireSymptom(cluster, async () => (await getPod())?.status?.phase === 'Succeeded');
  await cluster.delete('pods', lastNightsPod);
}
