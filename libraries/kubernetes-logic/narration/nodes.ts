import type { Node, Taint } from 'course/kit';
import { joinWithAnd, t } from '../../../text/messages.ts';
import type { Write } from '../client/write-log.ts';
import type { WriteSummary } from './write-summary.ts';

/**
 * Summarizes a write to a Node. Returns undefined for an uninteresting one, such as a heartbeat.
 */
export function summarizeNodeWrite({
  by,
  key: subject,
  before,
  after,
}: Write): WriteSummary | undefined {
  const old = before as Node | undefined;
  const node = after as Node | undefined;
  if (!old)
    return { subject, label: 'create nodes', one: t('registers its machine as Node {subject}') };
  if (!node) return { subject, label: 'delete nodes', one: t('deletes Node {subject}') };
  const oldStatus = getReadyStatus(old);
  const newStatus = getReadyStatus(node);
  if (oldStatus !== newStatus) {
    const selfReport =
      newStatus === 'True'
        ? t('reports that its node is ready')
        : t('reports that its node is not ready');
    const one =
      by === subject
        ? selfReport
        : t('sets the Ready condition of {subject} to {status}', { status: newStatus });
    return { subject, label: 'status nodes', one };
  }
  const added = getTaintNames(node).filter((taint) => !getTaintNames(old).includes(taint));
  const removed = getTaintNames(old).filter((taint) => !getTaintNames(node).includes(taint));
  if (added.length > 0)
    return {
      subject,
      label: 'taint nodes',
      one: t('taints {subject} with {taints}', { taints: joinWithAnd(added) }),
    };
  if (removed.length > 0)
    return {
      subject,
      label: 'untaint nodes',
      one: t('removes the taint {taints} from {subject}', { taints: joinWithAnd(removed) }),
    };
  return undefined;
}

/** Returns the status of a Node's Ready condition, or `Unknown` if it has none. */
export function getReadyStatus({ status }: Node): string {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'Unknown';
}

/**
 * Returns the taint keys, with well-known ones shortened, as in `unreachable`. A key with two
 * effects is listed once, because they come and go one after the other.
 */
function getTaintNames({ spec }: Node): string[] {
  const names = (spec?.taints ?? []).map(({ key }: Taint) =>
    key.replace('node.kubernetes.io/', ''),
  );
  return [...new Set(names)];
}
