import type { ApiType } from '#apimachinery';

/** What OpenAPI calls a type: `io.k8s.api.core.v1.Pod` for `v1.Pod`. kubectl shows the last word. */
export function nameSchema({ name }: Pick<ApiType, 'name'>): string {
  const [, path = '', kind = ''] = /^(.*)\.(\w+)$/.exec(name) ?? [];
  if (path === 'meta/v1') return `io.k8s.apimachinery.pkg.apis.meta.v1.${kind}`;
  const [group, version] = path.includes('/') ? path.split('/') : ['core', path];
  return `io.k8s.api.${group!.replace(/\..*/, '')}.${version}.${kind}`;
}

/** Points to another schema of the document. */
export function refer(name: string): { readonly $ref: string } {
  return { $ref: `#/components/schemas/${name}` };
}
