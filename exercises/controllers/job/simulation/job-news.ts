import type { Job, JobStatus, Pod } from 'course/kit';
import { listNames } from '#simulation';
import type { Write } from '#small-cluster';

/** Tells a write of the controller. `nameOf` gives the name of a Pod by its uid. */
export function tellWrite(write: Write, nameOf: (uid: string) => string): string[] {
  const { verb, resource, before, after } = write;
  const pod = ((after ?? before) as Pod).metadata?.name ?? '';
  if (resource === 'jobs') return tellStatus((before as Job).status, (after as Job).status, nameOf);
  if (verb === 'create') return [`The controller creates Pod ${pod}.`];
  if (verb === 'delete') return [`The controller deletes Pod ${pod}.`];
  const gone = after ? '' : `, so ${pod} disappears`;
  return [`The controller removes the finalizer from ${pod}${gone}.`];
}

function tellStatus(
  before: JobStatus = {},
  after: JobStatus = {},
  nameOf: (uid: string) => string,
): string[] {
  const told: string[] = [];
  for (const outcome of ['succeeded', 'failed'] as const) {
    const [old = [], now = []] = [before, after].map((s) => s.uncountedTerminatedPods?.[outcome]);
    const counted = old.filter((uid) => !now.includes(uid)).map(nameOf);
    const noted = now.filter((uid) => !old.includes(uid)).map(nameOf);
    if (counted.length > 0)
      told.push(
        `The controller counts ${listNames(counted)}: ${outcome} is now ${after[outcome]}.`,
      );
    if (noted.length > 0)
      told.push(
        `The controller records in the Job that ${listNames(noted)} ${noted.length === 1 ? 'has' : 'have'} ${outcome}.`,
      );
  }
  const known = before.conditions?.map(({ type, status }) => `${type}${status}`) ?? [];
  for (const { type, status, reason } of after.conditions ?? [])
    if (!known.includes(`${type}${status}`))
      told.push(`The Job gets the condition ${type}=${status}, with reason ${reason}.`);
  return told;
}
