// Stage 2: every cashier gets a sidecar whose lists share a flow with the cashier's Lease renewals.
import { type Container, deepEqual } from 'course/kit';
import { t } from '../../../text/messages.ts';
import {
  autoUpdateAnnotation,
  suggestedSchemas,
} from '../../kubernetes/apiserver/flow-control/bootstrap.ts';
import { createFlowDecisions } from '../engine/flood/flow-decisions.ts';
import { findFlows } from '../engine/flood/flows.ts';
import {
  buildSurveyor,
  createLargeConfigMaps,
  findDamagedConfigMap,
  getWorkers,
  slowDownLists,
} from '../engine/flood/surveyor.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { waitUntilPasses } from '../engine/outage/polling.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { hasPermission, serviceAccountUser } from '../engine/trials/permissions.ts';
import { checkPrograms, checkServed } from './customers.ts';

/** A full queue of 26 lists takes 13 seconds to drain, and a cashier gives up after 10. */
const listSeconds = 4;
/** Four sidecars are enough to overflow that queue. */
const workers = '12';
/** Without a request, the autoscaler couldn't compute the Pods' utilization. */
const sidecar: Container = { ...buildSurveyor(workers), resources: { requests: { cpu: '10m' } } };

export const floodStage: StageRules = {
  prepare,
  check,
  decisions: createFlowDecisions('cashiers', (cluster) => readPodSpec(cluster, 'cashiers')),
};

async function prepare(cluster: GoalCluster, report: (progress: string) => void): Promise<void> {
  report(t('Rolling out the next release of `cashiers` …'));
  await slowDownLists(cluster, listSeconds);
  await createLargeConfigMaps(cluster, 'menu');
  const { containers: current = [] } = (await readPodSpec(cluster, 'cashiers')) ?? {};
  const containers = [...current.filter(({ name }) => name !== sidecar.name), sidecar];
  await cluster.patch('deployments', 'cashiers', { spec: { template: { spec: { containers } } } });
  await waitUntilPasses(cluster, () => checkPrograms(cluster));
  report(t('Watching the customers …'));
  // There's no symptom if the learner has already separated the flows.
  await cluster.waitFor(async () => (await checkServed(cluster)) !== undefined);
}

/** The learner must get the Lease renewals into a flow of their own. */
async function check(cluster: GoalCluster): Promise<string | undefined> {
  await slowDownLists(cluster, listSeconds);
  const problem = (await checkPrograms(cluster)) ?? (await checkSidecar(cluster));
  if (problem) return problem;
  const spec = await readPodSpec(cluster, 'cashiers');
  const { renewals, lists } = await findFlows(cluster, 'cashiers', spec);
  if (renewals.isExempt || lists.isExempt)
    return t("Some of the Pods' requests are exempt from flow control, so nothing limits them.");
  const reset =
    (await checkLasts(cluster, renewals.schema)) ?? (await checkLasts(cluster, lists.schema));
  if (reset) return reset;
  if (renewals.flow === lists.flow)
    return t('A burst of lists is enough to close the cashiers, however long you wait.');
  return (await checkMenus(cluster)) ?? checkServed(cluster);
}

async function checkSidecar(cluster: GoalCluster): Promise<string | undefined> {
  const spec = await readPodSpec(cluster, 'cashiers');
  const found = spec?.containers.find(({ image }) => image === sidecar.image);
  if (!found || found.command || found.args || getWorkers(found) !== workers)
    return t(
      'Every cashier needs a container that runs the image `course-surveyor`, with `WORKERS` set to {workers}.',
      { workers },
    );
  const user = serviceAccountUser(cluster.namespace, spec?.serviceAccountName ?? 'default');
  return (await hasPermission(cluster, user, { verb: 'list', resource: 'configmaps' }))
    ? undefined
    : t("`surveyor` isn't allowed to list the menus any more.");
}

/** Rejects an edited built-in FlowSchema, or a copy that still has its annotation. */
async function checkLasts(cluster: GoalCluster, name: string): Promise<string | undefined> {
  const schema = await cluster.get('flowschemas', name);
  if (schema?.metadata.annotations?.[autoUpdateAnnotation] !== 'true') return undefined;
  const builtIn = suggestedSchemas.find(({ metadata }) => metadata?.name === name);
  if (deepEqual(schema.spec, builtIn?.spec)) return undefined;
  return t(
    'An apiserver resets or deletes the FlowSchema `{name}` within a minute, because it has the annotation `{annotation}`. Create your own, without it.',
    { name, annotation: autoUpdateAnnotation },
  );
}

async function checkMenus(cluster: GoalCluster): Promise<string | undefined> {
  const name = await findDamagedConfigMap(cluster, 'menu');
  return name && suggestRestart(cluster, t('The ConfigMap `{name}` has lost its data.', { name }));
}
