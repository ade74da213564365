import type { Job, JobStatus, Pod } from 'course/kit';
import { formatList } from '#simulation';
import type { Write } from '#small-cluster';

/** Describes one of the controller's writes. `nameOf` maps a Pod's uid to its name. */
export function describeWrite(write: Write, nameOf: (uid: string) => string): string[] {
  const { verb, resource, before, after } = write;
  const pod = ((after ?? before) as Pod).metadata?.name ?? '';
  if (resource === 'jobs')
    return describeStatusChange((before as Job).status, (after as Job).status, nameOf);
  if (verb === 'create') return [`The controller creates Pod ${pod}.`];
  if (verb === 'delete') return [`The controller deletes Pod ${pod}.`];
  const suffix = after ? '' : `, so ${pod} disappears`;
  return [`The controller removes the finalizer from ${pod}${suffix}.`];
}

function describeStatusChange(
  before: JobStatus = {},
  after: JobStatus = {},
  nameOf: (uid: string) => string,
): string[] {
  const messages: string[] = [];
  for (const outcome of ['succeeded', 'failed'] as const) {
    const [oldUids = [], newUids = []] = [before, after].map(
      (s) => s.uncountedTerminatedPods?.[outcome],
    );
    const counted = oldUids.filter((uid) => !newUids.includes(uid)).map(nameOf);
    const recorded = newUids.filter((uid) => !oldUids.includes(uid)).map(nameOf);
    if (counted.length > 0)
      messages.push(
        `The controller counts ${formatList(counted)}: ${outcome} is now ${after[outcome]}.`,
      );
    if (recorded.length > 0)
      messages.push(
        `The controller records in the Job that ${formatList(recorded)} ${recorded.length === 1 ? 'has' : 'have'} ${outcome}.`,
      );
  }
  const oldConditions = before.conditions?.map(({ type, status }) => `${type}${status}`) ?? [];
  for (const { type, status, reason } of after.conditions ?? [])
    if (!oldConditions.includes(`${type}${status}`))
      messages.push(`The Job gets the condition ${type}=${status}, with reason ${reason}.`);
  return messages;
}
