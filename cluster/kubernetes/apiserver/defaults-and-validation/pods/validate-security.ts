// Validation of Pod and container security contexts. A rule is a function from a field path and a
// value to errors. `fields` builds one for an object, and `each` for a list.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateSecurityContext and
// validatePodSpecSecurityContext.

import type {
  AppArmorProfile,
  FieldError,
  PodSecurityContext,
  PodSpec,
  SeccompProfile,
  SecurityContext,
  Sysctl,
} from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import { validateLocalDescendingPath } from '#kubernetes-logic';
import { asGoStruct } from '../fields/go-struct.ts';
import {
  between,
  each,
  enumOf,
  fields,
  maxInt32,
  optionalString,
  required,
} from '../fields/rules.ts';
import type { TextFormat } from '../fields/text-formats.ts';
import { duplicateIf, forbiddenIf, invalidIf, requiredIf } from '../fields/validators.ts';
import { listContainersWithPaths } from './validate-annotations.ts';

export const userOrGroupId = between(0, maxInt32);
const profileType = enumOf('Localhost', 'RuntimeDefault', 'Unconfined');

const seccompProfile = fields<SeccompProfile>({
  type: required(profileType, 'type is required when seccompProfile is set'),
  localhostProfile(path, profilePath, { type = '' }) {
    if (type === 'Localhost')
      return profilePath !== undefined
        ? validateLocalDescendingPath(path, profilePath)
        : [requiredValue(path, 'must be set when seccomp type is Localhost')];
    return invalidIf(
      profilePath !== undefined,
      path,
      { Type: type, LocalhostProfile: profilePath },
      'can only be set when seccomp type is Localhost',
    );
  },
});

const appArmorProfile = fields<AppArmorProfile>({
  type: required(profileType, 'type is required when appArmorProfile is set'),
  localhostProfile(path, name, { type }) {
    const when = 'set when AppArmor type is Localhost';
    if (type === 'RuntimeDefault' || type === 'Unconfined')
      return invalidIf(name, path, name, `can only be ${when}`);
    return [
      ...requiredIf(type === 'Localhost' && !name, path, `must be ${when}`),
      ...invalidIf(
        type === 'Localhost' && name !== name?.trim(),
        path,
        name,
        'must not be padded with whitespace',
      ),
    ];
  },
});

/** The fields of the Go struct that the real apiserver prints in errors, in order. */
const contextFields = [
  'capabilities',
  'privileged',
  'seLinuxOptions',
  'windowsOptions',
  'runAsUser',
  'runAsGroup',
  'runAsNonRoot',
  'readOnlyRootFilesystem',
  'allowPrivilegeEscalation',
  'procMount',
  'seccompProfile',
  'appArmorProfile',
];

function toGoSecurityContext(context: SecurityContext): object {
  const { capabilities, seccompProfile, appArmorProfile } = context;
  const profile = ['type', 'localhostProfile'];
  const nested = {
    capabilities: capabilities && asGoStruct(capabilities, ['add', 'drop']),
    seccompProfile: seccompProfile && asGoStruct(seccompProfile, profile),
    appArmorProfile: appArmorProfile && asGoStruct(appArmorProfile, profile),
  };
  return asGoStruct({ ...context, ...nested }, contextFields);
}

/** Validates a container's `securityContext`. */
export function validateSecurityContext(
  path: string,
  context: SecurityContext = {},
  hostUsers = true,
): FieldError[] {
  const { allowPrivilegeEscalation, privileged, capabilities } = context;
  const conflicts = [
    ...(privileged ? ['`privileged` to true'] : []),
    ...(capabilities?.add?.includes('CAP_SYS_ADMIN') ? ['`capabilities.Add` CAP_SYS_ADMIN'] : []),
  ];
  return [
    ...fields<SecurityContext>({
      runAsUser: userOrGroupId,
      runAsGroup: userOrGroupId,
      procMount: (itemPath, type) => [
        ...enumOf('Default', 'Unmasked')(itemPath, type),
        ...invalidIf(
          hostUsers && type === 'Unmasked',
          itemPath,
          type,
          '`hostUsers` must be false to use `Unmasked`',
        ),
      ],
      seccompProfile,
    })(path, context),
    ...(allowPrivilegeEscalation === false ? conflicts : []).map((other) =>
      invalidValue(
        path,
        toGoSecurityContext(context),
        `cannot set \`allowPrivilegeEscalation\` to false and ${other}`,
      ),
    ),
    ...appArmorProfile(`${path}.appArmorProfile`, context.appArmorProfile),
  ];
}

