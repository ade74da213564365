import type { Node, Taint } from 'course/kit';
import { formatList } from '../../../text/words.ts';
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
  const [old, node] = [before as Node | undefined, after as Node | undefined];
  if (!old) return { subject, label: 'create nodes', one: 'registers its machine as Node %' };
  if (!node) return { subject, label: 'delete nodes', one: 'deletes Node %' };
  const [oldStatus, newStatus] = [getReadyStatus(old), getReadyStatus(node)];
  if (oldStatus !== newStatus) {
    const selfReport = `reports that its node is ${newStatus === 'True' ? 'ready' : 'not ready'}`;
    const one = by === subject ? selfReport : `sets the Ready condition of % to ${newStatus}`;
    return { subject, label: 'status nodes', one };
  }
  const added = getTaintNames(node).filter((taint) => !getTaintNames(old).includes(taint));
  const removed = getTaintNames(old).filter((taint) => !getTaintNames(node).includes(taint));
  if (added.length > 0)
    return { subject, label: 'taint nodes', one: `taints % with ${formatList(added)}` };
  if (removed.length > 0)
    return {
      subject,
      label: 'untaint nodes',
      one: `removes the taint ${formatList(removed)} from %`,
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
