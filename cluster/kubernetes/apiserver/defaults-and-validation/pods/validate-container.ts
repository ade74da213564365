// Validation of a Pod's containers. A rule is a function from a field path and a value to errors.
// `fields` builds one for an object, and `each` for a list, passing each entry along with the
// `earlier` ones.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateContainers and its
// counterparts for init and ephemeral containers.

import type { Container, ContainerPort, EphemeralContainer, FieldError, PodSpec } from 'course/kit';
import { missingReference } from '#apimachinery';
import { protocols, validatePortNumber } from '../fields/ports.ts';
import {
  between,
  each,
  enumOf,
  fields,
  forbiddenFields,
  optionalString,
  required,
} from '../fields/rules.ts';
import { dnsLabel, portName } from '../fields/text-formats.ts';
import { duplicateIf, forbiddenIf, invalidIf, validateEach } from '../fields/validators.ts';
import { validateEnv, validateEnvFrom } from './validate-environment.ts';
import {
  type KnownVolumes,
  validateVolumeDevices,
  validateVolumeMounts,
} from './validate-mounts.ts';
import { validateHooksAndProbes } from './validate-probe.ts';
import { validateContainerClaims } from './validate-resource-claims.ts';
import { validateResizePolicy, validateResourceRequirements } from './validate-resources.ts';
import { validateSecurityContext } from './validate-security.ts';

const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'];

/** Validates the regular, init and ephemeral containers of the spec at `path`. */
export function validateContainers(
  path: string,
  spec: PodSpec,
  volumes: KnownVolumes,
): FieldError[] {
  const {
    containers = [],
    initContainers = [],
    terminationGracePeriodSeconds: graceSeconds = 30,
  } = spec;
  const validateCommon = (itemPath: string, container: Container) =>
    validateContainer(itemPath, container, spec, volumes);
  const regular = each<Container>((itemPath, container, earlier) => [
    ...validateCommon(itemPath, container),
    ...validateUniqueName(itemPath, container, earlier),
    ...validateHooksAndProbes(itemPath, container, graceSeconds),
  ]);
  const init = each<Container>((itemPath, container, earlier) => [
    ...validateCommon(itemPath, container),
    ...validateUniqueName(itemPath, container, container.name ? [...containers, ...earlier] : []),
    // Init containers run one at a time, so their host ports can't conflict with each other.
    ...validateHostPortConflicts(`${path}.initContainers`, [container]),
    ...(container.restartPolicy === 'Always'
      ? validateHooksAndProbes(itemPath, container, graceSeconds)
      : forbidHooksAndProbes(itemPath, container)),
  ]);
  const ephemeral = each<EphemeralContainer>((itemPath, container, earlier) => [
    ...validateCommon(itemPath, container),
    ...validateImageWhitespace(itemPath, container),
    ...validateUniqueName(itemPath, container, [...containers, ...initContainers, ...earlier]),
    ...validateEphemeralContainer(itemPath, container, [...containers, ...initContainers]),
  ]);
  return [
    ...required(regular)(`${path}.containers`, containers),
    ...validateHostPortConflicts(`${path}.containers`, containers),
    ...init(`${path}.initContainers`, initContainers),
    ...ephemeral(`${path}.ephemeralContainers`, spec.ephemeralContainers),
  ];
}

/** Rejects whitespace around an image name. This applies to Pods but not to templates. */
export const validateImageWhitespace = fields<Container>({
  image: (path, image) =>
    invalidIf(image !== image?.trim(), path, image, 'must not have leading or trailing whitespace'),
});

function validateContainer(
  path: string,
  container: Container,
  spec: PodSpec,
  volumes: KnownVolumes,
): FieldError[] {
  return fields<Container>({
    name: required(optionalString(dnsLabel)),
    image: required(),
    terminationMessagePolicy: enumOf('File', 'FallbackToLogsOnError'),
    ports: each(validateContainerPort),
    env: validateEnv,
    envFrom: validateEnvFrom,
    volumeMounts: (itemPath) => validateVolumeMounts(itemPath, container, volumes),
    volumeDevices: (itemPath) => validateVolumeDevices(itemPath, container, volumes),
    imagePullPolicy: enumOf('Always', 'IfNotPresent', 'Never'),
    resources: (itemPath, resources) => [
      ...validateResourceRequirements(itemPath, resources),
      ...validateContainerClaims(`${itemPath}.claims`, resources?.claims, spec),
    ],
    resizePolicy: (itemPath, policies) =>
      validateResizePolicy(itemPath, policies, spec.restartPolicy),
    securityContext: (itemPath, context) =>
      validateSecurityContext(itemPath, context, spec.hostUsers),
  })(path, container);
}

function validateUniqueName(
  path: string,
  { name }: Container,
  others: readonly Container[],
): FieldError[] {
  return duplicateIf(
    others.some((other) => other.name === name),
    `${path}.name`,
    name ?? '',
  );
}

const forbidHooksAndProbes = forbiddenFields(
  ['lifecycle', ...probes],
  'may not be set for init containers without restartPolicy=Always',
);

function validateEphemeralContainer(
  path: string,
  container: EphemeralContainer,
  targets: readonly Container[],
): FieldError[] {
  const { targetContainerName: target, ports = [], resources = {}, volumeMounts } = container;
  const message = 'cannot be set for an Ephemeral Container';
  const isTargetMissing = target && !targets.some(({ name }) => name === target);
  return [
    ...(isTargetMissing ? [missingReference(`${path}.targetContainerName`, target)] : []),
    ...forbiddenIf(ports.length > 0, `${path}.ports`, message),
    ...forbiddenIf(Object.keys(resources).length > 0, `${path}.resources`, message),
    ...forbiddenFields(['resizePolicy', 'restartPolicy', ...probes, 'lifecycle'], message)(
      path,
      container,
    ),
    ...validateEach(
      `${path}.volumeMounts`,
      volumeMounts,
      forbiddenFields(['subPath', 'subPathExpr'], message),
    ),
  ];
}

function validateContainerPort(
  path: string,
  port: ContainerPort,
  earlier: readonly ContainerPort[],
): FieldError[] {
  return fields<ContainerPort>({
    name(itemPath, name) {
      const errors = optionalString(portName)(itemPath, name);
      return errors.length > 0
        ? errors
        : duplicateIf(name && earlier.some((other) => other.name === name), itemPath, name);
    },
    containerPort: required(validatePortNumber),
    hostPort: between(1, 65535),
    protocol: enumOf(...protocols),
  })(path, port);
}

function validateHostPortConflicts(path: string, containers: readonly Container[]): FieldError[] {
  const taken = new Set<string>();
  const ports = each<ContainerPort>((itemPath, { hostPort, hostIP = '', protocol }) => {
    const key = `${protocol}/${hostIP}/${hostPort}`;
    return duplicateIf(
      hostPort && (taken.has(key) || !taken.add(key)),
      `${itemPath}.hostPort`,
      key,
    );
  });
  return validateEach(path, containers, fields<Container>({ ports }));
}
