import type { ReleaseObject } from 'course/kit';
import { HelmError } from '../helm-error.ts';

/** Which release is meant. */
export interface ReleaseName {
  readonly name: string;
  readonly namespace: string;
}

/** Throws HelmError for a name that no release can have. Upstream: helm pkg/chart/common/util/validate_name.go. */
export function checkName(name: string): void {
  if (name.length <= 53 && /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(name)) return;
  throw new HelmError(
    `${JSON.stringify(name)} isn't a valid release name.`,
    'Use up to 53 lowercase letters, digits and "-". For example: --name my-shop',
  );
}

/** The object with the marks by which Helm knows the objects of a release. */
export function markObject(object: ReleaseObject, { name, namespace }: ReleaseName): ReleaseObject {
  const { labels, annotations } = object.metadata;
  const marks = { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace };
  const metadata = {
    ...object.metadata,
    labels: { ...labels, 'app.kubernetes.io/managed-by': 'Helm' },
    annotations: { ...annotations, ...marks },
  };
  return { ...object, metadata };
}

/** Whether an object of the cluster belongs to the release. Upstream: helm pkg/action/validate.go. */
export function isOwnedBy({ metadata }: ReleaseObject, { name, namespace }: ReleaseName): boolean {
  const { labels, annotations } = metadata;
  return (
    labels?.['app.kubernetes.io/managed-by'] === 'Helm' &&
    annotations?.['meta.helm.sh/release-name'] === name &&
    annotations['meta.helm.sh/release-namespace'] === namespace
  );
}

/** The error for an object that is there already, and is another release's or nobody's. */
export function refuseObject(object: ReleaseObject): HelmError {
  const { labels, annotations } = object.metadata;
  const isManaged = labels?.['app.kubernetes.io/managed-by'] === 'Helm';
  const owner = isManaged ? annotations?.['meta.helm.sh/release-name'] : undefined;
  const whose = owner ? `belongs to the release "${owner}"` : "doesn't belong to a release";
  return new HelmError(
    `${object.kind} "${object.metadata.name}" already exists and ${whose}. Nothing was installed.`,
    'Install the chart under another name (--name), or delete the object.',
  );
}
