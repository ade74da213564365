import type { ApiResource, MatchResources } from 'course/kit';
import type { DetailedRequest } from '../request.ts';
import { type MatchContext, type MatchCriteria, matchWebhook } from '../webhooks/match-webhook.ts';

/**
 * Returns the API version in which a policy or binding matches a request, or undefined if it
 * doesn't match. A binding without rules matches everything that its policy does.
 * Upstream: apiserver pkg/admission/plugin/policy/matching/matching.go.
 */
export function matchResources(
  { resourceRules = [], excludeResourceRules = [], ...selectors }: MatchResources,
  request: DetailedRequest,
  context: MatchContext,
): ApiResource | undefined {
  const match = (candidates: MatchResources['resourceRules'] = []) => {
    const rules = candidates.filter(
      ({ resourceNames = [] }) =>
        resourceNames.length === 0 || resourceNames.includes(request.name),
    );
    return matchWebhook({ ...selectors, rules } as MatchCriteria, request, context);
  };
  if (excludeResourceRules.length > 0 && match(excludeResourceRules)) return undefined;
  return match(resourceRules.length > 0 ? resourceRules : [matchAllRule]);
}

const matchAllRule = {
  operations: ['*'],
  apiGroups: ['*'],
  apiVersions: ['*'],
  resources: ['*/*'],
};
