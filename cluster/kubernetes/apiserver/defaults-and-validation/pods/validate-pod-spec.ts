import type {
  Container,
  ContainerPort,
  FieldError,
  PodReadinessGate,
  PodSchedulingGate,
  PodSpec,
} from 'course/kit';
import { validateLabels } from '../fields/metadata.ts';
import { dnsLabel, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import {
  between,
  choice,
  each,
  fields,
  givenText,
  invalidIf,
  largestInt32,
  repeatedIf,
  required,
  text,
} from './rules.ts';
import { checkAffinity, checkSpread } from './validate-affinity.ts';
import { checkContainers } from './validate-container.ts';
import { checkHostAliases, checkResolver } from './validate-dns.ts';
import { checkSystem } from './validate-os.ts';
import { checkResources } from './validate-resources.ts';
import { checkPodSecurity } from './validate-security.ts';
import { checkTolerations } from './validate-tolerations.ts';
import { validateVolumes } from './validate-volumes.ts';

const samePorts = each(
  fields<Container>({
    ports: each(
      fields<ContainerPort>({
        hostPort: (field, port, { containerPort }) =>
          invalidIf(
            port && port !== containerPort,
            field,
            port,
            'must match `containerPort` when `hostNetwork` is true',
          ),
      }),
    ),
  }),
);

const settings = fields<PodSpec>({
  containers: (field, containers, { hostNetwork }) =>
    hostNetwork ? samePorts(field, containers) : [],
  restartPolicy: choice('Always', 'OnFailure', 'Never'),
  dnsPolicy: choice('ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'),
  nodeSelector: validateLabels,
  securityContext: (field, _, spec) => checkPodSecurity(field, spec),
  affinity: checkAffinity,
  dnsConfig: checkResolver,
  readinessGates: each(fields<PodReadinessGate>({ conditionType: givenText(qualifiedName) })),
  schedulingGates: each<PodSchedulingGate>((field, { name }, before) => [
    ...givenText(qualifiedName)(field, name),
    ...repeatedIf(
      before.some((other) => other.name === name),
      field,
      name ?? '',
    ),
  ]),
  topologySpreadConstraints: checkSpread,
  serviceAccountName: text(dnsSubdomain),
  nodeName: text(dnsSubdomain),
  activeDeadlineSeconds: between(1, largestInt32),
  hostname: text(dnsLabel),
  subdomain: text(dnsLabel),
  tolerations: checkTolerations,
  hostAliases: checkHostAliases,
  priorityClassName: text(dnsSubdomain),
  runtimeClassName: text(dnsSubdomain),
  preemptionPolicy: (field, policy) =>
    policy === undefined
      ? []
      : required<string>(choice('PreemptLowerPriority', 'Never'))(field, policy),
  overhead: (field, limits = {}) => checkResources(field, { limits }),
});

/**
 * What is wrong with what a Pod shall be, in a Pod or in a template. `moreVolumes`: others will be there that the spec does not
 * name, as in a StatefulSet. Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodSpec.
 */
export function checkPodSpec(
  field: string,
  spec: PodSpec,
  { moreVolumes = false } = {},
): FieldError[] {
  const { errors, validVolumes } = validateVolumes(`${field}.volumes`, spec.volumes);
  return [
    ...errors,
    ...checkContainers(field, spec, moreVolumes ? undefined : validVolumes),
    ...settings(field, spec),
    ...checkSystem(field, spec),
  ];
}
