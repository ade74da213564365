import type { ApiResource, MatchResources } from 'course/kit';
import type { DetailedRequest } from '../request.ts';
import {
  type Matching,
  type MatchSurroundings,
  matchWebhook,
} from '../webhooks/matches-webhook.ts';

/**
 * The version in which a policy or its binding wants to see a request; undefined if it has no say in it. A binding without rules has
 * a say wherever its policy does. Upstream: apiserver pkg/admission/plugin/policy/matching/matching.go.
 */
export function matchResources(
  { resourceRules = [], excludeResourceRules = [], ...selectors }: MatchResources,
  request: DetailedRequest,
  given: MatchSurroundings,
): ApiResource | undefined {
  const match = (all: MatchResources['resourceRules'] = []) => {
    const rules = all.filter(
      ({ resourceNames = [] }) =>
        resourceNames.length === 0 || resourceNames.includes(request.name),
    );
    return matchWebhook({ ...selectors, rules } as Matching, request, given);
  };
  if (excludeResourceRules.length > 0 && match(excludeResourceRules)) return undefined;
  return match(resourceRules.length > 0 ? resourceRules : [everything]);
}

const everything = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] };
