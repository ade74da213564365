// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateContainers and its like for the two other lists.
import type {
  Container,
  ContainerPort,
  EphemeralContainer,
  FieldError,
  PodSpec,
  VolumeMount,
} from 'course/kit';
import { missingReference } from '#apimachinery';
import { protocols, validatePortNumber } from '../fields/ports.ts';
import { dnsLabel, portName } from '../fields/text-formats.ts';
import {
  between,
  choice,
  each,
  fields,
  forbiddenIf,
  invalidIf,
  repeatedIf,
  required,
  text,
  without,
} from './rules.ts';
import { checkVariableSources, checkVariables } from './validate-environment.ts';
import { checkDevices, checkMounts, type KnownVolumes } from './validate-mounts.ts';
import { checkCare } from './validate-probe.ts';
import { checkResources } from './validate-resources.ts';
import { checkContainerSecurity } from './validate-security.ts';

const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'];

/** What is wrong with the three lists of containers in the spec at `field`. */
export function checkContainers(field: string, spec: PodSpec, volumes: KnownVolumes): FieldError[] {
  const { containers = [], initContainers = [], terminationGracePeriodSeconds: grace = 30 } = spec;
  const check = (at: string, container: Container) => checkContainer(at, container, volumes);
  const main = each<Container>((at, container, before) => [
    ...check(at, container),
    ...checkUnique(at, container, before),
    ...checkCare(at, container, grace),
  ]);
  const init = each<Container>((at, container, before) => [
    ...check(at, container),
    ...checkUnique(at, container, container.name ? [...containers, ...before] : []),
    // They run one after the other, so each has the node's ports for itself.
    ...checkHostPorts(`${field}.initContainers`, [container]),
    ...(container.restartPolicy === 'Always'
      ? checkCare(at, container, grace)
      : checkEnding(at, container)),
  ]);
  const ephemeral = each<EphemeralContainer>((at, container, before) => [
    ...check(at, container),
    ...checkImageEnds(at, container),
    ...checkUnique(at, container, [...containers, ...initContainers, ...before]),
    ...checkGuest(at, container, [...containers, ...initContainers]),
  ]);
  return [
    ...required(main)(`${field}.containers`, containers),
    ...checkHostPorts(`${field}.containers`, containers),
    ...init(`${field}.initContainers`, initContainers),
    ...ephemeral(`${field}.ephemeralContainers`, spec.ephemeralContainers),
  ];
}

/** A rule for Pods that templates are spared. */
export const checkImageEnds = fields<Container>({
  image: (field, image) =>
    invalidIf(
      image !== image?.trim(),
      field,
      image,
      'must not have leading or trailing whitespace',
    ),
});

function checkContainer(field: string, container: Container, volumes: KnownVolumes): FieldError[] {
  return fields<Container>({
    name: required(text(dnsLabel)),
    image: required(),
    terminationMessagePolicy: choice('File', 'FallbackToLogsOnError'),
    ports: each(checkPort),
    env: checkVariables,
    envFrom: checkVariableSources,
    volumeMounts: (at) => checkMounts(at, container, volumes),
    volumeDevices: (at) => checkDevices(at, container, volumes),
    imagePullPolicy: choice('Always', 'IfNotPresent', 'Never'),
    resources: checkResources,
    securityContext: checkContainerSecurity,
  })(field, container);
}

function checkUnique(
  field: string,
  { name }: Container,
  others: readonly Container[],
): FieldError[] {
  return repeatedIf(
    others.some((other) => other.name === name),
    `${field}.name`,
    name ?? '',
  );
}

const checkEnding = without(
  ['lifecycle', ...probes],
  'may not be set for init containers without restartPolicy=Always',
);

function checkGuest(
  field: string,
  guest: EphemeralContainer,
  hosts: readonly Container[],
): FieldError[] {
  const { targetContainerName: target, ports = [], resources = {}, volumeMounts } = guest;
  const why = 'cannot be set for an Ephemeral Container';
  const isLost = target && !hosts.some(({ name }) => name === target);
  return [
    ...(isLost ? [missingReference(`${field}.targetContainerName`, target)] : []),
    ...forbiddenIf(ports.length > 0, `${field}.ports`, why),
    ...forbiddenIf(Object.keys(resources).length > 0, `${field}.resources`, why),
    ...without(['restartPolicy', ...probes, 'lifecycle'], why)(field, guest),
    ...each<VolumeMount>(without(['subPath', 'subPathExpr'], why))(
      `${field}.volumeMounts`,
      volumeMounts,
    ),
  ];
}

function checkPort(
  field: string,
  port: ContainerPort,
  before: readonly ContainerPort[],
): FieldError[] {
  return fields<ContainerPort>({
    name(at, name) {
      const wrong = text(portName)(at, name);
      return wrong.length > 0
        ? wrong
        : repeatedIf(name && before.some((other) => other.name === name), at, name);
    },
    containerPort: required(validatePortNumber),
    hostPort: between(1, 65535),
    protocol: choice(...protocols),
  })(field, port);
}

function checkHostPorts(field: string, containers: readonly Container[]): FieldError[] {
  const taken = new Set<string>();
  const ports = each<ContainerPort>((at, { hostPort, hostIP = '', protocol }) => {
    const place = `${protocol}/${hostIP}/${hostPort}`;
    return repeatedIf(hostPort && (taken.has(place) || !taken.add(place)), `${at}.hostPort`, place);
  });
  return each(fields<Container>({ ports }))(field, containers);
}
