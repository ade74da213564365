import type { ApiField, ApiType } from '#apimachinery';
import { accessExplanations } from './explanations/access.ts';
import { containerExplanations } from './explanations/containers.ts';
import { coreExplanations } from './explanations/core.ts';
import { definitionExplanations } from './explanations/definitions.ts';
import { metaExplanations } from './explanations/meta.ts';
import { networkExplanations } from './explanations/network.ts';
import { podExplanations } from './explanations/pods.ts';
import { storageExplanations } from './explanations/storage.ts';
import { workloadExplanations } from './explanations/workloads.ts';

/** What is told about a type: under '' what the type is, then each field by its name. */
export type Explanations = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** All texts, by type. */
export const explanations: Explanations = {
  ...metaExplanations,
  ...coreExplanations,
  ...podExplanations,
  ...containerExplanations,
  ...workloadExplanations,
  ...networkExplanations,
  ...storageExplanations,
  ...accessExplanations,
  ...definitionExplanations,
};

/** What a type is, in a sentence or two; '' if nobody has written it. */
export function explainType({ name }: ApiType): string {
  return explanations[name]?.[''] ?? '';
}

/** Fields that every object has. */
const everywhere: Readonly<Record<string, string>> = {
  apiVersion:
    'APIVersion defines the API group and version that this kind of object belongs to, such as `apps/v1`.',
  kind: 'The kind of this object, such as `Pod`.',
  metadata: "Standard object's metadata: its name, namespace, labels and more.",
  spec: 'The desired state. Controllers keep working until the cluster matches it.',
  status: 'The current state. Controllers write it, and you read it.',
};

/** What a field is for; '' if nobody has written it. */
export function explainField(type: ApiType, { name }: ApiField): string {
  const told = explanations[type.name] ?? {};
  const isKind = type.fields[0]?.name === 'apiVersion' && type.fields[0].number === 0;
  return told[name] ?? (isKind ? everywhere[name] : undefined) ?? '';
}
