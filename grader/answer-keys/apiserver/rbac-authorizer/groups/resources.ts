import type { PolicyRule, RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { ruleAllows } from '#exercise/apiserver/rbac-authorizer';
import { advise, attachCalls, batch, copyBack } from '#suite';
import { nearMisses } from '../near-misses.ts';
import { allow, request } from '../objects.ts';

/**
 * Calls the learner's `ruleAllows`. A failure shows only this call, with the request fields that
 * matter to the rules.
 */
function callRuleAllows(rule: PolicyRule, requestInfo: RequestInfo): boolean {
  const { verb, apiGroup, resource, subresource, name } = requestInfo;
  attachCalls(() => [
    `ruleAllows(rule, request)\n  rule: ${formatFields(rule)}\n  request: ${formatFields({ verb, apiGroup, resource, subresource, name })}`,
  ]);
  return ruleAllows(rule, requestInfo);
}

function formatFields(object: object): string {
  const fields = Object.entries(object).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
  return `{ ${fields.join(', ').replaceAll('","', '", "')} }`;
}

function expectAllowed(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests)
    expect(callRuleAllows(rule, each), `${why}. Compared: the result of ruleAllows`).toBe(true);
}

function expectDenied(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests)
    expect(callRuleAllows(rule, each), `${why}. Compared: the result of ruleAllows`).toBe(false);
}

/** Distinguishes a mistake about missing resourceNames from one in the rest of the matching. */
function allowsListedName(rule: PolicyRule): boolean {
  const [outcome] = batch(ruleAllows, [
    [{ ...rule, resourceNames: ['web'] }, request('get', 'pods', { name: 'web' })],
  ]);
  return 'value' in outcome! && outcome.value === true;
}

/**
 * A solution that passed in an earlier release treats a missing subresource as an empty one. It has
 * to keep passing, so this only shows advice.
 */
function adviseOnEmptySubresource(): void {
  const [outcome] = batch(ruleAllows, [[allow('get', '*/'), request('get', 'pods')]]);
  if ('value' in outcome! && outcome.value === false) return;
  advise(
    "A rule with the resources ['*/'] must not allow a request for pods. An entry that starts with */ only matches requests for a subresource (rule 4).",
  );
}

/**
 * Tests matching a single RBAC rule against a resource request. `allow` builds the rule from
 * space-separated verbs and resources. Numbers such as "rule 1" refer to the exercise's brief.md.
 */
