import { type ContainerStatus, isPodReady, type Pod } from 'course/kit';
import type { Write } from '../client/write-log.ts';
import { shortNameOf } from './names.ts';
import type { WriteSummary } from './write-summary.ts';

/** Summarizes a write to a Pod. Returns undefined for an uninteresting one. */
export function summarizePodWrite({ verb, before, after }: Write): WriteSummary | undefined {
  const [old, pod] = [before as Pod | undefined, after as Pod | undefined];
  const subject = shortNameOf(pod ?? old ?? {});
  if (!pod)
    return {
      subject,
      label: 'delete pods',
      one: 'removes % from the apiserver',
      many: 'removes % from the apiserver',
    };
  if (!old)
    return {
      subject,
      label: 'create pods',
      one: 'creates Pod %',
      many: 'creates Pods %',
    };
  if (verb === 'bind') return summarizeBinding(subject, pod);
  const message = getUnschedulableMessage(pod);
  if (message && message !== getUnschedulableMessage(old))
    return {
      subject,
      label: 'status pods',
      one: `finds no node for %: ${message.replace(/\.$/, '')}`,
    };
  if (pod.metadata?.deletionTimestamp && !old.metadata?.deletionTimestamp)
    return {
      subject,
      label: 'delete pods',
      one: 'deletes %, which has 30 seconds to shut down',
      many: 'deletes %, which have 30 seconds to shut down',
    };
  return summarizeStatus(subject, old, pod);
}

function summarizeBinding(subject: string, { spec }: Pod): WriteSummary {
  return {
    subject: `${subject} to ${spec?.nodeName}`,
    label: 'bind pods',
    one: 'assigns %',
    many: 'assigns %',
  };
}

/** Returns why the scheduler found no node, or undefined if it found one or hasn't tried. */
export function getUnschedulableMessage({ status }: Pod): string | undefined {
  const condition = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return condition?.status === 'False' ? condition.message : undefined;
}

function summarizeStatus(subject: string, old: Pod, pod: Pod): WriteSummary | undefined {
  const changes = [...describeContainerChange(old, pod), ...describeReadinessChange(old, pod)];
  if (changes.length === 0) return undefined;
  const [one, many] = [0, 1].map((i) => changes.map((each) => each[i]).join(' and '));
  return {
    subject,
    label: 'status pods',
    one: `reports that % ${one}`,
    many: `reports that % ${many}`,
  };
}

/** The end of a sentence, in singular and plural form. */
type VerbPhrase = readonly [one: string, many: string];

function describeContainerChange(old: Pod, pod: Pod): VerbPhrase[] {
  const [before, after] = [firstContainerStatus(old), firstContainerStatus(pod)];
  const reason = after?.state?.waiting?.reason;
  if (reason && reason !== 'ContainerCreating' && reason !== before?.state?.waiting?.reason)
    return [[`is waiting to start (${reason})`, `are waiting to start (${reason})`]];
  if (after?.state?.terminated && !before?.state?.terminated) {
    const code = after.state.terminated.exitCode;
    return [[`has exited with code ${code}`, `have exited with code ${code}`]];
  }
  if (!after?.state?.running || before?.state?.running?.startedAt === after.state.running.startedAt)
    return [];
  const restarts = after.restartCount;
  return restarts > 0
    ? [[`is running again (restart ${restarts})`, `are running again (restart ${restarts})`]]
    : [['is running', 'are running']];
}

function firstContainerStatus({ status }: Pod): ContainerStatus | undefined {
  return status?.containerStatuses?.[0];
}

function describeReadinessChange(old: Pod, pod: Pod): VerbPhrase[] {
  const [before, after] = [isPodReady(old), isPodReady(pod)];
  if (before === after) return [];
  return after ? [['is ready', 'are ready']] : [['is no longer ready', 'are no longer ready']];
}
