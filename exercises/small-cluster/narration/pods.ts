import { type ContainerStatus, isPodReady, type Pod } from 'course/kit';
import type { Write } from '../client/write-log.ts';
import { shortNameOf } from './names.ts';
import type { Remark } from './remark.ts';

/** What is worth telling of a write of a Pod. */
export function tellPod({ verb, before, after }: Write): Remark | undefined {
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
  if (verb === 'bind') return tellBinding(subject, pod);
  const why = whyUnscheduled(pod);
  if (why && why !== whyUnscheduled(old))
    return {
      subject,
      label: 'status pods',
      one: `finds no node for %: ${why.replace(/\.$/, '')}`,
    };
  if (pod.metadata?.deletionTimestamp && !old.metadata?.deletionTimestamp)
    return {
      subject,
      label: 'delete pods',
      one: 'deletes %, which has 30 seconds to shut down',
      many: 'deletes %, which have 30 seconds to shut down',
    };
  return tellStatus(subject, old, pod);
}

function tellBinding(subject: string, { spec }: Pod): Remark {
  return {
    subject: `${subject} to ${spec?.nodeName}`,
    label: 'bind pods',
    one: 'assigns %',
    many: 'assigns %',
  };
}

/** Why the scheduler has found no node, undefined when it has, or has not tried. */
export function whyUnscheduled({ status }: Pod): string | undefined {
  const found = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return found?.status === 'False' ? found.message : undefined;
}

function tellStatus(subject: string, old: Pod, pod: Pod): Remark | undefined {
  const news = [...containerNews(old, pod), ...conditionNews(old, pod)];
  if (news.length === 0) return undefined;
  const [one, many] = [0, 1].map((i) => news.map((each) => each[i]).join(' and '));
  return {
    subject,
    label: 'status pods',
    one: `reports that % ${one}`,
    many: `reports that % ${many}`,
  };
}

/** A predicate for one Pod and for several. */
type Predicate = readonly [one: string, many: string];

function containerNews(old: Pod, pod: Pod): Predicate[] {
  const [before, now] = [containerOf(old), containerOf(pod)];
  const reason = now?.state?.waiting?.reason;
  if (reason && reason !== 'ContainerCreating' && reason !== before?.state?.waiting?.reason)
    return [[`is waiting to start (${reason})`, `are waiting to start (${reason})`]];
  if (now?.state?.terminated && !before?.state?.terminated) {
    const code = now.state.terminated.exitCode;
    return [[`has exited with code ${code}`, `have exited with code ${code}`]];
  }
  if (!now?.state?.running || before?.state?.running?.startedAt === now.state.running.startedAt)
    return [];
  const restarts = now.restartCount;
  return restarts > 0
    ? [[`is running again (restart ${restarts})`, `are running again (restart ${restarts})`]]
    : [['is running', 'are running']];
}

function containerOf({ status }: Pod): ContainerStatus | undefined {
  return status?.containerStatuses?.[0];
}

function conditionNews(old: Pod, pod: Pod): Predicate[] {
  const [before, now] = [isPodReady(old), isPodReady(pod)];
  if (before === now) return [];
  return now ? [['is ready', 'are ready']] : [['is no longer ready', 'are no longer ready']];
}
