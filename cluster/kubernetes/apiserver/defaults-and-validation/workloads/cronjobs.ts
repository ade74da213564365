import type { CronJob, FieldError, JobSpec, ResourceStrategy } from 'course/kit';
import { validateEnum } from '#apimachinery';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { errorIf, invalidIf } from '../fields/validators.ts';
import { defaultPodTemplate } from '../pods/default-pod-spec.ts';
import { defaultPodFailurePolicy } from './pod-failure-policy.ts';
import { validateJobSpec } from './validate-job-spec.ts';
import { validateSchedule, validateTimeZone } from './validate-schedule.ts';

/** Upstream: SetDefaults_CronJob and ValidateCronJobCreate. */
export const cronJobStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as CronJob;
    // Only the nested fields are defaulted here. The Job spec's own fields get their defaults when
    // a Job is created.
    const job = spec?.jobTemplate?.spec;
    const nested = { ...defaultPodFailurePolicy(job), template: defaultPodTemplate(job?.template) };
    const jobTemplate = { ...spec?.jobTemplate, spec: { ...job, ...nested } };
    const defaults = { suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 };
    const concurrencyPolicy = spec?.concurrencyPolicy || 'Allow';
    return { ...object, spec: { ...defaults, ...spec, concurrencyPolicy, jobTemplate } };
  },
  validate(object) {
    const spec = (object as CronJob).spec!;
    const { name = '' } = object.metadata ?? {};
    return [
      ...validateSchedule('spec.schedule', spec.schedule),
      ...validateNonNegativeFields('spec', spec, ['startingDeadlineSeconds']),
      ...validateTimeZone('spec.timeZone', spec.timeZone),
      ...validateEnum('spec.concurrencyPolicy', spec.concurrencyPolicy, [
        'Allow',
        'Forbid',
        'Replace',
      ]),
      ...validateJobTemplateSpec('spec.jobTemplate.spec', spec.jobTemplate.spec!),
      ...validateNonNegativeFields('spec', spec, [
        'successfulJobsHistoryLimit',
        'failedJobsHistoryLimit',
      ]),
      ...invalidIf(name.length > 52, 'metadata.name', name, 'must be no more than 52 characters'),
    ];
  },
};

/** Validates the Job template, which can't set a selector because each Job gets a generated one. */
function validateJobTemplateSpec(field: string, spec: JobSpec): FieldError[] {
  const { selector, manualSelector } = spec;
  return [
    ...validateJobSpec(field, spec),
    ...invalidIf(selector, `${field}.selector`, selector, '`selector` will be auto-generated'),
    ...errorIf(manualSelector, {
      type: 'FieldValueNotSupported',
      field: `${field}.manualSelector`,
      badValue: true,
      detail: 'supported values: "nil", "false"',
    }),
  ];
}
