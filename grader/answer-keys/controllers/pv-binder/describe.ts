import type { LabelSelector, PersistentVolume, PersistentVolumeClaim } from 'course/kit';

/**
 * Describes a volume for a failure message: `volume disk: 5Gi, ReadWriteOnce, class fast, claimRef
 * default/data (uid-data), Available`.
 */
export function describeVolume({ metadata, spec = {}, status }: PersistentVolume): string {
  const { capacity, accessModes = [], storageClassName, volumeMode, claimRef } = spec;
  const uid = claimRef?.uid === undefined ? ' (no uid)' : ` (${claimRef.uid || "uid ''"})`;
  return formatDetails(`volume ${metadata?.name}`, [
    capacity?.storage,
    accessModes.join(' + '),
    volumeMode && `volumeMode ${volumeMode}`,
    storageClassName !== undefined && `class ${storageClassName || "''"}`,
    metadata?.labels && `labels ${formatLabels(metadata.labels)}`,
    spec.persistentVolumeReclaimPolicy && `policy ${spec.persistentVolumeReclaimPolicy}`,
    claimRef && `claimRef ${claimRef.namespace ?? '(no namespace)'}/${claimRef.name}${uid}`,
    status?.phase,
  ]);
}

/**
 * Describes a claim for a failure message: `claim default/data (uid-data): wants 3Gi,
 * ReadWriteOnce, volumeName disk, Pending`.
 */
export function describeClaim({ metadata, spec = {}, status }: PersistentVolumeClaim): string {
  const { resources, accessModes = [], storageClassName, volumeMode, selector, volumeName } = spec;
  return formatDetails(`claim ${metadata?.namespace}/${metadata?.name} (${metadata?.uid})`, [
    `wants ${resources?.requests?.storage}`,
    accessModes.join(' + '),
    volumeMode && `volumeMode ${volumeMode}`,
    storageClassName !== undefined && `class ${storageClassName || "''"}`,
    selector && `selector ${describeSelector(selector)}`,
    volumeName && `volumeName ${volumeName}`,
    status?.phase,
    metadata?.deletionTimestamp && 'being deleted',
  ]);
}

/** Formats a call, followed by an indented line for each object passed to it. */
export function describeCall(call: string, lines: readonly string[]): string {
  return [call, ...lines.map((line) => `  ${line}`)].join('\n');
}

function formatDetails(name: string, details: readonly (string | undefined | false)[]): string {
  return `${name}: ${details.filter(Boolean).join(', ')}`;
}

function formatLabels(labels: Readonly<Record<string, string>> = {}): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
}

function describeSelector({ matchLabels, matchExpressions = [] }: LabelSelector): string {
  const expressions = matchExpressions.map(
    ({ key, operator, values = [] }) => `${key} ${operator} ${values.join(' or ')}`,
  );
  return [formatLabels(matchLabels), ...expressions].filter(Boolean).join(', ');
}
