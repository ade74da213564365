import type { Node, Taint } from 'course/kit';
import { listNames } from '../../../text/words.ts';
import type { Write } from '../client/write-log.ts';
import type { Remark } from './remark.ts';

/** What is worth telling of a write of a Node. Heartbeats are not. */
export function tellNode({ by, key: subject, before, after }: Write): Remark | undefined {
  const [old, node] = [before as Node | undefined, after as Node | undefined];
  if (!old) return { subject, label: 'create nodes', one: 'registers its machine as Node %' };
  if (!node) return { subject, label: 'delete nodes', one: 'deletes Node %' };
  const [was, is] = [readiness(old), readiness(node)];
  if (was !== is) {
    const own = `reports that its node is ${is === 'True' ? 'ready' : 'not ready'}`;
    const one = by === subject ? own : `sets the Ready condition of % to ${is}`;
    return { subject, label: 'status nodes', one };
  }
  const added = taintsOf(node).filter((taint) => !taintsOf(old).includes(taint));
  const removed = taintsOf(old).filter((taint) => !taintsOf(node).includes(taint));
  if (added.length > 0)
    return { subject, label: 'taint nodes', one: `taints % with ${listNames(added)}` };
  if (removed.length > 0)
    return {
      subject,
      label: 'untaint nodes',
      one: `removes the taint ${listNames(removed)} from %`,
    };
  return undefined;
}

/** The status of a Node's condition Ready; `Unknown` also when it has none. */
export function readiness({ status }: Node): string {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'Unknown';
}

/** `unreachable` for the well-known taints. One with two effects is told once, because they come and go one after the other. */
function taintsOf({ spec }: Node): string[] {
  const names = (spec?.taints ?? []).map(({ key }: Taint) =>
    key.replace('node.kubernetes.io/', ''),
  );
  return [...new Set(names)];
}
