import type { PolicyRule } from '../kubernetes.ts';
import type { RequestInfo } from '../request.ts';

/** The smallest unit of a rule, and the request that another rule must allow in order to cover it. */
interface Subrule {
  readonly rule: PolicyRule;
  readonly request: RequestInfo;
}

const emptyRequest: RequestInfo = {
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
  // A subrule without names applies to every name, which is broader than a request without a name
  // and than any list of names.
  const covers = (rule: PolicyRule, subrule: Subrule) =>
    allows(rule, subrule.request) &&
    (subrule.rule.resourceNames !== undefined ||
      !subrule.request.isResourceRequest ||
      !rule.resourceNames?.length);
  return wanted
    .flatMap(splitRule)
    .filter((subrule) => !owned.some((rule) => covers(rule, subrule)))
    .map(({ rule }) => rule);
}

function splitRule(rule: PolicyRule): Subrule[] {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  const names = resourceNames.length > 0 ? resourceNames : [undefined];
  return verbs.flatMap((verb) => [
    ...apiGroups.flatMap((apiGroup) =>
      resources.flatMap((resourcePath) =>
        names.map((name) => createSubrule(verb, apiGroup, resourcePath, name)),
      ),
    ),
    ...nonResourceURLs.map((path) => ({
      rule: { verbs: [verb], nonResourceURLs: [path] },
      request: { ...emptyRequest, isResourceRequest: false, verb, path },
    })),
  ]);
}

function createSubrule(
  verb: string,
  apiGroup: string,
  resourcePath: string,
  name: string | undefined,
): Subrule {
  const unnamedRule = { verbs: [verb], apiGroups: [apiGroup], resources: [resourcePath] };
  const [resource = '', ...rest] = resourcePath.split('/');
  const attributes = { verb, apiGroup, resource, subresource: rest.join('/'), name: name ?? '' };
  return {
    rule: name === undefined ? unnamedRule : { ...unnamedRule, resourceNames: [name] },
    request: { ...emptyRequest, ...attributes },
  };
}
