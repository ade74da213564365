/**
 * Returns an image's name without its registry, path, tag and digest.
 * `docker.io/library/nginx:1.27` becomes `nginx`.
 */
export function imageName(reference: string): string {
  return reference.split('/').at(-1)!.split(/[:@]/)[0]!;
}

/**
 * Returns the path segment before an image's name. Bitnami's variants, such as `bitnamilegacy`, all
 * map to `bitnami`.
 */
export function imagePublisher(reference: string): string {
  return (reference.split('/').at(-2) ?? '').replace(/^bitnami.+/, 'bitnami');
}
