import type { LabelSelector, PersistentVolume, PersistentVolumeClaim } from 'course/kit';

/** `volume disk: 5Gi, ReadWriteOnce, class fast, for default/data (uid-data), Available` */
export function describeVolume({ metadata, spec = {}, status }: PersistentVolume): string {
  const { capacity, accessModes = [], storageClassName, volumeMode, claimRef } = spec;
  const uid = claimRef?.uid ? ` (${claimRef.uid})` : '';
  return join(`volume ${metadata?.name}`, [
    capacity?.storage,
    accessModes.join(' + '),
    volumeMode,
    storageClassName && `class ${storageClassName}`,
    metadata?.labels && `labels ${inWords(metadata.labels)}`,
    spec.persistentVolumeReclaimPolicy && `policy ${spec.persistentVolumeReclaimPolicy}`,
    claimRef && `for ${claimRef.namespace ?? '(no namespace)'}/${claimRef.name}${uid}`,
    status?.phase,
  ]);
}

/** `claim data: wants 3Gi, ReadWriteOnce, on disk, Pending` */
export function describeClaim({ metadata, spec = {}, status }: PersistentVolumeClaim): string {
  const { resources, accessModes = [], storageClassName, volumeMode, selector, volumeName } = spec;
  return join(`claim ${metadata?.name}`, [
    `wants ${resources?.requests?.storage}`,
    accessModes.join(' + '),
    volumeMode,
    storageClassName && `class ${storageClassName}`,
    selector && `selects ${describeSelector(selector)}`,
    volumeName && `names the volume ${volumeName}`,
    status?.phase,
    metadata?.deletionTimestamp && 'being deleted',
  ]);
}

/** A call with its objects below it, a line each. */
export function describeCall(call: string, lines: readonly string[]): string {
  return [call, ...lines.map((line) => `  ${line}`)].join('\n');
}

function join(name: string, facts: readonly (string | undefined | false)[]): string {
  return `${name}: ${facts.filter(Boolean).join(', ')}`;
}

function inWords(labels: Readonly<Record<string, string>> = {}): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
}

function describeSelector({ matchLabels, matchExpressions = [] }: LabelSelector): string {
  const questions = matchExpressions.map(
    ({ key, operator, values = [] }) => `${key} ${operator} ${values.join(' or ')}`,
  );
  return [inWords(matchLabels), ...questions].filter(Boolean).join(', ');
}
