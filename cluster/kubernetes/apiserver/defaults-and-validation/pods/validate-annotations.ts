// Validation of the annotations that have a special meaning on Pods.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodSpecificAnnotations and
// ValidatePodSpecificAnnotationUpdates.

import type {
  AppArmorProfile,
  Container,
  FieldError,
  PodSpec,
  PodTemplateSpec,
  StringMap,
} from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import { validateLocalDescendingPath } from '#kubernetes-logic';
import { maxInt32 } from '../fields/rules.ts';
import { forbiddenIf, invalidIf } from '../fields/validators.ts';

/**
 * The prefix of the legacy annotation that sets a container's AppArmor profile. The container name
 * follows it.
 */
export const appArmorKeyPrefix = 'container.apparmor.security.beta.kubernetes.io/';

/** The legacy seccomp annotations: the key for a Pod, and the prefix for a container. */
export const seccompKeys = {
  pod: 'seccomp.security.alpha.kubernetes.io/pod',
  container: 'container.seccomp.security.alpha.kubernetes.io/',
} as const;

const mirrorKey = 'kubernetes.io/config.mirror';
const deletionCostKey = 'controller.kubernetes.io/pod-deletion-cost';

/** Parses the value of an AppArmor annotation. Returns undefined if it's invalid. */
export function parseAppArmorAnnotation(value = ''): AppArmorProfile | undefined {
  const [, localhostProfile] = /^localhost\/(.*)$/.exec(value) ?? [];
  if (localhostProfile !== undefined) return { type: 'Localhost', localhostProfile };
  if (value === 'runtime/default') return { type: 'RuntimeDefault' };
  return value === 'unconfined' ? { type: 'Unconfined' } : undefined;
}

/** Returns all containers of the spec at `path`, each with its own field path. */
export function listContainersWithPaths(
  path: string,
  spec: PodSpec,
): [path: string, container: Container][] {
  return (['initContainers', 'containers', 'ephemeralContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i): [string, Container] => [
      `${path}.${list}[${i}]`,
      container,
    ]),
  );
}

/** Validates the special annotations of a Pod or template. */
export function validatePodSpecificAnnotations(
  path: string,
  { metadata, spec = { containers: [] } }: PodTemplateSpec,
): FieldError[] {
  return Object.entries(metadata?.annotations ?? {}).flatMap(([key, value]) => {
    const itemPath = `${path}[${key}]`;
    if (key === mirrorKey)
      return [
        ...invalidIf(
          !spec.nodeName,
          itemPath,
          value,
          'must set spec.nodeName if mirror pod annotation is set',
        ),
        // Upstream reports this error without a field.
        ...forbiddenIf(
          spec.resourceClaims?.length,
          '[]',
          'static pods do not support resource claims',
        ),
      ];
    if (key === deletionCostKey)
      return invalidIf(!isInt32(value), itemPath, value, 'must be a 32bit integer');
    if (key === seccompKeys.pod || key.startsWith(seccompKeys.container))
      return validateSeccompAnnotation(`${path}.${key}`, value);
    return key.startsWith(appArmorKeyPrefix)
      ? validateAppArmorAnnotation(itemPath, key.slice(appArmorKeyPrefix.length), value, spec)
      : [];
  });
}

function isInt32(text: string): boolean {
  return /^(0|-\d+|[1-9]\d*)$/.test(text) && +text <= maxInt32 && +text >= -maxInt32 - 1;
}

function validateSeccompAnnotation(path: string, value: string): FieldError[] {
  if (value.startsWith('localhost/'))
    return validateLocalDescendingPath(path, value.slice('localhost/'.length));
  const isKnown = ['runtime/default', 'docker/default', 'unconfined'].includes(value);
  return invalidIf(!isKnown, path, value, 'must be a valid seccomp profile');
}

function validateAppArmorAnnotation(
  path: string,
  name: string,
  value: string,
  spec: PodSpec,
): FieldError[] {
  const containerExists = listContainersWithPaths('', spec).some(
    ([, container]) => container.name === name,
  );
  return [
    ...invalidIf(!containerExists, path, name, 'container not found'),
    ...invalidIf(
      value && !parseAppArmorAnnotation(value),
      path,
      value,
      `invalid AppArmor profile name: ${JSON.stringify(value)}`,
    ),
  ];
}

/** Requires a container's AppArmor annotation and field to agree if both are set. */
export function validateAppArmorMatch(
  path: string,
  { metadata, spec = { containers: [] } }: PodTemplateSpec,
): FieldError[] {
  return listContainersWithPaths(path, spec).flatMap(([itemPath, { name, securityContext }]) => {
    const annotation = metadata?.annotations?.[appArmorKeyPrefix + name];
    const profile = securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile;
    if (annotation === undefined || !profile) return [];
    const { type, localhostProfile } = parseAppArmorAnnotation(annotation) ?? {};
    const profilePath = `${itemPath}.securityContext.appArmorProfile`;
    const mustMatch = 'in annotation and field must match';
    if (type !== profile.type)
      return [forbiddenValue(`${profilePath}.type`, `apparmor type ${mustMatch}`)];
    return forbiddenIf(
      localhostProfile !== profile.localhostProfile,
      `${profilePath}.localhostProfile`,
      `apparmor profile ${mustMatch}`,
    );
  });
}

/** Rejects changes to the mirror Pod and AppArmor annotations. */
export function validatePodAnnotationUpdate(
  annotations: StringMap = {},
  old: StringMap = {},
): FieldError[] {
  return Object.keys({ ...old, ...annotations }).flatMap((key) => {
    const label =
      key === mirrorKey
        ? 'mirror pod annotation'
        : key.startsWith(appArmorKeyPrefix) && 'AppArmor annotations';
    const change = key in old ? 'remove or update' : 'add';
    return forbiddenIf(
      label && annotations[key] !== old[key],
      `metadata.annotations[${key}]`,
      `may not ${change} ${label}`,
    );
  });
}
