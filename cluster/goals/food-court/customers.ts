import { t } from '../../../text/messages.ts';
import { customersPerLine } from '../../runtime/shim/api-clients/crowd.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkServiceRouting } from '../engine/network/service-traffic.ts';
import { runsProgram } from '../engine/outage/api-clients.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const sampleSize = 100;
/** Three cashiers can serve 82 customers in 100, and four serve about 91. */
const minServed = 85;

/** Checks that the real customers and cashiers are running. */
export async function checkPrograms(cluster: GoalCluster): Promise<string | undefined> {
  const problem =
    (await checkDeployment(cluster, 'cashiers', { image: 'course-cashier' })) ??
    (await checkDeployment(cluster, 'customers', { replicas: 1 }));
  if (problem) return problem;
  const pods = await listReadyPods(cluster, 'customers');
  return pods.every((pod) => runsProgram(pod, 'course-crowd'))
    ? undefined
    : t('The code of the program `{name}` has changed.', { name: 'customers' });
}

/** Checks that enough of the latest customers were served, and by the cashiers. */
export async function checkServed(cluster: GoalCluster): Promise<string | undefined> {
  const [pod] = await listReadyPods(cluster, 'customers');
  const log = pod ? await readLog(cluster, { pod }) : '';
  const groups = [...log.matchAll(/^(\d+) of \d+ served/gm)].slice(-sampleSize / customersPerLine);
  const total = groups.length * customersPerLine;
  if (total < sampleSize) return t('Counting the first {sampleSize} customers …', { sampleSize });
  const served = groups.reduce((sum, [, count]) => sum + Number(count), 0);
  if (served >= minServed) return checkServiceRouting(cluster, 'cashiers', 80, 'cashiers');
  const cashiers = (await listReadyPods(cluster, 'cashiers')).length;
  return t(
    '{cashiers} cashiers served {served} of the last {total} customers. You need {minServed}.',
    { cashiers, served, total, minServed },
  );
}
