import type { FieldError, Job } from 'course/kit';
import { immutableFieldMessage, invalidValue } from '#apimachinery';
import { errorIf, invalidIf, requiredIf } from '../fields/validators.ts';
import { validateStatusIndexes } from './job-indexes.ts';

type Status = NonNullable<Job['status']>;

/**
 * Rejects a Job status that contradicts itself or the previous status. Upstream:
 * ValidateJobStatusUpdate.
 */
export function validateJobStatusUpdate(job: Job, old: Job): FieldError[] {
  const { status = {} } = job;
  return [
    ...validateConditions(status),
    ...validateTimes(job),
    ...validatePodCounts(job),
    ...validateStatusIndexes(job),
    ...validateTransition(job, old.status ?? {}),
  ];
}

function hasTrueCondition({ conditions = [] }: Status, ...types: string[]): boolean {
  return conditions.some(({ type, status }) => types.includes(type) && status === 'True');
}

function conditionsError(detail: string): FieldError {
  return invalidValue('status.conditions', undefined, detail);
}

function validateConditions(status: Status): FieldError[] {
  const has = (type: string) => hasTrueCondition(status, type);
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
  return rules.flatMap(([isViolated, description]) =>
    errorIf(isViolated, conditionsError(`cannot set ${description}`)),
  );
}

function validateTimes({ spec, status = {} }: Job): FieldError[] {
  const { startTime, completionTime } = status;
  const isComplete = hasTrueCondition(status, 'Complete');
  const completionTimeError = (detail: string) =>
    invalidValue('status.completionTime', completionTime, detail);
  return [
    ...errorIf(
      completionTime && !isComplete,
      completionTimeError('cannot set completionTime when there is no Complete=True condition'),
    ),
    ...requiredIf(
      !completionTime && isComplete,
      'status.completionTime',
      'completionTime is required for Complete jobs',
    ),
    ...errorIf(
      startTime && completionTime && completionTime < startTime,
      completionTimeError('must be equal to or after `startTime`'),
    ),
    ...requiredIf(
      !startTime &&
        hasTrueCondition(status, 'Complete', 'Failed') &&
        !(spec?.suspend && spec.completions === 0),
      'status.startTime',
      'startTime is required for finished job',
    ),
  ];
}

function validatePodCounts({ spec, status = {} }: Job): FieldError[] {
  const { active = 0, ready = 0, terminating = 0, completedIndexes } = status;
  const isFinished = hasTrueCondition(status, 'Complete', 'Failed');
  return [
    ...invalidIf(
      isFinished && active > 0,
      'status.active',
      active,
      'active>0 is invalid for finished job',
    ),
    ...invalidIf(
      completedIndexes && spec?.completionMode !== 'Indexed',
      'status.completedIndexes',
      completedIndexes,
      'cannot set non-empty completedIndexes when non-indexed completion mode',
    ),
    ...invalidIf(
      isFinished && terminating > 0,
      'status.terminating',
      terminating,
      'terminating>0 is invalid for finished job',
    ),
    ...invalidIf(
      status.ready !== undefined && ready > active,
      'status.ready',
      ready,
      'cannot set more ready pods than active',
    ),
  ];
}

function validateTransition({ spec, status = {} }: Job, oldStatus: Status): FieldError[] {
  const { startTime, completionTime } = status;
  const isElastic = spec?.completionMode === 'Indexed' && spec.completions === spec.parallelism;
  return [
    ...['Complete', 'Failed', 'FailureTarget']
      .filter((type) => hasTrueCondition(oldStatus, type) && !hasTrueCondition(status, type))
      .map((type) => conditionsError(`cannot disable the terminal ${type}=True condition`)),
    ...(isElastic ? (['failed'] as const) : (['failed', 'succeeded'] as const))
      .filter((name) => (status[name] ?? 0) < (oldStatus[name] ?? 0))
      .map((name) =>
        invalidValue(`status.${name}`, status[name] ?? 0, `cannot decrease the ${name} counter`),
      ),
    ...invalidIf(
      oldStatus.completionTime && completionTime && oldStatus.completionTime !== completionTime,
      'status.completionTime',
      completionTime,
      immutableFieldMessage,
    ),
    ...requiredIf(
      oldStatus.startTime && oldStatus.startTime !== startTime && !spec?.suspend,
      'status.startTime',
      'startTime cannot be removed for unsuspended job',
    ),
    ...errorIf(
      hasTrueCondition(oldStatus, 'SuccessCriteriaMet') &&
        !hasTrueCondition(status, 'SuccessCriteriaMet'),
      conditionsError('cannot disable the SuccessCriteriaMet=True condition'),
    ),
  ];
}
