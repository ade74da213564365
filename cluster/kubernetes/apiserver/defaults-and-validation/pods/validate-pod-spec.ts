import type { Container, FieldError, PodSpec } from 'course/kit';
import { checkChoice, checkText, invalidValue, repeatedValue, requiredValue } from '#apimachinery';
import { checkLabels } from '../fields/metadata.ts';
import { dnsLabel, dnsSubdomain } from '../fields/text-formats.ts';
import { type ContainerList, checkCare, checkContainer } from './validate-container.ts';
import { checkSysctls } from './validate-sysctls.ts';
import { checkTolerations } from './validate-tolerations.ts';
import { checkVolumes } from './validate-volumes.ts';

const dnsPolicies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const longestDeadline = 2 ** 31 - 1;

/**
 * What is wrong with what a Pod shall be, in a Pod or in a template. `moreVolumes`: others will be there that the spec does not
 * name, as in a StatefulSet. Settled by kubernetes pkg/apis/core/validation/validation.go, ValidatePodSpec.
 */
export function checkPodSpec(
  field: string,
  spec: PodSpec,
  { moreVolumes = false } = {},
): FieldError[] {
  const { containers = [], initContainers = [], activeDeadlineSeconds: deadline } = spec;
  const volumes = moreVolumes ? undefined : new Set((spec.volumes ?? []).map(({ name }) => name));
  const names = containers.map(({ name }) => name);
  const check = (list: ContainerList, each: readonly Container[], before: readonly string[]) =>
    checkContainers(`${field}.${list}`, list, each, before, volumes);
  return [
    ...checkVolumes(`${field}.volumes`, spec.volumes),
    ...(containers.length > 0 ? [] : [requiredValue(`${field}.containers`)]),
    ...check('containers', containers, []),
    ...check('initContainers', initContainers, names),
    ...checkChoice(`${field}.restartPolicy`, spec.restartPolicy, ['Always', 'OnFailure', 'Never']),
    ...checkChoice(`${field}.dnsPolicy`, spec.dnsPolicy, dnsPolicies),
    ...checkLabels(`${field}.nodeSelector`, spec.nodeSelector),
    ...checkNames(field, spec),
    ...(deadline !== undefined && (deadline < 1 || deadline > longestDeadline)
      ? [
          invalidValue(
            `${field}.activeDeadlineSeconds`,
            deadline,
            `must be between 1 and ${longestDeadline}, inclusive`,
          ),
        ]
      : []),
    ...checkTolerations(`${field}.tolerations`, spec.tolerations),
    ...checkSysctls(`${field}.securityContext.sysctls`, spec.securityContext?.sysctls),
  ];
}

function checkContainers(
  field: string,
  list: ContainerList,
  containers: readonly Container[],
  before: readonly string[],
  volumes: ReadonlySet<string> | undefined,
): FieldError[] {
  const names = [...before, ...containers.map(({ name }) => name)];
  return containers.flatMap((container, i) => {
    const at = `${field}[${i}]`;
    const isRepeated = container.name && names.indexOf(container.name) < before.length + i;
    return [
      ...checkContainer(at, container, volumes),
      ...(isRepeated ? [repeatedValue(`${at}.name`, container.name)] : []),
      ...checkCare(at, container, list),
    ];
  });
}

function checkNames(field: string, spec: PodSpec): FieldError[] {
  const formats = {
    serviceAccountName: dnsSubdomain,
    nodeName: dnsSubdomain,
    hostname: dnsLabel,
    subdomain: dnsLabel,
    priorityClassName: dnsSubdomain,
  };
  return (Object.keys(formats) as (keyof typeof formats)[]).flatMap((name) => {
    const text = spec[name];
    return text ? checkText(`${field}.${name}`, text, formats[name]) : [];
  });
}
