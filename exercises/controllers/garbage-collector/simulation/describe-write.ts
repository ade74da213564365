import type { KubernetesObject } from 'course/kit';
import { joinWithAnd, t } from '#simulation';
import type { Write } from '#small-cluster';

/** Describes one of the garbage collector's writes: `It deletes pod-a.` */
export function describeWrite({ verb, before = {}, after }: Write): string {
  const name = before.metadata?.name ?? '';
  if (verb === 'delete') return describeDeletion(name, after);
  const [oldFinalizers, newFinalizers] = [before, after ?? {}].map(finalizersOf);
  if (oldFinalizers!.length > newFinalizers!.length)
    return t('It removes the {finalizer} finalizer from {name}, so {name} is gone.', {
      name,
      finalizer: oldFinalizers!.find((each) => !newFinalizers!.includes(each))!,
    });
  const remainingOwners = ownersOf(after);
  const removedOwners = ownersOf(before).filter((owner) => !remainingOwners.includes(owner));
  if (removedOwners.length === 0)
    return t('It updates the references of {name} so that it no longer blocks any owner.', {
      name,
    });
  return t('It removes the reference to {owners} from {name}.', {
    name,
    owners: joinWithAnd(removedOwners),
  });
}

function describeDeletion(name: string, after: KubernetesObject | undefined): string {
  if (!after) return t('garbage::It deletes {name}.', { name });
  return finalizersOf(after).includes('foregroundDeletion')
    ? t('It deletes {name} in the foreground, so {name} waits for its own dependents.', { name })
    : t('It deletes {name}, which takes a while to stop.', { name });
}

function finalizersOf({ metadata }: KubernetesObject): readonly string[] {
  return metadata?.finalizers ?? [];
}

function ownersOf(object: KubernetesObject | undefined): string[] {
  return (object?.metadata?.ownerReferences ?? []).map(({ name }) => name);
}
