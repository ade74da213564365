// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateSecurityContext and validatePodSpecSecurityContext.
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
import { validateLocalDescendingPath } from '#small-cluster';
import { asGoStruct } from '../fields/go-struct.ts';
import type { TextFormat } from '../fields/text-formats.ts';
import {
  between,
  choice,
  each,
  fields,
  invalidIf,
  largestInt32,
  repeatedIf,
  required,
  requiredIf,
  text,
} from './rules.ts';

const id = between(0, largestInt32);
const profileType = choice('Localhost', 'RuntimeDefault', 'Unconfined');

const seccompProfile = fields<SeccompProfile>({
  type: required(profileType, 'type is required when seccompProfile is set'),
  localhostProfile(field, path, { type = '' }) {
    if (type === 'Localhost')
      return path !== undefined
        ? validateLocalDescendingPath(field, path)
        : [requiredValue(field, 'must be set when seccomp type is Localhost')];
    return invalidIf(
      path !== undefined,
      field,
      { Type: type, LocalhostProfile: path },
      'can only be set when seccomp type is Localhost',
    );
  },
});

const appArmorProfile = fields<AppArmorProfile>({
  type: required(profileType, 'type is required when appArmorProfile is set'),
  localhostProfile(field, name, { type }) {
    const when = 'set when AppArmor type is Localhost';
    if (type === 'RuntimeDefault' || type === 'Unconfined')
      return invalidIf(name, field, name, `can only be ${when}`);
    return [
      ...requiredIf(type === 'Localhost' && !name, field, `must be ${when}`),
      ...invalidIf(
        type === 'Localhost' && name !== name?.trim(),
        field,
        name,
        'must not be padded with whitespace',
      ),
    ];
  },
});

const contextFields = [
  'capabilities',
  'privileged',
  'sELinuxOptions',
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

function quoteContext(context: SecurityContext): object {
  const { capabilities, seccompProfile, appArmorProfile } = context;
  const profile = ['type', 'localhostProfile'];
  const inner = {
    capabilities: capabilities && asGoStruct(capabilities, ['add', 'drop']),
    seccompProfile: seccompProfile && asGoStruct(seccompProfile, profile),
    appArmorProfile: appArmorProfile && asGoStruct(appArmorProfile, profile),
  };
  return asGoStruct(
    { ...context, ...inner, sELinuxOptions: context.seLinuxOptions },
    contextFields,
  );
}

/** What is wrong with a container's `securityContext`. */
export function checkContainerSecurity(field: string, context: SecurityContext = {}): FieldError[] {
  const { allowPrivilegeEscalation, privileged, capabilities } = context;
  const conflicts = [
    ...(privileged ? ['`privileged` to true'] : []),
    ...(capabilities?.add?.includes('CAP_SYS_ADMIN') ? ['`capabilities.Add` CAP_SYS_ADMIN'] : []),
  ];
  return [
    ...fields<SecurityContext>({ runAsUser: id, runAsGroup: id, seccompProfile })(field, context),
    ...(allowPrivilegeEscalation === false ? conflicts : []).map((other) =>
      invalidValue(
        field,
        quoteContext(context),
        `cannot set \`allowPrivilegeEscalation\` to false and ${other}`,
      ),
    ),
    ...appArmorProfile(`${field}.appArmorProfile`, context.appArmorProfile),
  ];
}

/** What is wrong with a Pod's `securityContext`. */
export function checkPodSecurity(field: string, spec: PodSpec): FieldError[] {
  const shares = 'ShareProcessNamespace and HostPID cannot both be enabled';
  return [
    ...fields<PodSecurityContext>({
      fsGroup: id,
      runAsUser: id,
      runAsGroup: id,
      supplementalGroups: each(id),
    })(field, spec.securityContext),
    ...invalidIf(
      spec.shareProcessNamespace && spec.hostPID,
      `${field}.shareProcessNamespace`,
      true,
      shares,
    ),
    ...fields<PodSecurityContext>({
      sysctls: each((at, sysctl, before) => checkSysctl(`${at}.name`, sysctl, before, spec)),
      fsGroupChangePolicy: choice('Always', 'OnRootMismatch'),
      seccompProfile,
      appArmorProfile,
    })(field, spec.securityContext),
  ];
}

const segment = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const sysctlPattern = `^(${segment}[\\./])*${segment}$`;

/** `kernel.shm_rmid_forced`: names of parameters of the kernel. */
const sysctlName: TextFormat = (name) =>
  name.length <= 253 && new RegExp(sysctlPattern).test(name)
    ? []
    : [`must have at most 253 characters and match regex ${sysctlPattern}`];

/** The parameters that would change the node, if a Pod shares this with it. */
const nodeParameters = {
  hostNetwork: /^net[./]/,
  hostIPC: /^(kernel[./](sem$|shm|msg)|fs[./]mqueue[./])/,
} as const;

function checkSysctl(
  field: string,
  { name }: Sysctl,
  before: readonly Sysctl[],
  spec: PodSpec,
): FieldError[] {
  const wrong = required(text(sysctlName))(field, name);
  return [
    ...wrong,
    ...repeatedIf(wrong.length === 0 && before.some((other) => other.name === name), field, name),
    ...(['hostNetwork', 'hostIPC'] as const).flatMap((shared) =>
      invalidIf(
        spec[shared] && nodeParameters[shared].test(name),
        field,
        name,
        `may not be specified when '${shared}' is true`,
      ),
    ),
  ];
}
