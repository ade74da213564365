import type { Ingress, Stored } from 'course/kit';
import { RE2JS } from 're2js';

/** The nginx annotations that the router implements. kubectl warns about all others. */
export const nginxAnnotations = {
  rewriteTarget: 'nginx.ingress.kubernetes.io/rewrite-target',
  useRegex: 'nginx.ingress.kubernetes.io/use-regex',
};
const { rewriteTarget, useRegex } = nginxAnnotations;

/**
 * Supports the ingress-nginx annotations that turn paths into regular expressions, because many
 * tutorials use them. A matching pattern is replaced with the request's exact path, so the router
 * needs no regex support.
 * Upstream: kubernetes/ingress-nginx docs/user-guide/ingress-path-matching.md.
 */
export function resolvePathPatterns(
  ingress: Stored<Ingress>,
  requestPath: string,
): Stored<Ingress> {
  const { annotations = {} } = ingress.metadata;
  if (!annotations[rewriteTarget] && annotations[useRegex] !== 'true') return ingress;
  const rules = ingress.spec?.rules?.map(({ http, ...rule }) => {
    const matching = findPattern(http?.paths ?? [], requestPath);
    const paths = matching
      ? [{ ...matching, path: stripQuery(requestPath), pathType: 'Exact' }]
      : [];
    return { ...rule, http: { paths } };
  });
  return { ...ingress, spec: { ...ingress.spec, ...(rules && { rules }) } };
}

/**
 * Returns the path to forward to the Pod according to `rewrite-target`, or undefined if it isn't
 * rewritten.
 */
export function rewritePath(
  { metadata, spec }: Ingress,
  requestPath: string,
  fitsHost: (ruleHost: string) => boolean,
): string | undefined {
  const target = metadata?.annotations?.[rewriteTarget];
  const rules = spec?.rules?.filter(({ host = '' }) => host === '' || fitsHost(host)) ?? [];
  const pattern = rules
    .toSorted((a, b) => (b.host ?? '').length - (a.host ?? '').length)
    .map(({ http }) => findPattern(http?.paths ?? [], requestPath)?.path)
    .find((path) => path !== undefined);
  if (!target || pattern === undefined) return undefined;
  const match = compile(pattern).matcher(stripQuery(requestPath));
  match.lookingAt();
  const path = target.replace(/\$(\d)/g, (_, index: string) =>
    Number(index) <= match.groupCount() ? (match.group(Number(index)) ?? '') : '',
  );
  return path + requestPath.slice(stripQuery(requestPath).length);
}

/** Returns the longest matching pattern, like nginx. */
function findPattern<Path extends { readonly path?: string }>(
  paths: readonly Path[],
  requestPath: string,
): Path | undefined {
  return paths
    .filter(({ path = '/' }) => compile(path).matcher(stripQuery(requestPath)).lookingAt())
    .toSorted((a, b) => (b.path ?? '').length - (a.path ?? '').length)[0];
}

/** Compiles a path as a regular expression, or as a literal if it isn't a valid one. */
function compile(path: string): RE2JS {
  try {
    return RE2JS.compile(path, RE2JS.CASE_INSENSITIVE);
  } catch {
    return RE2JS.compile(RE2JS.quote(path));
  }
}

function stripQuery(requestPath: string): string {
  return requestPath.split('?')[0]!;
}
