import type { PersistentVolumeClaim, PodSpec, StatefulSet, Stored } from 'course/kit';

/** Builds a Pod's PersistentVolumeClaims, such as `www-web-0`. They outlive the Pod. */
export function buildVolumeClaims(set: Stored<StatefulSet>, pod: string): PersistentVolumeClaim[] {
  const { volumeClaimTemplates = [], selector } = set.spec!;
  const { namespace } = set.metadata;
  return volumeClaimTemplates.map(({ metadata = {}, spec }) => {
    const labels = { ...metadata.labels, ...selector.matchLabels };
    return { metadata: { ...metadata, namespace, labels, name: `${metadata.name}-${pod}` }, spec };
  });
}

/** Returns the Pod spec with a volume for each of its claims. */
export function withClaimVolumes(spec: PodSpec, set: Stored<StatefulSet>, pod: string): PodSpec {
  const names = (set.spec?.volumeClaimTemplates ?? []).map(({ metadata }) => metadata!.name!);
  if (names.length === 0) return spec;
  const others = (spec.volumes ?? []).filter(({ name }) => !names.includes(name));
  const claimed = names.map((name) => ({
    name,
    persistentVolumeClaim: { claimName: `${name}-${pod}` },
  }));
  return { ...spec, volumes: [...others, ...claimed] };
}
