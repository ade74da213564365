import type { AdmissionRequest, Lister, MatchResources, Namespace } from 'course/kit';
import { type Matching, matchesWebhook } from '../webhooks/matches-webhook.ts';

/**
 * Whether a policy or its binding has a say in a request. A binding without rules has it wherever its policy does.
 * Settled by apiserver pkg/admission/plugin/policy/matching/matching.go.
 */
export function matchesResources(
  { resourceRules = [], excludeResourceRules = [], ...selectors }: MatchResources,
  request: AdmissionRequest,
  namespaces: Lister<Namespace>,
): boolean {
  const matches = (rules: MatchResources['resourceRules'] = []) =>
    rules.some(
      ({ resourceNames = [], ...rule }) =>
        (resourceNames.length === 0 || resourceNames.includes(request.name)) &&
        matchesWebhook({ ...selectors, rules: [rule] } as Matching, request, namespaces),
    );
  if (matches(excludeResourceRules)) return false;
  return matches(resourceRules.length > 0 ? resourceRules : [everything]);
}

const everything = {
  operations: ['*'],
  apiGroups: ['*'],
  apiVersions: ['*'],
  resources: ['*', '*/*'],
};
