// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateOS, validateLinux and validateWindows.
import type { Container, FieldError, PodSpec } from 'course/kit';
import { choice, each, fields, type Rule, required, without } from './rules.ts';

interface System {
  /** What a Pod of this system does not have: in its `securityContext`, in its spec, and in that of a container. */
  readonly lacks: readonly [
    pod: readonly string[],
    spec: readonly string[],
    container: readonly string[],
  ];
  readonly why: string;
}

const profiles = ['appArmorProfile', 'seLinuxOptions', 'seccompProfile'];
const users = ['runAsUser', 'runAsGroup'];

const systems: Readonly<Record<string, System>> = {
  linux: {
    lacks: [['windowsOptions'], [], ['windowsOptions']],
    why: 'windows options cannot be set for a linux pod',
  },
  windows: {
    lacks: [
      [...profiles, 'fsGroup', 'fsGroupChangePolicy', 'sysctls', ...users, 'supplementalGroups'],
      ['hostPID', 'hostIPC', 'shareProcessNamespace'],
      [
        ...profiles,
        'capabilities',
        'readOnlyRootFilesystem',
        'privileged',
        'allowPrivilegeEscalation',
        'procMount',
        ...users,
      ],
    ],
    why: 'cannot be set for a windows pod',
  },
};

/** What is wrong with the operating system that the spec at `field` names, and what that system cannot do. */
export function checkSystem(field: string, spec: PodSpec): FieldError[] {
  if (!spec.os) return [];
  const { name } = spec.os;
  if (!name) return required()(`${field}.os.name`, name);
  if (!Object.hasOwn(systems, name)) return choice(...Object.keys(systems))(`${field}.os`, name);
  const {
    lacks: [ofPod, ofSpec, ofContainer],
    why,
  } = systems[name]!;
  const containers: Rule<readonly Container[] | undefined> = each(
    fields<Container>({ securityContext: without(ofContainer, why) }),
  );
  return [
    ...without(ofPod, why)(`${field}.securityContext`, spec.securityContext),
    ...without(ofSpec, why)(field, spec),
    ...fields<PodSpec>({ initContainers: containers, containers, ephemeralContainers: containers })(
      field,
      spec,
    ),
  ];
}
