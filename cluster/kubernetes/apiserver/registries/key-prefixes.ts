import type { ApiResource } from 'course/kit';

/** Returns the key prefix that a registry uses for a resource, such as `/registry/pods/`. */
export function resourceKeyPrefix({ resource }: Pick<ApiResource, 'resource'>): string {
  return `/registry/${resource}/`;
}

/**
 * Returns the etcd key prefix of a custom resource, such as `/registry/example.com/widgets/`. It
 * includes the group because other groups, built-in ones too, may use the same plural.
 * Upstream: apiextensions-apiserver pkg/apiserver/customresource_handler.go, CRDRESTOptionsGetter.
 */
export function customResourceKeyPrefix({
  group,
  resource,
}: Pick<ApiResource, 'group' | 'resource'>): string {
  return `/registry/${group}/${resource}/`;
}
