import type { Client, PodTemplateSpec, StatefulSet, Stored } from 'course/kit';
import { findObject } from '../../client/find-object.ts';

/** Returns a revision's template, falling back to the newest if that revision no longer exists. */
export function findTemplate(
  client: Client,
  { metadata, spec }: Stored<StatefulSet>,
  revision: string,
  newest: string,
): { readonly template: PodTemplateSpec; readonly revision: string } {
  const stored =
    revision === newest
      ? undefined
      : findObject(client, 'controllerrevisions', metadata.namespace ?? '', revision);
  const data = stored?.data as { readonly spec: { readonly template: object } } | undefined;
  if (!data) return { template: spec!.template, revision: newest };
  const { $patch: _, ...template } = data.spec.template as PodTemplateSpec & { $patch?: string };
  return { template, revision };
}
