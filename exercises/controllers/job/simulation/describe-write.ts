import type { Job, JobStatus, Pod } from 'course/kit';
import { joinWithAnd, plural, t } from '#simulation';
import type { Write } from '#small-cluster';

/** Describes one of the controller's writes. `nameOf` maps a Pod's uid to its name. */
export function describeWrite(write: Write, nameOf: (uid: string) => string): string[] {
  const { verb, resource, before, after } = write;
  const pod = ((after ?? before) as Pod).metadata?.name ?? '';
  if (resource === 'jobs')
    return describeStatusChange((before as Job).status, (after as Job).status, nameOf);
  if (verb === 'create') return [t('The controller creates Pod {pod}.', { pod })];
  if (verb === 'delete') return [t('The controller deletes Pod {pod}.', { pod })];
  return after
    ? [t('The controller removes the finalizer from {pod}.', { pod })]
    : [t('The controller removes the finalizer from {pod}, so {pod} disappears.', { pod })];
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
        t('The controller counts {pods}: {field} is now {count}.', {
          pods: joinWithAnd(counted),
          field: outcome,
          count: after[outcome] ?? 0,
        }),
      );
    if (recorded.length > 0) messages.push(describeRecorded(recorded, outcome));
  }
  const oldConditions = before.conditions?.map(({ type, status }) => `${type}${status}`) ?? [];
  for (const { type, status, reason = '' } of after.conditions ?? []) {
    if (!oldConditions.includes(`${type}${status}`))
      messages.push(
        t('The Job gets the condition {type}={status}, with reason {reason}.', {
          type,
          status,
          reason,
        }),
      );
  }
  return messages;
}

function describeRecorded(names: readonly string[], outcome: 'succeeded' | 'failed'): string {
  const pods = joinWithAnd(names);
  return outcome === 'succeeded'
    ? plural(
        'The controller records in the Job that {pods} has succeeded.',
        'The controller records in the Job that {pods} have succeeded.',
        names.length,
        { pods },
      )
    : plural(
        'The controller records in the Job that {pods} has failed.',
        'The controller records in the Job that {pods} have failed.',
        names.length,
        { pods },
      );
}
