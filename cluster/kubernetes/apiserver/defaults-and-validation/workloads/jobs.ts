import {
  type CronJob,
  deepEqual,
  type FieldError,
  type Job,
  type JobSpec,
  type ResourceStrategy,
} from 'course/kit';
import {
  checkChoice,
  checkNotNegative,
  immutable,
  invalidValue,
  requiredValue,
} from '#apimachinery';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { checkSchedule } from './validate-schedule.ts';
import { checkTemplate } from './validate-template.ts';

/** Settled by upstream SetDefaults_Job, ValidateJob and pkg/registry/batch/job/strategy.go, generateSelector. */
export const jobStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...job } = object as Job;
    return spec ? { ...job, spec: fillJob(spec) } : object;
  },
  admit(object, old) {
    const { spec, metadata, ...job } = object as Job;
    if (old || !spec || spec.manualSelector) return object;
    const { uid = '', name = '' } = metadata ?? {};
    const own = { 'batch.kubernetes.io/controller-uid': uid };
    const { template } = spec;
    const labels = {
      ...template.metadata?.labels,
      ...own,
      'batch.kubernetes.io/job-name': name,
      'controller-uid': uid,
      'job-name': name,
    };
    const named = { ...template, metadata: { ...template.metadata, labels } };
    const labelled = { ...metadata, labels: hasLabels(metadata) ? metadata?.labels : labels };
    const selected = { ...spec, selector: { matchLabels: own }, template: named };
    return { ...job, metadata: labelled, spec: selected };
  },
  validate(object, old) {
    const { spec } = object as Job;
    if (!spec) return [requiredValue('spec')];
    return [...checkJob(spec), ...checkJobUpdate(spec, (old as Job | undefined)?.spec)];
  },
};

/** Settled by upstream SetDefaults_CronJob and ValidateCronJob. */
export const cronJobStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...job } = object as CronJob;
    if (!spec) return object;
    const limits = { successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 };
    // The spec of the Job is filled in when there is a Job; its template already now.
    const { spec: jobSpec, ...jobTemplate } = spec.jobTemplate ?? {};
    const template = fillTemplate(jobSpec?.template);
    const filled = { jobTemplate: { ...jobTemplate, spec: { ...jobSpec, template } } };
    const own = { concurrencyPolicy: 'Allow', suspend: false, ...limits };
    return { ...job, spec: { ...own, ...spec, ...filled } };
  },
  validate(object) {
    const { spec, metadata } = object as CronJob;
    if (!spec) return [requiredValue('spec')];
    const { name = '' } = metadata ?? {};
    const policies = ['Allow', 'Forbid', 'Replace'];
    return [
      ...(name.length > 52
        ? [invalidValue('metadata.name', name, 'must be no more than 52 characters')]
        : []),
      ...checkSchedule('spec.schedule', spec.schedule),
      ...checkChoice('spec.concurrencyPolicy', spec.concurrencyPolicy, policies),
      ...checkJob(spec.jobTemplate.spec!, 'spec.jobTemplate.spec'),
    ];
  },
};

/** A Job without labels of its own has those of its Pods. */
function hasLabels({ labels = {} }: Job['metadata'] = {}): boolean {
  return Object.keys(labels).length > 0;
}

function fillJob(spec: JobSpec): JobSpec {
  const { parallelism, completions, backoffLimitPerIndex, podFailurePolicy } = spec;
  const isSingle = parallelism === undefined && completions === undefined;
  return {
    parallelism: 1,
    ...(isSingle && { completions: 1 }),
    backoffLimit: backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: podFailurePolicy ? 'Failed' : 'TerminatingOrFailed',
    ...spec,
    template: fillTemplate(spec.template),
  };
}

function checkJob(spec: JobSpec, field = 'spec'): FieldError[] {
  const counts = ['parallelism', 'completions', 'backoffLimit', 'ttlSecondsAfterFinished'] as const;
  const { restartPolicy = '' } = spec.template.spec ?? {};
  const ends = restartPolicy === 'OnFailure' || restartPolicy === 'Never';
  const at = `${field}.template.spec.restartPolicy`;
  return [
    ...counts.flatMap((name) => checkNotNegative(`${field}.${name}`, spec[name])),
    ...checkTemplate(spec.template, {}, `${field}.template`),
    ...(ends ? [] : [requiredValue(at, 'valid values: "OnFailure", "Never"')]),
  ];
}

function checkJobUpdate(spec: JobSpec, old: JobSpec | undefined): FieldError[] {
  if (!old) return [];
  const fixed = ['completions', 'selector', 'template', 'completionMode'] as const;
  return fixed
    .filter((name) => !deepEqual(spec[name], old[name]))
    .map((name) => invalidValue(`spec.${name}`, spec[name] ?? null, immutable));
}
