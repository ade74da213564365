import type { Deployment, ReplicaSet } from 'course/kit';
import { plural, t } from '../../../text/messages.ts';
import type { Write } from '../client/write-log.ts';
import type { WriteSummary } from './write-summary.ts';

/** Summarizes a write that creates, deletes or scales a ReplicaSet. */
export function summarizeReplicaSetWrite({ before, after }: Write): WriteSummary | undefined {
  const old = before as ReplicaSet | undefined;
  const set = after as ReplicaSet | undefined;
  const subject = set?.metadata?.name ?? old?.metadata?.name ?? '';
  if (!set) return { subject, label: 'delete replicasets', one: t('deletes ReplicaSet {subject}') };
  const size = set.spec?.replicas ?? 0;
  const image = imageOf(set);
  if (!old)
    return {
      subject,
      label: 'create replicasets',
      one: plural(
        'creates ReplicaSet {subject}, which wants {count} Pod with the image {image}',
        'creates ReplicaSet {subject}, which wants {count} Pods with the image {image}',
        size,
        { image },
      ),
    };
  const oldSize = old.spec?.replicas ?? 0;
  if (oldSize === size) return undefined;
  return {
    subject,
    label: 'scale replicasets',
    one: t('scales the ReplicaSet for {image} from {oldSize} to {size}', { image, oldSize, size }),
  };
}

/** Summarizes a Deployment status update that shows its rollout has completed or stalled. */
export function summarizeDeploymentWrite({ before, after, verb }: Write): WriteSummary | undefined {
  const old = before as Deployment | undefined;
  const deployment = after as Deployment | undefined;
  if (verb !== 'updateStatus' || !old || !deployment) return undefined;
  const subject = deployment.metadata?.name ?? '';
  const oldReason = getProgressReason(old);
  const newReason = getProgressReason(deployment);
  const label = 'status deployments';
  if (newReason === 'NewReplicaSetAvailable' && oldReason !== newReason)
    return { subject, label, one: t('reports that the rollout of {subject} is complete') };
  if (newReason === 'ProgressDeadlineExceeded' && oldReason !== newReason)
    return { subject, label, one: t('reports that the rollout of {subject} is not progressing') };
  return undefined;
}

/** Returns the image of the template's first container. */
export function imageOf({ spec }: Deployment | ReplicaSet): string {
  return spec?.template?.spec?.containers[0]?.image ?? '';
}

function getProgressReason({ status }: Deployment): string | undefined {
  return status?.conditions?.find(({ type }) => type === 'Progressing')?.reason;
}
