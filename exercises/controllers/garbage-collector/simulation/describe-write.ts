import type { KubernetesObject } from 'course/kit';
import { formatList } from '#simulation';
import type { Write } from '#small-cluster';

/**
 * Describes one of the garbage collector's writes as a phrase without a subject: `deletes pod-a`.
 */
export function describeWrite({ verb, before = {}, after }: Write): string {
  const name = before.metadata?.name ?? '';
  if (verb === 'delete') return describeDeletion(name, after);
  const [oldFinalizers, newFinalizers] = [before, after ?? {}].map(finalizersOf);
  if (oldFinalizers!.length > newFinalizers!.length)
    return `removes the ${oldFinalizers!.find((each) => !newFinalizers!.includes(each))} finalizer from ${name}, so ${name} is gone`;
  const remainingOwners = ownersOf(after);
  const removedOwners = ownersOf(before).filter((owner) => !remainingOwners.includes(owner));
  if (removedOwners.length === 0)
    return `updates the references of ${name} so that it no longer blocks any owner`;
  return `removes the reference to ${formatList(removedOwners)} from ${name}`;
}

function describeDeletion(name: string, after: KubernetesObject | undefined): string {
  if (!after) return `deletes ${name}`;
  return finalizersOf(after).includes('foregroundDeletion')
    ? `deletes ${name} in the foreground, so ${name} waits for its own dependents`
    : `deletes ${name}, which takes a while to stop`;
}

function finalizersOf({ metadata }: KubernetesObject): readonly string[] {
  return metadata?.finalizers ?? [];
}

function ownersOf(object: KubernetesObject | undefined): string[] {
  return (object?.metadata?.ownerReferences ?? []).map(({ name }) => name);
}
