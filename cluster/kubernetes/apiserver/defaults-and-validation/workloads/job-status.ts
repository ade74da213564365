import type { FieldError, Job } from 'course/kit';
import { immutableFieldMessage, invalidValue, requiredValue } from '#apimachinery';
import { errorIf } from '../fields/rule-lists.ts';

type Status = NonNullable<Job['status']>;

/** What cannot be true of a Job at one time, or after what was true before. Upstream: upstream ValidateJobStatusUpdate. */
export function checkJobStatus(job: Job, old: Job): FieldError[] {
  const { status = {} } = job;
  return [
    ...checkConditions(status),
    ...checkTimes(job),
    ...checkPods(job),
    ...checkProgress(job, old.status ?? {}),
  ];
}

function holds({ conditions = [] }: Status, ...types: string[]): boolean {
  return conditions.some(({ type, status }) => types.includes(type) && status === 'True');
}

function refuseConditions(why: string): FieldError {
  return invalidValue('status.conditions', undefined, why);
}

function checkConditions(status: Status): FieldError[] {
  const has = (type: string) => holds(status, type);
  const rules: readonly [isBroken: boolean, what: string][] = [
    [has('Complete') && has('Failed'), 'Complete=True and Failed=true conditions'],
    [has('Complete') && has('FailureTarget'), 'Complete=True and FailureTarget=true conditions'],
    [
      has('Failed') && !has('FailureTarget'),
      'Failed=True condition without the FailureTarget=true condition',
    ],
    [
      has('Complete') && !has('SuccessCriteriaMet'),
      'Complete=True condition without the SuccessCriteriaMet=true condition',
    ],
    [
      has('SuccessCriteriaMet') && has('Failed'),
      'SuccessCriteriaMet=True and Failed=true conditions',
    ],
    [
      has('SuccessCriteriaMet') && has('FailureTarget'),
      'SuccessCriteriaMet=True and FailureTarget=true conditions',
    ],
  ];
  return rules.flatMap(([isBroken, what]) =>
    errorIf(isBroken, refuseConditions(`cannot set ${what}`)),
  );
}

function checkTimes({ spec, status = {} }: Job): FieldError[] {
  const { startTime, completionTime } = status;
  const isComplete = holds(status, 'Complete');
  const refuse = (why: string) => invalidValue('status.completionTime', completionTime, why);
  return [
    ...errorIf(
      completionTime && !isComplete,
      refuse('cannot set completionTime when there is no Complete=True condition'),
    ),
    ...errorIf(
      !completionTime && isComplete,
      requiredValue('status.completionTime', 'completionTime is required for Complete jobs'),
    ),
    ...errorIf(
      startTime && completionTime && completionTime < startTime,
      refuse('must be equal to or after `startTime`'),
    ),
    ...errorIf(
      !startTime &&
        holds(status, 'Complete', 'Failed') &&
        !(spec?.suspend && spec.completions === 0),
      requiredValue('status.startTime', 'startTime is required for finished job'),
    ),
  ];
}

function checkPods({ spec, status = {} }: Job): FieldError[] {
  const { active = 0, ready = 0, terminating = 0, completedIndexes } = status;
  const isFinished = holds(status, 'Complete', 'Failed');
  return [
    ...errorIf(
      isFinished && active > 0,
      invalidValue('status.active', active, 'active>0 is invalid for finished job'),
    ),
    ...errorIf(
      completedIndexes && spec?.completionMode !== 'Indexed',
      invalidValue(
        'status.completedIndexes',
        completedIndexes,
        'cannot set non-empty completedIndexes when non-indexed completion mode',
      ),
    ),
    ...errorIf(
      isFinished && terminating > 0,
      invalidValue('status.terminating', terminating, 'terminating>0 is invalid for finished job'),
    ),
    ...errorIf(
      status.ready !== undefined && ready > active,
      invalidValue('status.ready', ready, 'cannot set more ready pods than active'),
    ),
  ];
}

function checkProgress({ spec, status = {} }: Job, before: Status): FieldError[] {
  const { startTime, completionTime } = status;
  const isElastic = spec?.completionMode === 'Indexed' && spec.completions === spec.parallelism;
  return [
    ...['Complete', 'Failed', 'FailureTarget']
      .filter((type) => holds(before, type) && !holds(status, type))
      .map((type) => refuseConditions(`cannot disable the terminal ${type}=True condition`)),
    ...(isElastic ? (['failed'] as const) : (['failed', 'succeeded'] as const))
      .filter((name) => (status[name] ?? 0) < (before[name] ?? 0))
      .map((name) =>
        invalidValue(`status.${name}`, status[name] ?? 0, `cannot decrease the ${name} counter`),
      ),
    ...errorIf(
      before.completionTime && completionTime && before.completionTime !== completionTime,
      invalidValue('status.completionTime', completionTime, immutableFieldMessage),
    ),
    ...errorIf(
      before.startTime && before.startTime !== startTime && !spec?.suspend,
      requiredValue('status.startTime', 'startTime cannot be removed for unsuspended job'),
    ),
  ];
}
