import type { ApiType } from '#apimachinery';

/**
 * Returns a type's OpenAPI name, such as `io.k8s.api.core.v1.Pod` for `v1.Pod`. kubectl shows the
 * last segment.
 */
export function getSchemaName({ name }: Pick<ApiType, 'name'>): string {
  const [, path = '', kind = ''] = /^(.*)\.(\w+)$/.exec(name) ?? [];
  if (path === 'meta/v1') return `io.k8s.apimachinery.pkg.apis.meta.v1.${kind}`;
  const [group, version] = path.includes('/') ? path.split('/') : ['core', path];
  return `io.k8s.api.${group!.replace(/\..*/, '')}.${version}.${kind}`;
}

/** Returns a reference to another schema in the document. */
export function schemaRef(name: string): { readonly $ref: string } {
  return { $ref: `#/components/schemas/${name}` };
}
