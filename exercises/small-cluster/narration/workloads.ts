import type { Deployment, ReplicaSet } from 'course/kit';
import { countNoun } from '../../../text/words.ts';
import type { Write } from '../client/write-log.ts';
import type { Remark } from './remark.ts';

/** What is worth telling of a write of a ReplicaSet: its size. */
export function tellReplicaSet({ before, after }: Write): Remark | undefined {
  const [old, set] = [before as ReplicaSet | undefined, after as ReplicaSet | undefined];
  const subject = set?.metadata?.name ?? old?.metadata?.name ?? '';
  if (!set) return { subject, label: 'delete replicasets', one: 'deletes ReplicaSet %' };
  const size = set.spec?.replicas ?? 0;
  const image = imageOf(set);
  if (!old)
    return {
      subject,
      label: 'create replicasets',
      one: `creates ReplicaSet %, which wants ${countNoun(size, 'Pod')} with the image ${image}`,
    };
  const former = old.spec?.replicas ?? 0;
  if (former === size) return undefined;
  return {
    subject,
    label: 'scale replicasets',
    one: `scales the ReplicaSet for ${image} from ${former} to ${size}`,
  };
}

/** What is worth telling of the status of a Deployment: that its rollout is complete, or stuck. */
export function tellDeployment({ before, after, verb }: Write): Remark | undefined {
  const [old, deployment] = [before as Deployment | undefined, after as Deployment | undefined];
  if (verb !== 'updateStatus' || !old || !deployment) return undefined;
  const subject = deployment.metadata?.name ?? '';
  const [was, is] = [progress(old), progress(deployment)];
  const label = 'status deployments';
  if (is === 'NewReplicaSetAvailable' && was !== is)
    return { subject, label, one: `reports that the rollout of % is complete` };
  if (is === 'ProgressDeadlineExceeded' && was !== is)
    return { subject, label, one: `reports that the rollout of % is not progressing` };
  return undefined;
}

/** The image of the first container. */
export function imageOf({ spec }: Deployment | ReplicaSet): string {
  return spec?.template?.spec?.containers[0]?.image ?? '';
}

function progress({ status }: Deployment): string | undefined {
  return status?.conditions?.find(({ type }) => type === 'Progressing')?.reason;
}
