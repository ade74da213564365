// Asks how flow control classifies the requests of the two programs.
import type { Pod, PodSpec } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { t } from '../../../text/messages.ts';
import { getRequestAttributes } from '../../kubernetes/apiserver/auth/request-attributes.ts';
import { FlowConfig, type Placement } from '../../kubernetes/apiserver/flow-control/flow-config.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { getImplicitGroups, serviceAccountUser } from '../engine/trials/permissions.ts';

const list = { verb: 'list', resource: 'configmaps' } as const;
const renewal = { verb: 'update', resource: 'leases' } as const;

/** Rejects a fix that lets the agent bypass flow control. */
export async function checkNotExempt(
  cluster: GoalCluster,
  agent: Pod,
): Promise<string | undefined> {
  if (!(await classify(cluster, agent.spec?.serviceAccountName, list)).isExempt) return undefined;
  return t(
    "The lists from `surveyor` are exempt from flow control, so nothing would stop them from exhausting a real apiserver's memory.",
  );
}

/** Rejects a shared flow. With a shorter queue, a renewal can get through it, but only by luck. */
export async function checkSeparateFlows(
  cluster: GoalCluster,
  agent: Pod,
): Promise<string | undefined> {
  const flows = await findFlows(cluster, agent.spec);
  if (flows.renewals !== flows.lists) return undefined;
  return t(
    'During the test, the Lease renewals of `signals` competed with the lists from `surveyor`, because flow control treated them as one flow.',
  );
}

/** Returns the flows of the Lease renewals of `signals`, and of the agent's lists. */
export async function findFlows(
  cluster: GoalCluster,
  agent: PodSpec | undefined,
): Promise<{ renewals: string; lists: string }> {
  const signals = await readPodSpec(cluster, 'signals');
  return {
    renewals: (await classify(cluster, signals?.serviceAccountName, renewal)).flow,
    lists: (await classify(cluster, agent?.serviceAccountName, list)).flow,
  };
}

async function classify(
  cluster: GoalCluster,
  serviceAccount: string | undefined,
  request: typeof list | typeof renewal,
): Promise<Placement> {
  const { namespace } = cluster;
  const config = new FlowConfig(
    (await cluster.list('flowschemas')) as FlowSchema[],
    (await cluster.list('prioritylevelconfigurations')) as PriorityLevelConfiguration[],
  );
  const name = serviceAccountUser(namespace, serviceAccount ?? 'default');
  const user = { name, uid: '', groups: getImplicitGroups(name), extra: {} };
  return config.classify(getRequestAttributes(user, { ...request, namespace }));
}
