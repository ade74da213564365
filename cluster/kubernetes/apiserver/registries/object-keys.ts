import type { ApiResource } from 'course/kit';

/** The beginning of the keys that a registry gives to the objects of a resource: `/registry/pods/`. */
export function plainKeys({ resource }: Pick<ApiResource, 'resource'>): string {
  return `/registry/${resource}/`;
}

/**
 * Where etcd has the objects of a resource that people have defined: `/registry/example.com/widgets/`. Other groups can have the same
 * name, the built-in ones too. Upstream: apiextensions-apiserver pkg/apiserver/customresource_handler.go, CRDRESTOptionsGetter.
 */
export function definedKeys({ group, resource }: Pick<ApiResource, 'group' | 'resource'>): string {
  return `/registry/${group}/${resource}/`;
}
