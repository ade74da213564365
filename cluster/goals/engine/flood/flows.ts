// Asks how flow control classifies the lists from `surveyor`, and the Lease renewals that they delay.
import type { PodSpec } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { getRequestAttributes } from '../../../kubernetes/apiserver/auth/request-attributes.ts';
import {
  FlowConfig,
  type Placement,
} from '../../../kubernetes/apiserver/flow-control/flow-config.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { readPodSpec } from '../pod-template.ts';
import { getImplicitGroups, serviceAccountUser } from '../trials/permissions.ts';

const list = { verb: 'list', resource: 'configmaps' } as const;
const renewal = { verb: 'update', resource: 'leases' } as const;

export interface Flows {
  readonly renewals: Placement;
  readonly lists: Placement;
}

/** Classifies the Lease renewals of the Deployment `holder`, and the agent's lists. */
export async function findFlows(
  cluster: GoalCluster,
  holder: string,
  agent: PodSpec | undefined,
): Promise<Flows> {
  const spec = await readPodSpec(cluster, holder);
  return {
    renewals: await classify(cluster, spec?.serviceAccountName, renewal),
    lists: await classify(cluster, agent?.serviceAccountName, list),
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
