import type { Ingress, Stored } from 'course/kit';
import { RE2JS } from 're2js';

const [rewriteTarget, useRegex] = ['rewrite-target', 'use-regex'].map(
  (name) => `nginx.ingress.kubernetes.io/${name}`,
) as [string, string];

/**
 * Many tutorials are written for ingress-nginx. With one of its annotations, paths are patterns. Here they become the path of the
 * request if they fit it, so that a router needs to know nothing of patterns.
 * Upstream: kubernetes/ingress-nginx docs/user-guide/ingress-path-matching.md.
 */
export function usePatterns(ingress: Stored<Ingress>, request: string): Stored<Ingress> {
  const { annotations = {} } = ingress.metadata;
  if (!annotations[rewriteTarget] && annotations[useRegex] !== 'true') return ingress;
  const rules = ingress.spec?.rules?.map(({ http, ...rule }) => {
    const fitting = findPattern(http?.paths ?? [], request);
    const paths = fitting ? [{ ...fitting, path: pathOf(request), pathType: 'Exact' }] : [];
    return { ...rule, http: { paths } };
  });
  return { ...ingress, spec: { ...ingress.spec, ...(rules && { rules }) } };
}

/** What the Pod is asked in place of the path of the request; undefined if that stays as it is. */
export function rewritePath(
  { metadata, spec }: Ingress,
  request: string,
  fitsHost: (ruleHost: string) => boolean,
): string | undefined {
  const target = metadata?.annotations?.[rewriteTarget];
  const rules = spec?.rules?.filter(({ host = '' }) => host === '' || fitsHost(host)) ?? [];
  const found = rules
    .toSorted((a, b) => (b.host ?? '').length - (a.host ?? '').length)
    .map(({ http }) => findPattern(http?.paths ?? [], request)?.path)
    .find((path) => path !== undefined);
  if (!target || found === undefined) return undefined;
  const match = compile(found).matcher(pathOf(request));
  match.lookingAt();
  const path = target.replace(/\$(\d)/g, (_, index: string) =>
    Number(index) <= match.groupCount() ? (match.group(Number(index)) ?? '') : '',
  );
  return path + request.slice(pathOf(request).length);
}

/** The longest one that fits comes first, as in nginx. */
function findPattern<Path extends { readonly path?: string }>(
  paths: readonly Path[],
  request: string,
): Path | undefined {
  return paths
    .filter(({ path = '/' }) => compile(path).matcher(pathOf(request)).lookingAt())
    .toSorted((a, b) => (b.path ?? '').length - (a.path ?? '').length)[0];
}

/** A path that makes no sense as a pattern fits only itself. */
function compile(path: string): RE2JS {
  try {
    return RE2JS.compile(path, RE2JS.CASE_INSENSITIVE);
  } catch {
    return RE2JS.compile(RE2JS.quote(path));
  }
}

/** Without the query. */
function pathOf(request: string): string {
  return request.split('?')[0]!;
}
