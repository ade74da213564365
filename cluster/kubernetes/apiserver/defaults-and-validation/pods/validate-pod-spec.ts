import type {
  Container,
  ContainerPort,
  FieldError,
  PodReadinessGate,
  PodSchedulingGate,
  PodSpec,
} from 'course/kit';
import { validateLabels } from '../fields/metadata.ts';
import {
  between,
  each,
  enumOf,
  fields,
  maxInt32,
  optionalString,
  required,
  validString,
} from '../fields/rules.ts';
import { dnsLabel, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import { duplicateIf, invalidIf } from '../fields/validators.ts';
import { validatePodLevelResources } from './pod-level-resources.ts';
import { validateAffinity, validateTopologySpreadConstraints } from './validate-affinity.ts';
import { validateContainers } from './validate-container.ts';
import { validateHostAliases, validatePodDnsConfig } from './validate-dns.ts';
import { validateOs } from './validate-os.ts';
import { validatePodResourceClaims } from './validate-resource-claims.ts';
import { validateResourceRequirements } from './validate-resources.ts';
import { validateHostUsers, validatePodSecurityContext } from './validate-security.ts';
import { validateTolerations } from './validate-tolerations.ts';
import { validateVolumes } from './validate-volumes.ts';

const validateHostNetworkPorts = each(
  fields<Container>({
    ports: each(
      fields<ContainerPort>({
        hostPort: (path, port, { containerPort }) =>
          invalidIf(
            port && port !== containerPort,
            path,
            port,
            'must match `containerPort` when `hostNetwork` is true',
          ),
      }),
    ),
  }),
);

const validateSpecFields = fields<PodSpec>({
  containers: (path, containers, { hostNetwork }) =>
    hostNetwork ? validateHostNetworkPorts(path, containers) : [],
  restartPolicy: enumOf('Always', 'OnFailure', 'Never'),
  dnsPolicy: enumOf('ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'),
  nodeSelector: validateLabels,
  securityContext: (path, _, spec) => validatePodSecurityContext(path, spec),
  affinity: validateAffinity,
  dnsConfig: validatePodDnsConfig,
  readinessGates: each(fields<PodReadinessGate>({ conditionType: validString(qualifiedName) })),
  schedulingGates: each<PodSchedulingGate>((path, { name }, earlier) => [
    ...validString(qualifiedName)(path, name),
    ...duplicateIf(
      earlier.some((other) => other.name === name),
      path,
      name ?? '',
    ),
  ]),
  topologySpreadConstraints: validateTopologySpreadConstraints,
  serviceAccountName: optionalString(dnsSubdomain),
  nodeName: optionalString(dnsSubdomain),
  activeDeadlineSeconds: between(1, maxInt32),
  hostname: optionalString(dnsLabel),
  subdomain: optionalString(dnsLabel),
  tolerations: validateTolerations,
  hostAliases: validateHostAliases,
  priorityClassName: optionalString(dnsSubdomain),
  runtimeClassName: optionalString(dnsSubdomain),
  preemptionPolicy: (path, policy) =>
    policy === undefined
      ? []
      : required<string>(enumOf('PreemptLowerPriority', 'Never'))(path, policy),
  overhead: (path, limits = {}) => validateResourceRequirements(path, { limits }),
});

/**
 * Validates the spec of a Pod or template. Set `moreVolumes` if volumes will be added that the spec
 * doesn't list, as in a StatefulSet.
 * Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodSpec.
 */
export function validatePodSpec(
  path: string,
  spec: PodSpec,
  { moreVolumes = false } = {},
): FieldError[] {
  const { errors, validVolumes } = validateVolumes(`${path}.volumes`, spec.volumes);
  return [
    ...errors,
    ...validatePodResourceClaims(`${path}.resourceClaims`, spec.resourceClaims),
    ...validateContainers(path, spec, moreVolumes ? undefined : validVolumes),
    ...validatePodLevelResources(`${path}.resources`, spec),
    ...validateSpecFields(path, spec),
    ...validateHostUsers(path, spec),
    ...validateOs(path, spec),
  ];
}
