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
  warnOfIngress,
  warnOfPolicy,
  warnOfService,
  warnOfSlice,
} from './network/network-warnings.ts';
import { getClaimWarnings, getPersistentVolumeWarnings } from './storage/storage-warnings.ts';

type Warning = (object: Pick<Unstructured, 'metadata'>, old: Unstructured | undefined) => string[];

/** What is valid and most likely not meant. Upstream: WarningsOnCreate and WarningsOnUpdate in kubernetes pkg/registry. */
const warnings = new Map<string, Warning>([
  ['cronjobs.batch', warnOfName],
  ['deployments.apps', warnOfName],
  ['endpointslices.discovery.k8s.io', warnOfSlice],
  ['ingresses.networking.k8s.io', warnOfIngress],
  ['jobs.batch', warnOfName],
  ['networkpolicies.networking.k8s.io', warnOfPolicy],
  ['persistentvolumeclaims.', getClaimWarnings],
  ['persistentvolumes.', getPersistentVolumeWarnings],
  ['replicasets.apps', warnOfName],
  ['replicationcontrollers.', warnOfName],
  ['secrets.', warnOfKeyPair],
  ['serviceaccounts.', warnOfMountableSecrets],
  ['services.', warnOfService],
  ['statefulsets.apps', warnOfHistory],
]);

/** Warns whoever writes such an object. Plugins are asked only about valid ones. */
export function objectWarnings(warn: (text: string) => void): AdmissionPlugin {
  return {
    name: 'ObjectWarnings',
    handles: ({ object, subresource }) => object !== undefined && !subresource,
    check({ resource: { resource, group }, object = {}, oldObject }) {
      for (const text of warnings.get(`${resource}.${group}`)?.(object, oldObject) ?? [])
        warn(text);
    },
  };
}

function warnOfName({ metadata }: Unstructured, old: unknown): string[] {
  const problems = old || !metadata?.name ? '' : dnsLabel(metadata.name).join(' ');
  const why =
    'this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended';
  return problems ? [`metadata.name: ${why}: [${problems}]`] : [];
}

function warnOfHistory(object: Unstructured): string[] {
  const { spec } = object as StatefulSet;
  const why = 'a negative value retains all historical revisions; a value >= 0 is recommended';
  return (spec?.revisionHistoryLimit ?? 0) < 0 ? [`spec.revisionHistoryLimit: ${why}`] : [];
}

function warnOfKeyPair(object: Unstructured): string[] {
  const { type, data = {} } = object as Secret;
  if (type !== 'kubernetes.io/tls') return [];
  const hasPem = (key: string) => utf8(fromBase64(data[key] ?? '')).includes('-----BEGIN ');
  const wrong = hasPem('tls.crt') ? !hasPem('tls.key') && 'key' : 'certificate';
  return wrong ? [`tls: failed to find any PEM data in ${wrong} input`] : [];
}

function warnOfMountableSecrets(account: Unstructured, old: Unstructured | undefined): string[] {
  const key = 'kubernetes.io/enforce-mountable-secrets';
  const has = (each?: Unstructured) => each?.metadata?.annotations?.[key] !== undefined;
  const why =
    'deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets';
  return has(account) && !has(old) ? [`metadata.annotations[${key}]: ${why}`] : [];
}
