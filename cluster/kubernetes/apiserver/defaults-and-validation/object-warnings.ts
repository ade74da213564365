import {
  type AdmissionPlugin,
  fromBase64,
  type Secret,
  type StatefulSet,
  type Unstructured,
  utf8,
} from 'course/kit';
import { dnsLabel } from './fields/text-formats.ts';
import {
  getEndpointSliceWarnings,
  getIngressWarnings,
  getNetworkPolicyWarnings,
  getServiceWarnings,
} from './network/network-warnings.ts';
import { getClaimWarnings, getPersistentVolumeWarnings } from './storage/storage-warnings.ts';

type GetWarnings = (
  object: Pick<Unstructured, 'metadata'>,
  old: Unstructured | undefined,
) => string[];

/**
 * Warnings for values that are valid but probably unintended, keyed by `<resource>.<group>`.
 * Upstream: WarningsOnCreate and WarningsOnUpdate in kubernetes pkg/registry.
 */
const warningsByResource = new Map<string, GetWarnings>([
  ['cronjobs.batch', getNameWarnings],
  ['deployments.apps', getNameWarnings],
  ['endpointslices.discovery.k8s.io', getEndpointSliceWarnings],
  ['ingresses.networking.k8s.io', getIngressWarnings],
  ['jobs.batch', getNameWarnings],
  ['networkpolicies.networking.k8s.io', getNetworkPolicyWarnings],
  ['persistentvolumeclaims.', getClaimWarnings],
  ['persistentvolumes.', getPersistentVolumeWarnings],
  ['replicasets.apps', getNameWarnings],
  ['replicationcontrollers.', getNameWarnings],
  ['secrets.', getTlsSecretWarnings],
  ['serviceaccounts.', getMountableSecretsWarnings],
  ['services.', getServiceWarnings],
  ['statefulsets.apps', getRevisionHistoryWarnings],
]);

/**
 * Creates the plugin that sends these warnings to the client. It only sees objects that passed
 * validation.
 */
export function objectWarnings(warn: (text: string) => void): AdmissionPlugin {
  return {
    name: 'ObjectWarnings',
    handles: ({ object, subresource }) => object !== undefined && !subresource,
    check({ resource: { resource, group }, object = {}, oldObject }) {
      for (const text of warningsByResource.get(`${resource}.${group}`)?.(object, oldObject) ?? [])
        warn(text);
    },
  };
}

function getNameWarnings({ metadata }: Unstructured, old: unknown): string[] {
  const problems = old || !metadata?.name ? '' : dnsLabel(metadata.name).join(' ');
  const message =
    'this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended';
  return problems ? [`metadata.name: ${message}: [${problems}]`] : [];
}

function getRevisionHistoryWarnings(object: Unstructured): string[] {
  const { spec } = object as StatefulSet;
  const message = 'a negative value retains all historical revisions; a value >= 0 is recommended';
  return (spec?.revisionHistoryLimit ?? 0) < 0 ? [`spec.revisionHistoryLimit: ${message}`] : [];
}

function getTlsSecretWarnings(object: Unstructured): string[] {
  const { type, data = {} } = object as Secret;
  if (type !== 'kubernetes.io/tls') return [];
  const hasPem = (key: string) => utf8(fromBase64(data[key] ?? '')).includes('-----BEGIN ');
  const invalidPart = hasPem('tls.crt') ? !hasPem('tls.key') && 'key' : 'certificate';
  return invalidPart ? [`tls: failed to find any PEM data in ${invalidPart} input`] : [];
}

function getMountableSecretsWarnings(
  account: Unstructured,
  old: Unstructured | undefined,
): string[] {
  const key = 'kubernetes.io/enforce-mountable-secrets';
  const hasAnnotation = (each?: Unstructured) => each?.metadata?.annotations?.[key] !== undefined;
  const message =
    'deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets';
  return hasAnnotation(account) && !hasAnnotation(old)
    ? [`metadata.annotations[${key}]: ${message}`]
    : [];
}
