import {
  deepEqual,
  type FieldError,
  type Job,
  type JobSpec,
  matchesLabelSelector,
  type PodTemplateSpec,
  type StringMap,
  type Unstructured,
} from 'course/kit';
import { immutableFieldMessage, invalidValue, requiredValue } from '#apimachinery';
import type { ClusterStrategy } from '../cluster-strategy.ts';
import { asGoValue } from '../fields/go-struct.ts';
import { validateLabelSelector } from '../fields/selectors.ts';
import { dnsLabel } from '../fields/text-formats.ts';
import { errorIf, invalidIf, requiredIf } from '../fields/validators.ts';
import { defaultPodTemplate } from '../pods/default-pod-spec.ts';
import { defaultPodFailurePolicy } from './pod-failure-policy.ts';
import { quoteLabels, quoteSelector } from './quoted-labels.ts';
import { validateJobSpec } from './validate-job-spec.ts';
import { isValidSelector, validateSelectorMatchesTemplate } from './validate-template.ts';

const uidLabel = 'batch.kubernetes.io/controller-uid';

/**
 * Defaults and validates Jobs. Unless `manualSelector` is set, a new Job gets a selector and Pod
 * labels generated from its uid and name.
 * Upstream: SetDefaults_Job, ValidateJob and generateSelector in
 * pkg/registry/batch/job/strategy.go.
 */
export const jobStrategy: Partial<ClusterStrategy> = {
  default: defaultJob,
  defaultDecoded: (object) => defaultJobLabels(defaultJob(object)),
  admit(object, old) {
    const spec = (object as Job).spec!;
    if (old || spec.manualSelector) return defaultJobLabels(object);
    const generatedLabels = generateLabels(object as Job);
    const metadata = { ...spec.template.metadata };
    const template = {
      ...spec.template,
      metadata: { ...metadata, labels: { ...generatedLabels, ...metadata.labels } },
    };
    const matchLabels = { [uidLabel]: generatedLabels[uidLabel]!, ...spec.selector?.matchLabels };
    const selector = { ...spec.selector, matchLabels };
    return defaultJobLabels({ ...object, spec: { ...spec, selector, template } });
  },
  validate(object, old) {
    const spec = (object as Job).spec!;
    return [
      ...(spec.manualSelector || !spec.selector
        ? []
        : validateGeneratedSelector(spec, generateLabels(object as Job))),
      ...validateJobSpec('spec', spec),
      ...requiredIf(!spec.selector, 'spec.selector'),
      ...validateLabelSelector('spec.selector', spec.selector),
      ...validateSelectorMatchesTemplate(spec),
      ...(old ? validateJobSpecUpdate(spec, old as Job) : validateHostnames(object as Job)),
    ];
  },
};

function defaultJobSpec(spec: Partial<JobSpec> = {}): JobSpec {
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
    ...defaultPodFailurePolicy(spec),
    template: defaultPodTemplate(spec.template),
  };
}

function defaultJob(job: Unstructured): Unstructured {
  return { ...job, spec: defaultJobSpec((job as Job).spec) };
}

/** Copies the Pod template's labels to a Job that has none. */
function defaultJobLabels(job: Unstructured): Unstructured {
  const labels = (job as Job).spec?.template.metadata?.labels;
  if (!labels || Object.keys(job.metadata?.labels ?? {}).length > 0) return job;
  return { ...job, metadata: { ...job.metadata, labels } };
}

/** Returns the labels that identify a Job's Pods, in the order that upstream reports errors. */
function generateLabels({ metadata: { uid = '', name = '' } = {} }: Job): StringMap {
  return {
    'controller-uid': uid,
    'job-name': name,
    [uidLabel]: uid,
    'batch.kubernetes.io/job-name': name,
  };
}

function validateGeneratedSelector(
  { selector, template }: JobSpec,
  generatedLabels: StringMap,
): FieldError[] {
  const labels = template.metadata?.labels ?? {};
  return [
    ...Object.entries(generatedLabels)
      .filter(([key, value]) => labels[key] !== value)
      .map(([key, value]) => {
        const field = `spec.template.metadata.labels[${key}]`;
        const detail = `must be '${value}'`;
        return key in labels
          ? invalidValue(field, quoteLabels(labels), detail)
          : requiredValue(field, detail);
      }),
    ...invalidIf(
      selector && isValidSelector(selector) && !matchesLabelSelector(selector, generatedLabels),
      'spec.selector',
      quoteSelector(selector),
      '`selector` not auto-generated',
    ),
  ];
}

/** Validates the hostnames of an indexed Job's Pods, which are the Job's name plus their index. */
function validateHostnames({ metadata, spec }: Job): FieldError[] {
  const { completionMode, completions = 0 } = spec!;
  const lastHostname = `${metadata?.name}-${completions - 1}`;
  const detail = `will not able to create pod with invalid DNS label: ${lastHostname}`;
  return invalidIf(
    completionMode === 'Indexed' && completions > 0 && dnsLabel(lastHostname).length > 0,
    'metadata.name',
    metadata?.name,
    detail,
  );
}

const immutableFields = [
  ...(['selector', 'template', 'completionMode', 'podFailurePolicy'] as const),
  ...(['backoffLimitPerIndex', 'managedBy', 'successPolicy'] as const),
];

function validateJobSpecUpdate(spec: JobSpec, { spec: old, status }: Job): FieldError[] {
  if (!old) return [];
  const isSuspendedBeforeStart = old.suspend && !status?.startTime;
  const toComparable = (jobSpec: JobSpec) =>
    isSuspendedBeforeStart
      ? { ...jobSpec, template: omitSchedulingFields(jobSpec.template) }
      : jobSpec;
  const quoted = {
    ...spec,
    podFailurePolicy: asGoValue(spec.podFailurePolicy, 'batch/v1.PodFailurePolicy'),
    successPolicy: asGoValue(spec.successPolicy, 'batch/v1.SuccessPolicy'),
  };
  return [
    ...(spec.completions === old.completions ? [] : validateCompletionsUpdate(spec)),
    ...immutableFields
      .filter((name) => !deepEqual(toComparable(spec)[name], toComparable(old)[name]))
      .map((name) => invalidValue(`spec.${name}`, quoted[name] ?? null, immutableFieldMessage)),
  ];
}

/**
 * Validates a change to `completions`. Only an indexed Job allows it, and only if it stays equal to
 * `parallelism`.
 */
function validateCompletionsUpdate({
  completionMode,
  completions,
  parallelism,
}: JobSpec): FieldError[] {
  const completionsError = (detail: string) =>
    invalidValue('spec.completions', completions ?? null, detail);
  if (completionMode !== 'Indexed') return [completionsError(immutableFieldMessage)];
  return errorIf(
    completions !== undefined && completions !== parallelism,
    completionsError('can only be modified in tandem with spec.parallelism'),
  );
}

/**
 * Blanks out a template's scheduling fields, labels and annotations, which may change until a
 * suspended Job starts.
 */
function omitSchedulingFields({ metadata, spec }: PodTemplateSpec): object {
  const placement = { nodeSelector: null, tolerations: null, schedulingGates: null };
  return {
    metadata: { ...metadata, labels: null, annotations: null },
    spec: { ...spec, ...placement, affinity: { ...spec?.affinity, nodeAffinity: null } },
  };
}
