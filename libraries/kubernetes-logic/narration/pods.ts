import { type ContainerStatus, isPodReady, type Pod } from 'course/kit';
import { plural, t } from '../../../text/messages.ts';
import type { Write } from '../client/write-log.ts';
import { shortNameOf } from './names.ts';
import type { WriteSummary } from './write-summary.ts';

/** Summarizes a write to a Pod. Returns undefined for an uninteresting one. */
export function summarizePodWrite({ verb, before, after }: Write): WriteSummary | undefined {
  const old = before as Pod | undefined;
  const pod = after as Pod | undefined;
  const subject = shortNameOf(pod ?? old ?? {});
  if (!pod)
    return {
      subject,
      label: 'delete pods',
      one: t('removes {subject} from the apiserver'),
      many: t('removes {subject} from the apiserver'),
    };
  if (!old)
    return {
      subject,
      label: 'create pods',
      one: t('creates Pod {subject}'),
      many: t('creates Pods {subject}'),
    };
  if (verb === 'bind') return summarizeBinding(subject, pod);
  const message = getUnschedulableMessage(pod);
  if (message && message !== getUnschedulableMessage(old))
    return {
      subject,
      label: 'status pods',
      one: t('finds no node for {subject}: {reason}', { reason: message.replace(/\.$/, '') }),
    };
  if (pod.metadata?.deletionTimestamp && !old.metadata?.deletionTimestamp)
    return {
      subject,
      label: 'delete pods',
      one: t('deletes {subject}, which has 30 seconds to shut down'),
      many: t('deletes {subject}, which have 30 seconds to shut down'),
    };
  return summarizeStatus(subject, old, pod);
}

function summarizeBinding(subject: string, { spec }: Pod): WriteSummary {
  return {
    subject: t('{pod} to {node}', { pod: subject, node: String(spec?.nodeName) }),
    label: 'bind pods',
    one: t('assigns {subject}'),
    many: t('assigns {subject}'),
  };
}

/**
 * Returns why the scheduler found no node, without the part about preemption. Returns undefined if
 * it found one or hasn't tried.
 */
export function getUnschedulableMessage({ status }: Pod): string | undefined {
  const condition = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return condition?.status === 'False'
    ? condition.message?.replace(/ [a-z ]+, preemption: .*/, '')
    : undefined;
}

function summarizeStatus(subject: string, old: Pod, pod: Pod): WriteSummary | undefined {
  const changes = [...describeContainerChange(old, pod), ...describeReadinessChange(old, pod)];
  if (changes.length === 0) return undefined;
  const report = (count: number) =>
    t('reports that {subject} {changes}', {
      changes: changes.map((phrase) => phrase(count)).join(t('verbs:: and ')),
    });
  return {
    subject,
    label: 'status pods',
    one: report(1),
    many: report(2),
  };
}

/** The end of a sentence, in singular and plural form. */
type VerbPhrase = (podCount: number) => string;

function describeContainerChange(old: Pod, pod: Pod): VerbPhrase[] {
  const before = firstContainerStatus(old);
  const after = firstContainerStatus(pod);
  const reason = after?.state?.waiting?.reason;
  if (reason && reason !== 'ContainerCreating' && reason !== before?.state?.waiting?.reason)
    return [
      (count) =>
        plural('is waiting to start ({reason})', 'are waiting to start ({reason})', count, {
          reason,
        }),
    ];
  if (after?.state?.terminated && !before?.state?.terminated) {
    const code = after.state.terminated.exitCode;
    return [
      (count) =>
        plural('has exited with code {code}', 'have exited with code {code}', count, { code }),
    ];
  }
  if (!after?.state?.running || before?.state?.running?.startedAt === after.state.running.startedAt)
    return [];
  const restarts = after.restartCount;
  return restarts > 0
    ? [
        (count) =>
          plural(
            'is running again (restart {restarts})',
            'are running again (restart {restarts})',
            count,
            { restarts },
          ),
      ]
    : [(count) => plural('is running', 'are running', count)];
}

function firstContainerStatus({ status }: Pod): ContainerStatus | undefined {
  return status?.containerStatuses?.[0];
}

function describeReadinessChange(old: Pod, pod: Pod): VerbPhrase[] {
  const before = isPodReady(old);
  const after = isPodReady(pod);
  if (before === after) return [];
  return after
    ? [(count) => plural('is ready', 'are ready', count)]
    : [(count) => plural('is no longer ready', 'are no longer ready', count)];
}
