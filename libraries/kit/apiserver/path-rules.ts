import type { PolicyRule } from '../kubernetes.ts';
import type { RequestInfo } from '../request.ts';

/**
 * Reports whether a rule allows a request for a non-resource path, such as `/healthz`. An entry that ends in `*` matches by
 * prefix.
 * Upstream: kubernetes pkg/apis/rbac/v1/evaluation_helpers.go, NonResourceURLMatches.
 */
export function allowsPath(
  { verbs, nonResourceURLs = [] }: PolicyRule,
  { verb, path }: Pick<RequestInfo, 'verb' | 'path'>,
): boolean {
  const matchesPath = (url: string) =>
    url === path || (url.endsWith('*') && path.startsWith(url.replace(/\*+$/, '')));
  return verbs.some((each) => each === '*' || each === verb) && nonResourceURLs.some(matchesPath);
}
