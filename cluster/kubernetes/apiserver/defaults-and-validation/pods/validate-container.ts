import type { Container, FieldError } from 'course/kit';
import {
  checkChoice,
  checkText,
  forbiddenValue,
  invalidValue,
  missingReference,
  repeatedValue,
  requiredValue,
} from '#apimachinery';
import { checkInnerPath } from '#small-cluster';
import { checkPortNumber, protocols } from '../fields/ports.ts';
import { checkResources } from '../fields/quantities.ts';
import { dnsLabel, portName } from '../fields/text-formats.ts';
import { checkEnvironment } from './validate-environment.ts';
import { checkHandler, checkProbe } from './validate-probe.ts';

/** The lists of containers that a Pod has. */
export type ContainerList = 'containers' | 'initContainers';

/**
 * What is wrong with a container. `volumes` are the names of those that can be mounted; undefined when others come later.
 * Settled by kubernetes pkg/apis/core/validation/validation.go, validateContainerCommon.
 */
export function checkContainer(
  field: string,
  container: Container,
  volumes: ReadonlySet<string> | undefined,
): FieldError[] {
  const { name, image, imagePullPolicy, terminationMessagePolicy, resources } = container;
  const readPolicies = ['File', 'FallbackToLogsOnError'];
  return [
    ...(name ? checkText(`${field}.name`, name, dnsLabel) : [requiredValue(`${field}.name`)]),
    ...(image ? [] : [requiredValue(`${field}.image`)]),
    ...checkChoice(`${field}.terminationMessagePolicy`, terminationMessagePolicy, readPolicies),
    ...checkPorts(`${field}.ports`, container.ports),
    ...checkEnvironment(field, container),
    ...checkMounts(`${field}.volumeMounts`, container.volumeMounts, volumes),
    ...checkChoice(`${field}.imagePullPolicy`, imagePullPolicy, [
      'Always',
      'IfNotPresent',
      'Never',
    ]),
    ...checkResources(`${field}.resources`, resources),
  ];
}

/** Probes and hooks: a container that prepares a Pod has none, for it ends. */
export function checkCare(field: string, container: Container, list: ContainerList): FieldError[] {
  const { lifecycle = {} } = container;
  const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'] as const;
  if (list === 'initContainers' && container.restartPolicy !== 'Always')
    return (['lifecycle', ...probes] as const)
      .filter((name) => container[name])
      .map((name) =>
        forbiddenValue(
          `${field}.${name}`,
          'may not be set for init containers without restartPolicy=Always',
        ),
      );
  return [
    ...(['postStart', 'preStop'] as const).flatMap((name) => {
      const handler = lifecycle[name];
      return handler ? checkHandler(`${field}.lifecycle.${name}`, handler) : [];
    }),
    ...probes.flatMap((name) => checkProbe(`${field}.${name}`, container[name], name)),
  ];
}

function checkPorts(field: string, ports: Container['ports'] = []): FieldError[] {
  const names = ports.map(({ name }) => name);
  return ports.flatMap(({ name, containerPort, hostPort, protocol }, i) => {
    const at = `${field}[${i}]`;
    const wrong = name ? checkText(`${at}.name`, name, portName) : [];
    const isRepeated = name && wrong.length === 0 && names.indexOf(name) < i;
    return [
      ...(isRepeated ? [repeatedValue(`${at}.name`, name)] : wrong),
      ...(containerPort
        ? checkPortNumber(`${at}.containerPort`, containerPort)
        : [requiredValue(`${at}.containerPort`)]),
      ...(hostPort ? checkPortNumber(`${at}.hostPort`, hostPort) : []),
      ...checkChoice(`${at}.protocol`, protocol, protocols),
    ];
  });
}

function checkMounts(
  field: string,
  mounts: Container['volumeMounts'] = [],
  volumes: ReadonlySet<string> | undefined,
): FieldError[] {
  const paths = mounts.map(({ mountPath }) => mountPath);
  return mounts.flatMap(({ name, mountPath, subPath = '', subPathExpr = '' }, i) => {
    const at = `${field}[${i}]`;
    const isRepeated = mountPath && paths.indexOf(mountPath) < i;
    return [
      ...(name ? [] : [requiredValue(`${at}.name`)]),
      ...(volumes && !volumes.has(name) ? [missingReference(`${at}.name`, name ?? '')] : []),
      ...(mountPath ? [] : [requiredValue(`${at}.mountPath`)]),
      ...(isRepeated ? [invalidValue(`${at}.mountPath`, mountPath, 'must be unique')] : []),
      // Upstream names no place in the list here.
      ...checkInnerPath(`${field}.subPath`, subPath),
      ...(subPath && subPathExpr ? [invalidValue(`${at}.subPathExpr`, subPathExpr, onlyOne)] : []),
      ...checkInnerPath(`${field}.subPathExpr`, subPathExpr),
    ];
  });
}

const onlyOne = 'subPathExpr and subPath are mutually exclusive';
