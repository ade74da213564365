import type { Deployment, DeploymentCondition, ReplicaSet } from '../kubernetes.ts';

/** The message for each reason in a Deployment's conditions. `subject` is the new ReplicaSet, if there is one. */
const messages: Readonly<Record<string, (subject: string, name: string) => string>> = {
  MinimumReplicasAvailable: () => 'Deployment has minimum availability.',
  MinimumReplicasUnavailable: () => 'Deployment does not have minimum availability.',
  NewReplicaSetCreated: (_, name) => `Created new replica set "${name}"`,
  FoundNewReplicaSet: (_, name) => `Found new replica set "${name}"`,
  ReplicaSetUpdated: (subject) => `${subject} is progressing.`,
  NewReplicaSetAvailable: (subject) => `${subject} has successfully progressed.`,
  ProgressDeadlineExceeded: (subject) => `${subject} has timed out progressing.`,
  DeploymentPaused: () => 'Deployment is paused',
  DeploymentResumed: () => 'Deployment is resumed',
};

/** Returns the condition with its message filled in. */
export function withMessage(
  condition: DeploymentCondition,
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
): DeploymentCondition {
  const { reason = '' } = condition;
  const name = (newSet ?? deployment).metadata?.name ?? '';
  const subject = `${newSet ? 'ReplicaSet' : 'Deployment'} "${name}"`;
  return Object.hasOwn(messages, reason)
    ? { ...condition, message: messages[reason]!(subject, name) }
    : condition;
}
