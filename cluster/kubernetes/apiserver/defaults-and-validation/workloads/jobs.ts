import {
  deepEqual,
  type FieldError,
  type Job,
  type JobSpec,
  matchesLabelSelector,
  type PodTemplateSpec,
  type ResourceStrategy,
  type StringMap,
  type Unstructured,
} from 'course/kit';
import { immutableFieldMessage, invalidValue, requiredValue } from '#apimachinery';
import { errorIf } from '../fields/rule-lists.ts';
import { checkSelector } from '../fields/selectors.ts';
import { dnsLabel } from '../fields/text-formats.ts';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { fillFailurePolicy } from './pod-failure-policy.ts';
import { quoteLabels, quoteSelector } from './quoted-labels.ts';
import { checkJobSpec } from './validate-job-spec.ts';
import { checkSelected, isReadable } from './validate-template.ts';

const uidLabel = 'batch.kubernetes.io/controller-uid';

/** Upstream: upstream SetDefaults_Job, ValidateJob and pkg/registry/batch/job/strategy.go, generateSelector. */
export const jobStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({ ...object, spec: fillJob((object as Job).spec) }),
  admit(object, old) {
    const spec = (object as Job).spec!;
    if (old || spec.manualSelector) return labelJob(object);
    const own = generateLabels(object as Job);
    const metadata = { ...spec.template.metadata };
    const template = {
      ...spec.template,
      metadata: { ...metadata, labels: { ...own, ...metadata.labels } },
    };
    const matchLabels = { [uidLabel]: own[uidLabel]!, ...spec.selector?.matchLabels };
    const selector = { ...spec.selector, matchLabels };
    return labelJob({ ...object, spec: { ...spec, selector, template } });
  },
  validate(object, old) {
    const spec = (object as Job).spec!;
    return [
      ...(spec.manualSelector || !spec.selector
        ? []
        : checkGenerated(spec, generateLabels(object as Job))),
      ...checkJobSpec('spec', spec),
      ...errorIf(!spec.selector, requiredValue('spec.selector')),
      ...checkSelector('spec.selector', spec.selector),
      ...checkSelected(spec),
      ...(old ? checkUpdate(spec, old as Job) : checkHostnames(object as Job)),
    ];
  },
};

function fillJob(spec: Partial<JobSpec> = {}): JobSpec {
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
    ...fillFailurePolicy(spec),
    template: fillTemplate(spec.template),
  };
}

/** A Job without labels of its own has those of its Pods. */
function labelJob(job: Unstructured): Unstructured {
  const labels = (job as Job).spec?.template.metadata?.labels;
  if (!labels || Object.keys(job.metadata?.labels ?? {}).length > 0) return job;
  return { ...job, metadata: { ...job.metadata, labels } };
}

/** The labels by which a Job knows its Pods, in the order of the real texts. */
function generateLabels({ metadata: { uid = '', name = '' } = {} }: Job): StringMap {
  return {
    'controller-uid': uid,
    'job-name': name,
    [uidLabel]: uid,
    'batch.kubernetes.io/job-name': name,
  };
}

function checkGenerated({ selector, template }: JobSpec, own: StringMap): FieldError[] {
  const labels = template.metadata?.labels ?? {};
  return [
    ...Object.entries(own)
      .filter(([key, value]) => labels[key] !== value)
      .map(([key, value]) => {
        const [field, why] = [`spec.template.metadata.labels[${key}]`, `must be '${value}'`];
        return key in labels
          ? invalidValue(field, quoteLabels(labels), why)
          : requiredValue(field, why);
      }),
    ...errorIf(
      selector && isReadable(selector) && !matchesLabelSelector(selector, own),
      invalidValue('spec.selector', quoteSelector(selector), '`selector` not auto-generated'),
    ),
  ];
}

/** The Pods of an indexed Job have its name and their index as their host name. */
function checkHostnames({ metadata, spec }: Job): FieldError[] {
  const { completionMode, completions = 0 } = spec!;
  const last = `${metadata?.name}-${completions - 1}`;
  const why = `will not able to create pod with invalid DNS label: ${last}`;
  return errorIf(
    completionMode === 'Indexed' && completions > 0 && dnsLabel(last).length > 0,
    invalidValue('metadata.name', metadata?.name, why),
  );
}

const fixed = [
  ...(['selector', 'template', 'completionMode', 'podFailurePolicy'] as const),
  ...(['backoffLimitPerIndex', 'managedBy', 'successPolicy'] as const),
];

function checkUpdate(spec: JobSpec, { spec: old, status }: Job): FieldError[] {
  if (!old) return [];
  const isWaiting = old.suspend && !status?.startTime;
  const compared = (each: JobSpec) =>
    isWaiting ? { ...each, template: dropPlacement(each.template) } : each;
  return [
    ...(spec.completions === old.completions ? [] : checkNewCompletions(spec)),
    ...fixed
      .filter((name) => !deepEqual(compared(spec)[name], compared(old)[name]))
      .map((name) => invalidValue(`spec.${name}`, spec[name] ?? null, immutableFieldMessage)),
  ];
}

/** An indexed Job can grow and shrink if all its Pods run at once. */
function checkNewCompletions({ completionMode, completions, parallelism }: JobSpec): FieldError[] {
  const refuse = (why: string) => invalidValue('spec.completions', completions ?? null, why);
  if (completionMode !== 'Indexed') return [refuse(immutableFieldMessage)];
  return errorIf(
    completions !== undefined && completions !== parallelism,
    refuse('can only be modified in tandem with spec.parallelism'),
  );
}

/** A template without what says where its Pods run. That can change until a suspended Job starts. */
function dropPlacement({ metadata, spec }: PodTemplateSpec): object {
  const placement = { nodeSelector: null, tolerations: null, schedulingGates: null };
  return {
    metadata: { ...metadata, labels: null, annotations: null },
    spec: { ...spec, ...placement, affinity: { ...spec?.affinity, nodeAffinity: null } },
  };
}
