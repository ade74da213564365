import { partNames } from '../kubernetes/part-names.ts';
import type { ClusterParts } from '../kubernetes/parts.ts';

/** Loads the reference solution for every part of the cluster. */
export async function loadReferences(): Promise<ClusterParts> {
  const modules = partNames.map(async (id) => {
    const [component, exercise] = id.split('/');
    return [
      id,
      await import(`../../grader/answer-keys/${component}/${exercise}/reference.ts`),
    ] as const;
  });
  return Object.fromEntries(await Promise.all(modules)) as unknown as ClusterParts;
}
