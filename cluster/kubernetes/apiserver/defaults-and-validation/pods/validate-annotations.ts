// Annotations that mean something to a Pod. Upstream: kubernetes pkg/apis/core/validation/validation.go,
// ValidatePodSpecificAnnotations and ValidatePodSpecificAnnotationUpdates.
import type {
  AppArmorProfile,
  Container,
  FieldError,
  PodSpec,
  PodTemplateSpec,
  StringMap,
} from 'course/kit';
import { validateLocalDescendingPath } from '#small-cluster';
import { forbiddenIf, invalidIf, largestInt32 } from './rules.ts';

/** With the name of a container behind it, this was once the way to choose its profile. */
export const appArmorKey = 'container.apparmor.security.beta.kubernetes.io/';

/** The same for seccomp, for a Pod and for a container. */
export const seccompKeys = {
  pod: 'seccomp.security.alpha.kubernetes.io/pod',
  container: 'container.seccomp.security.alpha.kubernetes.io/',
} as const;

const mirrorKey = 'kubernetes.io/config.mirror';
const costKey = 'controller.kubernetes.io/pod-deletion-cost';

/** The profile that the value of an annotation means. */
export function readAppArmor(value = ''): AppArmorProfile | undefined {
  const [, localhostProfile] = /^localhost\/(.*)$/.exec(value) ?? [];
  if (localhostProfile !== undefined) return { type: 'Localhost', localhostProfile };
  if (value === 'runtime/default') return { type: 'RuntimeDefault' };
  return value === 'unconfined' ? { type: 'Unconfined' } : undefined;
}

/** All containers of the spec at `field`, each with its own place. */
export function placeContainers(
  field: string,
  spec: PodSpec,
): [at: string, container: Container][] {
  return (['initContainers', 'containers', 'ephemeralContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i): [string, Container] => [
      `${field}.${list}[${i}]`,
      container,
    ]),
  );
}

/** What is wrong with the annotations at `field` of a Pod or a template. */
export function checkPodAnnotations(
  field: string,
  { metadata, spec = { containers: [] } }: PodTemplateSpec,
): FieldError[] {
  return Object.entries(metadata?.annotations ?? {}).flatMap(([key, value]) => {
    const at = `${field}[${key}]`;
    if (key === mirrorKey)
      return invalidIf(
        !spec.nodeName,
        at,
        value,
        'must set spec.nodeName if mirror pod annotation is set',
      );
    if (key === costKey) return invalidIf(!isInt32(value), at, value, 'must be a 32bit integer');
    if (key === seccompKeys.pod || key.startsWith(seccompKeys.container))
      return checkSeccomp(`${field}.${key}`, value);
    return key.startsWith(appArmorKey)
      ? checkAppArmor(at, key.slice(appArmorKey.length), value, spec)
      : [];
  });
}

function isInt32(text: string): boolean {
  return /^(0|-\d+|[1-9]\d*)$/.test(text) && +text <= largestInt32 && +text >= -largestInt32 - 1;
}

function checkSeccomp(field: string, value: string): FieldError[] {
  if (value.startsWith('localhost/'))
    return validateLocalDescendingPath(field, value.slice('localhost/'.length));
  const isKnown = ['runtime/default', 'docker/default', 'unconfined'].includes(value);
  return invalidIf(!isKnown, field, value, 'must be a valid seccomp profile');
}

function checkAppArmor(field: string, name: string, value: string, spec: PodSpec): FieldError[] {
  const isThere = placeContainers('', spec).some(([, container]) => container.name === name);
  return [
    ...invalidIf(!isThere, field, name, 'container not found'),
    ...invalidIf(
      value && !readAppArmor(value),
      field,
      value,
      `invalid AppArmor profile name: ${JSON.stringify(value)}`,
    ),
  ];
}

/** A container whose profile stands in an annotation and in a field has the same in both. */
export function checkSameAppArmor(
  field: string,
  { metadata, spec = { containers: [] } }: PodTemplateSpec,
): FieldError[] {
  return placeContainers(field, spec).flatMap(([at, { name, securityContext }]) => {
    const noted = metadata?.annotations?.[appArmorKey + name];
    const profile = securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile;
    if (noted === undefined || !profile) return [];
    const { type, localhostProfile } = readAppArmor(noted) ?? {};
    const place = `${at}.securityContext.appArmorProfile`;
    const same = 'in annotation and field must match';
    if (type !== profile.type) return forbiddenIf(true, `${place}.type`, `apparmor type ${same}`);
    return forbiddenIf(
      localhostProfile !== profile.localhostProfile,
      `${place}.localhostProfile`,
      `apparmor profile ${same}`,
    );
  });
}

/** Some annotations of a Pod stay as they were when it was made. */
export function checkAnnotationUpdate(now: StringMap = {}, old: StringMap = {}): FieldError[] {
  return Object.keys({ ...old, ...now }).flatMap((key) => {
    const what =
      key === mirrorKey
        ? 'mirror pod annotation'
        : key.startsWith(appArmorKey) && 'AppArmor annotations';
    const change = key in old ? 'remove or update' : 'add';
    return forbiddenIf(
      what && now[key] !== old[key],
      `metadata.annotations[${key}]`,
      `may not ${change} ${what}`,
    );
  });
}
