import type { ReleaseObject } from 'course/kit';
import { HelmError } from '../helm-error.ts';

/** Identifies a release. */
export interface ReleaseName {
  readonly name: string;
  readonly namespace: string;
}

/**
 * Throws HelmError if the name isn't a valid release name. Upstream: helm
 * pkg/chart/common/util/validate_name.go.
 */
export function validateReleaseName(name: string): void {
  if (name.length <= 53 && /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(name)) return;
  throw new HelmError(
    `${JSON.stringify(name)} isn't a valid release name.`,
    'Use up to 53 lowercase letters, digits and "-". For example: --name my-shop',
  );
}

/** Returns a copy with the label and annotations that tie an object to its release. */
export function withOwnershipMetadata(
  object: ReleaseObject,
  { name, namespace }: ReleaseName,
): ReleaseObject {
  const { labels, annotations } = object.metadata;
  const releaseAnnotations = {
    'meta.helm.sh/release-name': name,
    'meta.helm.sh/release-namespace': namespace,
  };
  const metadata = {
    ...object.metadata,
    labels: { ...labels, 'app.kubernetes.io/managed-by': 'Helm' },
    annotations: { ...annotations, ...releaseAnnotations },
  };
  return { ...object, metadata };
}

/** Checks whether a live object belongs to the release. Upstream: helm pkg/action/validate.go. */
export function isOwnedBy({ metadata }: ReleaseObject, { name, namespace }: ReleaseName): boolean {
  const { labels, annotations } = metadata;
  return (
    labels?.['app.kubernetes.io/managed-by'] === 'Helm' &&
    annotations?.['meta.helm.sh/release-name'] === name &&
    annotations['meta.helm.sh/release-namespace'] === namespace
  );
}

/** Creates the error for an existing object that belongs to another release or to none. */
export function ownershipConflictError(object: ReleaseObject): HelmError {
  const { labels, annotations } = object.metadata;
  const isManaged = labels?.['app.kubernetes.io/managed-by'] === 'Helm';
  const owner = isManaged ? annotations?.['meta.helm.sh/release-name'] : undefined;
  const ownership = owner ? `belongs to the release "${owner}"` : "doesn't belong to a release";
  return new HelmError(
    `${object.kind} "${object.metadata.name}" already exists and ${ownership}. Nothing was installed.`,
    'Install the chart under another name (--name), or delete the object.',
  );
}
