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

/**
 * Returns the one spelling that all references to an image share, such as `nginx:latest` for
 * `docker.io/library/nginx`. Podman's `localhost/shop` counts as `shop`, which is what its user
 * typed. A digest takes the place of the tag.
 */
export function normalizeImageName(reference: string): string {
  const [tagged = '', digest] = reference.split('@');
  const name = tagged.replace(
    /^(?:(?:index\.)?docker\.io\/|localhost\/)?(?:library\/(?=[^/]+$))?/,
    '',
  );
  const tag = /:[^/]*$/;
  if (digest) return `${name.replace(tag, '')}@${digest}`;
  return tag.test(name) ? name : `${name}:latest`;
}

/** Tells the user how to get a real image into the cluster. It ends with the command. */
export function suggestLoading(reference: string): string {
  return `To load the real image, run \`npx course cluster load ${reference}\``;
}
