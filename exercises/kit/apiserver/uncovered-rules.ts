import type { PolicyRule } from '../kubernetes.ts';
import type { RequestInfo } from '../request.ts';

/** The smallest unit of a rule, and the request that another rule must allow in order to cover it. */
interface Piece {
  readonly rule: PolicyRule;
  readonly request: RequestInfo;
}

const noRequest: RequestInfo = {
  isResourceRequest: true,
  path: '',
  verb: '',
  apiPrefix: '',
  apiGroup: '',
  apiVersion: '',
  namespace: '',
  resource: '',
  subresource: '',
  name: '',
};

/**
 * Returns the smallest pieces of `wanted` that no rule in `owned` covers, such as
 * `{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }`. `allows` reports whether a rule allows a request. A wanted
 * `*` is literal, so only an owned `*` covers it.
 * Upstream: component-helpers auth/rbac/validation/policy_comparator.go, Covers.
 */
export function findUncoveredRules(
  owned: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
  allows: (rule: PolicyRule, request: RequestInfo) => boolean,
): PolicyRule[] {
  // A piece without names applies to every name, which is broader than a request without a name and than any list of names.
  const covers = (rule: PolicyRule, piece: Piece) =>
    allows(rule, piece.request) &&
    (piece.rule.resourceNames !== undefined ||
      !piece.request.isResourceRequest ||
      !rule.resourceNames?.length);
  return wanted
    .flatMap(cutRule)
    .filter((piece) => !owned.some((rule) => covers(rule, piece)))
    .map(({ rule }) => rule);
}

function cutRule(rule: PolicyRule): Piece[] {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  const names = resourceNames.length > 0 ? resourceNames : [undefined];
  return verbs.flatMap((verb) => [
    ...apiGroups.flatMap((apiGroup) =>
      resources.flatMap((what) => names.map((name) => makePiece(verb, apiGroup, what, name))),
    ),
    ...nonResourceURLs.map((path) => ({
      rule: { verbs: [verb], nonResourceURLs: [path] },
      request: { ...noRequest, isResourceRequest: false, verb, path },
    })),
  ]);
}

function makePiece(verb: string, apiGroup: string, what: string, name: string | undefined): Piece {
  const whole = { verbs: [verb], apiGroups: [apiGroup], resources: [what] };
  const [resource = '', ...rest] = what.split('/');
  const asked = { verb, apiGroup, resource, subresource: rest.join('/'), name: name ?? '' };
  return {
    rule: name === undefined ? whole : { ...whole, resourceNames: [name] },
    request: { ...noRequest, ...asked },
  };
}
