import type { KubernetesObject } from 'course/kit';
import { listNames } from '#simulation';
import type { Write } from '#small-cluster';

/** What the garbage collector did to an object. */
export function tellWrite({ verb, before = {}, after }: Write): string {
  const name = before.metadata?.name ?? '';
  if (verb === 'delete') return tellDeletion(name, after);
  const [old, now] = [before, after ?? {}].map(finalizersOf);
  if (old!.length > now!.length)
    return `removes the ${old!.find((each) => !now!.includes(each))} finalizer from ${name}, so ${name} is gone`;
  const left = ownersOf(after);
  const lost = ownersOf(before).filter((owner) => !left.includes(owner));
  if (lost.length === 0)
    return `updates the references of ${name} so that it no longer blocks any owner`;
  return `removes the reference to ${listNames(lost)} from ${name}`;
}

function tellDeletion(name: string, after: KubernetesObject | undefined): string {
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
