// Validation of a Pod's `spec.os`.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateOS, validateLinux and
// validateWindows.
import type { Container, FieldError, PodSpec } from 'course/kit';
import { each, enumOf, fields, forbiddenFields, type Rule, required } from '../fields/rules.ts';

interface OsRestrictions {
  /**
   * The fields that this OS forbids in the Pod's `securityContext`, in its spec, and in a
   * container's `securityContext`.
   */
  readonly forbidden: readonly [
    pod: readonly string[],
    spec: readonly string[],
    container: readonly string[],
  ];
  readonly message: string;
}

const profileFields = ['appArmorProfile', 'seLinuxOptions', 'seccompProfile'];
const userFields = ['runAsUser', 'runAsGroup'];

const restrictionsByOs: Readonly<Record<string, OsRestrictions>> = {
  linux: {
    forbidden: [['windowsOptions'], [], ['windowsOptions']],
    message: 'windows options cannot be set for a linux pod',
  },
  windows: {
    forbidden: [
      [
        ...profileFields,
        'fsGroup',
        'fsGroupChangePolicy',
        'sysctls',
        ...userFields,
        'supplementalGroups',
        'supplementalGroupsPolicy',
        'seLinuxChangePolicy',
      ],
      ['hostUsers', 'hostPID', 'hostIPC', 'shareProcessNamespace'],
      [
        ...profileFields,
        'capabilities',
        'readOnlyRootFilesystem',
        'privileged',
        'allowPrivilegeEscalation',
        'procMount',
        ...userFields,
      ],
    ],
    message: 'cannot be set for a windows pod',
  },
};

/** Validates the OS name, and rejects the fields that this OS doesn't support. */
export function validateOs(path: string, spec: PodSpec): FieldError[] {
  if (!spec.os) return [];
  const { name } = spec.os;
  if (!name) return required()(`${path}.os.name`, name);
  if (!Object.hasOwn(restrictionsByOs, name))
    return enumOf(...Object.keys(restrictionsByOs))(`${path}.os`, name);
  const {
    forbidden: [podFields, specFields, containerFields],
    message,
  } = restrictionsByOs[name]!;
  const containers: Rule<readonly Container[] | undefined> = each(
    fields<Container>({ securityContext: forbiddenFields(containerFields, message) }),
  );
  return [
    ...forbiddenFields(podFields, message)(`${path}.securityContext`, spec.securityContext),
    ...forbiddenFields(specFields, message)(path, spec),
    ...fields<PodSpec>({ initContainers: containers, containers, ephemeralContainers: containers })(
      path,
      spec,
    ),
  ];
}