/** Validates a Pod's `securityContext`. */
export function validatePodSecurityContext(path: string, spec: PodSpec): FieldError[] {
  const hostPidMessage = 'ShareProcessNamespace and HostPID cannot both be enabled';
  return [
    ...fields<PodSecurityContext>({
      fsGroup: userOrGroupId,
      runAsUser: userOrGroupId,
      runAsGroup: userOrGroupId,
      supplementalGroups: each(userOrGroupId),
    })(path, spec.securityContext),
    ...invalidIf(
      spec.shareProcessNamespace && spec.hostPID,
      `${path}.shareProcessNamespace`,
      true,
      hostPidMessage,
    ),
    ...fields<PodSecurityContext>({
      sysctls: each((itemPath, sysctl, earlier) =>
        validateSysctl(`${itemPath}.name`, sysctl, earlier, spec),
      ),
      fsGroupChangePolicy: enumOf('Always', 'OnRootMismatch'),
      seccompProfile,
      appArmorProfile,
      supplementalGroupsPolicy: enumOf('Merge', 'Strict'),
      // `MountOption` needs the SELinuxMount feature gate, which is off.
      seLinuxChangePolicy: enumOf('Recursive'),
    })(path, spec.securityContext),
  ];
}

/** Forbids what a Pod can't have in a user namespace. The capitalized field names are upstream's. */
export function validateHostUsers(path: string, spec: PodSpec): FieldError[] {
  if (spec.hostUsers !== false) return [];
  const detail = 'when `hostUsers` is false';
  return [
    ...forbiddenIf(spec.hostNetwork, `${path}.hostNetwork`, detail),
    ...forbiddenIf(spec.hostPID, `${path}.HostPID`, detail),
    ...forbiddenIf(spec.hostIPC, `${path}.HostIPC`, detail),
    ...listContainersWithPaths(path, spec).flatMap(([itemPath, { volumeDevices }]) =>
      forbiddenIf(volumeDevices?.length, `${itemPath}.volumeDevices`, detail),
    ),
  ];
}

const segment = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const sysctlPattern = `^(${segment}[\\./])*${segment}$`;

/** A kernel parameter name, such as `kernel.shm_rmid_forced`. */
const sysctlName: TextFormat = (name) =>
  name.length <= 253 && new RegExp(sysctlPattern).test(name)
    ? []
    : [`must have at most 253 characters and match regex ${sysctlPattern}`];

/** The sysctls that would affect the node if the Pod shares its network or IPC namespace. */
const hostSysctls = {
  hostNetwork: /^net[./]/,
  hostIPC: /^(kernel[./](sem$|shm|msg)|fs[./]mqueue[./])/,
} as const;

function validateSysctl(
  path: string,
  { name }: Sysctl,
  earlier: readonly Sysctl[],
  spec: PodSpec,
): FieldError[] {
  const errors = required(optionalString(sysctlName))(path, name);
  return [
    ...errors,
    ...duplicateIf(errors.length === 0 && earlier.some((other) => other.name === name), path, name),
    ...(['hostNetwork', 'hostIPC'] as const).flatMap((hostNamespace) =>
      invalidIf(
        spec[hostNamespace] && hostSysctls[hostNamespace].test(name),
        path,
        name,
        `may not be specified when '${hostNamespace}' is true`,
      ),
    ),
  ];
}
