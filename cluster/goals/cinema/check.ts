import { checkDemands } from '../engine/demands.ts';
import { tellWrongDeployment } from '../engine/deployed-pods.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { tellStrayCalls } from '../engine/network/spread-calls.ts';
import { readLog } from '../engine/trials/inside.ts';

const green = 'tickets-green';
const again = 'Restart this goal to get a new one.';

/** The customer comes to a cinema that is open. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  const isServed = async () => (await askCustomer(cluster))?.includes('web:1') ?? false;
  if (!(await cluster.waitFor(isServed))) throw new Error("the cinema didn't open.");
};

export const check = checkDemands({
  'Create `tickets-green` with 2 Pods running `web:2`': (cluster) =>
    tellWrongDeployment(cluster, green, { replicas: 2, image: 'web:2' }),
  'Route the Service `preview` to green only': (cluster) =>
    tellStrayCalls(cluster, 'preview', 8080, green),
  'Route the Service `tickets` to green only': (cluster) =>
    tellStrayCalls(cluster, 'tickets', 8080, green),
  'Move the customer from blue to green with no downtime': async (cluster) => {
    const log = await askCustomer(cluster);
    if (log === undefined) return `The customer has gone home. ${again}`;
    if (!log.includes('web:1')) return `This customer was never served by blue. ${again}`;
    return log.endsWith('web:2.\n')
      ? undefined
      : "The customer isn't getting responses from `web:2`.";
  },
  'Leave `tickets-blue` running': (cluster) =>
    tellWrongDeployment(cluster, 'tickets-blue', { replicas: 2, image: 'web:1' }),
});

/** The log of a customer who is there. */
async function askCustomer(cluster: GoalCluster): Promise<string | undefined> {
  const pod = await cluster.get('pods', 'customer');
  return pod?.status?.phase === 'Running' ? readLog(cluster, { pod }) : undefined;
}