export function testResources(): void {
  it('requires the verb, group and resource to all match', () => {
    const rule = allow('get', 'pods');
    const isAllowed = callRuleAllows(rule, request('get', 'pods'));
    const why =
      isAllowed !== true && allowsListedName(rule)
        ? 'Rule 5: resourceNames is missing, so any name must match. Your code does accept this verb, group and resource when resourceNames lists the requested name'
        : 'Rules 1 and 5: The verb, group and resource match. resourceNames is missing, so any name matches too';
    expect(isAllowed, `${why}. Compared: the result of ruleAllows`).toBe(true);
    expectDenied("Rule 1: The verb doesn't match", rule, request('list', 'pods'));
    expectDenied("Rule 1: The resource doesn't match", rule, request('get', 'jobs'));
    expectDenied(
      "Rules 1 and 2: The group '' is the core group, so it doesn't match apps",
      rule,
      request('get', 'pods', { apiGroup: 'apps' }),
    );
  });

  it('needs only one matching entry in each array, in any combination', () => {
    const rule = allow('get list', 'pods jobs', { apiGroups: ['', 'batch'] });
    const batchJobs = request('list', 'jobs', { apiGroup: 'batch' });
    expectAllowed(
      'Rule 1: Each array has a matching entry',
      rule,
      batchJobs,
      request('get', 'pods'),
    );
    expectAllowed('Rule 1: Each array has a matching entry', rule, request('list', 'jobs'));
  });

  it('matches nothing for a missing or empty array', () => {
    const get = request('get', 'pods');
    expectDenied('Rule 1: resources is missing', { verbs: ['get'], apiGroups: [''] }, get);
    expectDenied('Rule 1: apiGroups is missing', { verbs: ['get'], resources: ['pods'] }, get);
    expectDenied('Rule 1: apiGroups is empty', allow('get', 'pods', { apiGroups: [] }), get);
    expectDenied('Rule 1: verbs is empty', allow('', 'pods'), get);
  });

  it('compares entries case-sensitively', () => {
    expectDenied("Rule 1: GET isn't get", allow('GET', 'pods'), request('get', 'pods'));
    expectDenied("Rule 1: Pods isn't pods", allow('get', 'Pods'), request('get', 'pods'));
  });

  it('ignores the namespace and the version', () => {
    const parts = { namespace: 'dev', apiVersion: 'v1beta1' };
    expectAllowed(
      'Rule 1: The request also has the namespace dev and the apiVersion v1beta1',
      allow('get', 'pods'),
      request('get', 'pods', parts),
    );
  });

  it("matches any verb with *, even one that doesn't exist yet", () => {
    const requests = [request('get', 'pods'), request('escalate', 'pods')];
    expectAllowed('Rule 2', allow('*', 'pods'), ...requests);
    expectDenied("Rule 2: * doesn't match prefixes", allow('ge*', 'pods'), request('get', 'pods'));
    const last = allow('list *', 'jobs *', { apiGroups: ['batch', '*'] });
    expectAllowed('Rule 2: * is last in each array', last, ...requests);
  });

  it('treats the core group like any other group', () => {
    const any = allow('get', 'pods', { apiGroups: ['*'] });
    const inApps = request('get', 'pods', { apiGroup: 'apps' });
    expectAllowed('Rule 2', any, inApps, request('get', 'pods'));
    expectDenied("Rule 2: '' doesn't mean any group", allow('get', 'pods'), inApps);
    const apps = allow('get', 'pods', { apiGroups: ['apps'] });
    expectDenied("Rule 2: apps doesn't cover ''", apps, request('get', 'pods'));
  });

  it('requires a subresource to be listed explicitly', () => {
    expectDenied(
      'Rule 3: The request is for pods/log',
      allow('get', 'pods'),
      request('get', 'pods/log'),
    );
    expectAllowed('Rule 3', allow('get', 'pods/log'), request('get', 'pods/log'));
    expectDenied(
      'Rule 3: The request has no subresource',
      allow('get', 'pods/log'),
      request('get', 'pods'),
    );
    expectDenied('Rule 3', allow('get', 'pods/log'), request('get', 'pods/status'));
    expectDenied(
      'Rule 3: The request is for pods/log',
      allow('get', 'log'),
      request('get', 'pods/log'),
    );
  });

  it('matches resources and subresources with *', () => {
    const requests = [request('get', 'pods'), request('get', 'pods/log')];
    expectAllowed('Rule 4', allow('get', '*'), ...requests);
  });

  it('matches the scale subresource of any resource with */scale, and nothing else', () => {
    const rule = allow('get', '*/scale');
    expectAllowed('Rule 4', rule, request('get', 'jobs/scale'), request('get', 'pods/scale'));
    expectDenied(
      'Rule 4: The request has no subresource',
      rule,
      request('get', 'jobs'),
      request('get', 'scale'),
    );
    expectDenied(
      "Rule 4: The subresource isn't scale",
      rule,
      request('get', 'jobs/status'),
      request('get', 'jobs/autoscale'),
    );
  });

  it('supports no other patterns', () => {
    expectDenied(
      "Rule 4: pods/* isn't a pattern",
      allow('get', 'pods/*'),
      request('get', 'pods/log'),
    );
    expectDenied("Rule 4: pods/* isn't a pattern", allow('get', 'pods/*'), request('get', 'pods'));
    expectDenied("Rule 4: */* isn't a pattern", allow('get', '*/*'), request('get', 'pods/log'));
    expectDenied("Rule 4: po* isn't a pattern", allow('get', 'po*'), request('get', 'pods'));
  });

  it('restricts a rule to its resourceNames', () => {
    const rule = allow('get', 'pods', { resourceNames: ['web', 'db'] });
    expectAllowed('Rule 5', rule, request('get', 'pods', { name: 'db' }));
    expectDenied("Rule 5: The name doesn't match", rule, request('get', 'pods', { name: 'api' }));
    const named = request('get', 'pods', { name: 'web' });
    expectDenied('Rule 1: The name matches, but the verb and resource must match too', rule, {
      ...named,
      verb: 'delete',
    });
    expectDenied('Rule 1: The name matches, but the verb and resource must match too', rule, {
      ...named,
      resource: 'jobs',
    });
  });

  it('applies resourceNames even to a rule with *', () => {
    const rule = allow('*', '*', { apiGroups: ['*'], resourceNames: ['web'] });
    expectDenied(
      "Rule 5: The name doesn't match",
      rule,
      request('get', 'pods', { name: 'db' }),
      request('get', 'pods/log', { name: 'db' }),
    );
    const logs = allow('get', '*/log', { resourceNames: ['web'] });
    expectDenied(
      "Rule 5: The name doesn't match",
      logs,
      request('get', 'pods/log', { name: 'db' }),
    );
  });

  it("doesn't let * in one array cover the other arrays", () => {
    const inApps = request('get', 'pods/log', { apiGroup: 'apps' });
    expectDenied("Rule 2: The group doesn't match", allow('*', '* */log'), inApps);
    expectDenied(
      "Rule 2: The verb doesn't match",
      allow('list', '* */log', { apiGroups: ['*'] }),
      inApps,
    );
    expectDenied(
      "Rule 2: The resource doesn't match",
      allow('*', 'jobs', { apiGroups: ['*'] }),
      inApps,
    );
  });

  it('matches a subresource only with its own resource, anywhere in the array', () => {
    expectDenied(
      'Rule 3: The request is for pods/log',
      allow('get', 'jobs/log pods'),
      request('get', 'pods/log'),
    );
    expectAllowed(
      'Rules 4 and 1: One of the three resources matches',
      allow('get', 'pods */scale */log'),
      request('get', 'pods/log'),
      request('get', 'pods'),
    );
  });

  it('allows any name if resourceNames is empty', () => {
    const rule = allow('get list', 'pods', { resourceNames: [] });
    const named = request('get', 'pods', { name: 'web' });
    expectAllowed('Rule 5', rule, named, request('list', 'pods'));
  });

  it("doesn't allow a request with no name if resourceNames is set", () => {
    const rule = allow('*', 'pods', { resourceNames: ['web'] });
    const requests = ['create', 'list', 'watch', 'deletecollection'].map((verb) =>
      request(verb, 'pods'),
    );
    expectDenied("Rule 5: The name '' isn't in resourceNames", rule, ...requests);
  });

  it('checks resourceNames against the name, whatever the verb', () => {
    const rule = allow('list watch', 'pods', { resourceNames: ['web'] });
    const named = request('list', 'pods', { name: 'web' });
    expectAllowed('Rule 5', rule, named);
    const exec = allow('create', 'pods/exec', { resourceNames: ['web'] });
    const shell = request('create', 'pods/exec', { name: 'web' });
    expectAllowed('Rule 5', exec, shell);
    expectDenied("Rule 5: The name doesn't match", exec, { ...shell, name: 'db' });
  });

  it('treats * and the empty string as ordinary names', () => {
    const rule = allow('get', 'pods', { resourceNames: ['*'] });
    expectDenied('Rule 5', rule, request('get', 'pods', { name: 'web' }));
    expectDenied(
      'Rule 5',
      { ...rule, resourceNames: [''] },
      request('get', 'pods', { name: 'web' }),
    );
  });

  it("doesn't confuse similar entries", () => {
    const outcomes = batch(
      ruleAllows,
      nearMisses.map(({ rule, requestInfo }) => [rule, requestInfo]),
    );
    const failing = nearMisses.find(
      (_, i) => !('value' in outcomes[i]!) || outcomes[i].value !== false,
    );
    // Repeat the failing case on its own, so the failure message shows only that call.
    if (failing) expectDenied(failing.why, failing.rule, failing.requestInfo);
    adviseOnEmptySubresource();
  });

  it('checks every entry, even the last of many', () => {
    const verbs = 'get list watch create update patch delete';
    expectAllowed('Rule 1', allow(verbs, 'pods'), request('delete', 'pods'));
    const resourceNames = ['web', 'web-0', 'web-1', 'web-2', 'db'];
    const named = request('get', 'pods', { name: 'db' });
    expectAllowed('Rule 5', allow('get', 'pods', { resourceNames }), named);
  });

  it("doesn't modify the rule or the request", () => {
    const input: [PolicyRule, RequestInfo] = [
      allow('list get', 'pods/log', { resourceNames: ['b', 'a'] }),
      request('get', 'pods/log', { name: 'a' }),
    ];
    expect(copyBack(ruleAllows, ...input).args, 'Compared: the arguments after the call').toEqual(
      structuredClone(input),
    );
  });
}
