import type { ApiField, ApiType } from '#apimachinery';
import { accessExplanations } from './explanations/access.ts';
import { containerExplanations } from './explanations/containers.ts';
import { coreExplanations } from './explanations/core.ts';
import { crdExplanations } from './explanations/crds.ts';
import { deviceExplanations } from './explanations/devices.ts';
import { metaExplanations } from './explanations/meta.ts';
import { networkExplanations } from './explanations/network.ts';
import { podExplanations } from './explanations/pods.ts';
import { storageExplanations } from './explanations/storage.ts';
import { workloadExplanations } from './explanations/workloads.ts';

/**
 * Descriptions for `kubectl explain`, by type and then by field name. The key '' describes the type
 * itself.
 */
export type Explanations = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const explanations: Explanations = {
  ...metaExplanations,
  ...coreExplanations,
  ...podExplanations,
  ...containerExplanations,
  ...workloadExplanations,
  ...networkExplanations,
  ...storageExplanations,
  ...deviceExplanations,
  ...accessExplanations,
  ...crdExplanations,
};

/** Returns a type's description, or '' if it has none. */
export function explainType({ name }: ApiType): string {
  return explanations[name]?.[''] ?? '';
}

/** Descriptions of the fields that all objects share. */
const commonFieldExplanations: Readonly<Record<string, string>> = {
  apiVersion:
    'APIVersion defines the API group and version that this kind of object belongs to, such as `apps/v1`.',
  kind: 'The kind of this object, such as `Pod`.',
  metadata: "Standard object's metadata: its name, namespace, labels and more.",
  spec: 'The desired state. Controllers keep working until the cluster matches it.',
  status: 'The current state. Controllers write it, and you read it.',
};

/** Returns a field's description, or '' if it has none. */
export function explainField(type: ApiType, { name }: ApiField): string {
  const descriptions = explanations[type.name] ?? {};
  const isKind = type.fields[0]?.name === 'apiVersion' && type.fields[0].number === 0;
  return descriptions[name] ?? (isKind ? commonFieldExplanations[name] : undefined) ?? '';
}
