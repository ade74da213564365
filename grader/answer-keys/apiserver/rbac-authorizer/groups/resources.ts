import type { PolicyRule, RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { ruleAllows } from '#exercise/apiserver/rbac-authorizer';
import { advise, attachCalls, batch, copyBack } from '#suite';
import { formatRules } from '../format-objects.ts';
import { nearMisses } from '../near-misses.ts';
import { allow, request } from '../objects.ts';

/**
 * Calls the learner's `ruleAllows`. A failure shows only this call, with the request fields that
 * matter to the rules.
 */
function callRuleAllows(rule: PolicyRule, requestInfo: RequestInfo): boolean {
  const { verb, apiGroup, resource, subresource, name } = requestInfo;
  attachCalls(() => [
    `ruleAllows(rule, request)\n  rule: ${formatRules([rule])}\n  request: verb: ${verb}, apiGroup: '${apiGroup}', resource: ${resource}, subresource: '${subresource}', name: '${name}'`,
  ]);
  return ruleAllows(rule, requestInfo);
}

function expectAllowed(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(callRuleAllows(rule, each), why).toBe(true);
}

function expectDenied(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(callRuleAllows(rule, each), why).toBe(false);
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
    expectAllowed('rule 1: everything matches', rule, request('get', 'pods'));
    expectDenied('rule 1: a different verb', rule, request('list', 'pods'));
    expectDenied('rule 1: a different resource', rule, request('get', 'jobs'));
    expectDenied('rule 1: a different group', rule, request('get', 'pods', { apiGroup: 'apps' }));
  });

  it('needs only one matching entry in each array, in any combination', () => {
    const rule = allow('get list', 'pods jobs', { apiGroups: ['', 'batch'] });
    const batchJobs = request('list', 'jobs', { apiGroup: 'batch' });
    expectAllowed(
      'rule 1: the second entry in each array',
      rule,
      batchJobs,
      request('get', 'pods'),
    );
    expectAllowed('rule 1: any combination of entries', rule, request('list', 'jobs'));
  });

  it('matches nothing for a missing or empty array', () => {
    const get = request('get', 'pods');
    expectDenied('rule 1: resources is missing', { verbs: ['get'], apiGroups: [''] }, get);
    expectDenied('rule 1: apiGroups is missing', { verbs: ['get'], resources: ['pods'] }, get);
    expectDenied('rule 1: apiGroups is empty', allow('get', 'pods', { apiGroups: [] }), get);
    expectDenied('rule 1: verbs is empty', allow('', 'pods'), get);
  });

  it('compares entries case-sensitively', () => {
    expectDenied("rule 1: GET isn't get", allow('GET', 'pods'), request('get', 'pods'));
    expectDenied("rule 1: Pods isn't pods", allow('get', 'Pods'), request('get', 'pods'));
  });

  it('ignores the namespace and the version', () => {
    const parts = { namespace: 'dev', apiVersion: 'v1beta1' };
    expectAllowed(
      'rule 1: namespace and version',
      allow('get', 'pods'),
      request('get', 'pods', parts),
    );
  });

  it("matches any verb with *, even one that doesn't exist yet", () => {
    const requests = [request('get', 'pods'), request('escalate', 'pods')];
    expectAllowed('rule 2: the verb *', allow('*', 'pods'), ...requests);
    expectDenied("rule 2: * doesn't match prefixes", allow('ge*', 'pods'), request('get', 'pods'));
    const last = allow('list *', 'jobs *', { apiGroups: ['batch', '*'] });
    expectAllowed('rule 2: * is last in each array', last, ...requests);
  });

  it('treats the core group like any other group', () => {
    const any = allow('get', 'pods', { apiGroups: ['*'] });
    const inApps = request('get', 'pods', { apiGroup: 'apps' });
    expectAllowed('rule 2: the group *', any, inApps, request('get', 'pods'));
    expectDenied("rule 2: '' doesn't mean any group", allow('get', 'pods'), inApps);
    const apps = allow('get', 'pods', { apiGroups: ['apps'] });
    expectDenied("rule 2: apps doesn't cover ''", apps, request('get', 'pods'));
  });

  it('requires a subresource to be listed explicitly', () => {
    expectDenied('rule 3: pods and pods/log', allow('get', 'pods'), request('get', 'pods/log'));
    expectAllowed('rule 3: pods/log', allow('get', 'pods/log'), request('get', 'pods/log'));
    expectDenied('rule 3: pods/log and pods', allow('get', 'pods/log'), request('get', 'pods'));
    expectDenied(
      'rule 3: pods/log, status',
      allow('get', 'pods/log'),
      request('get', 'pods/status'),
    );
    expectDenied('rule 3: log alone', allow('get', 'log'), request('get', 'pods/log'));
  });

  it('matches resources and subresources with *', () => {
    const requests = [request('get', 'pods'), request('get', 'pods/log')];
    expectAllowed('rule 4: the resource *', allow('get', '*'), ...requests);
  });

  it('matches the scale subresource of any resource with */scale, and nothing else', () => {
    const rule = allow('get', '*/scale');
    expectAllowed(
      'rule 4: */scale',
      rule,
      request('get', 'jobs/scale'),
      request('get', 'pods/scale'),
    );
    expectDenied('rule 4: no subresource', rule, request('get', 'jobs'), request('get', 'scale'));
    expectDenied(
      'rule 4: others',
      rule,
      request('get', 'jobs/status'),
      request('get', 'jobs/autoscale'),
    );
  });

  it('supports no other patterns', () => {
    expectDenied('rule 4: pods/*', allow('get', 'pods/*'), request('get', 'pods/log'));
    expectDenied('rule 4: pods/*', allow('get', 'pods/*'), request('get', 'pods'));
    expectDenied('rule 4: */*', allow('get', '*/*'), request('get', 'pods/log'));
    expectDenied('rule 4: po*', allow('get', 'po*'), request('get', 'pods'));
  });

  it('restricts a rule to its resourceNames', () => {
    const rule = allow('get', 'pods', { resourceNames: ['web', 'db'] });
    expectAllowed('rule 5: a listed name', rule, request('get', 'pods', { name: 'db' }));
    expectDenied('rule 5: a different name', rule, request('get', 'pods', { name: 'api' }));
    const named = request('get', 'pods', { name: 'web' });
    expectDenied('rule 5: other fields', rule, { ...named, verb: 'delete' });
    expectDenied('rule 5: other fields', rule, { ...named, resource: 'jobs' });
  });

  it('applies resourceNames even to a rule with *', () => {
    const rule = allow('*', '*', { apiGroups: ['*'], resourceNames: ['web'] });
    expectDenied(
      'rule 5: a different name',
      rule,
      request('get', 'pods', { name: 'db' }),
      request('get', 'pods/log', { name: 'db' }),
    );
    const logs = allow('get', '*/log', { resourceNames: ['web'] });
    expectDenied('rule 5: a different name', logs, request('get', 'pods/log', { name: 'db' }));
  });

  it("doesn't let * in one array cover the other arrays", () => {
    const inApps = request('get', 'pods/log', { apiGroup: 'apps' });
    expectDenied('rule 2: a different group', allow('*', '* */log'), inApps);
    expectDenied(
      'rule 2: a different verb',
      allow('list', '* */log', { apiGroups: ['*'] }),
      inApps,
    );
    expectDenied('rule 2: a different resource', allow('*', 'jobs', { apiGroups: ['*'] }), inApps);
  });

  it('matches a subresource only with its own resource, anywhere in the array', () => {
    expectDenied('rule 3: jobs/log', allow('get', 'jobs/log pods'), request('get', 'pods/log'));
    expectAllowed(
      'rule 4: the last entry',
      allow('get', 'pods */scale */log'),
      request('get', 'pods/log'),
      request('get', 'pods'),
    );
  });

  it('allows any name if resourceNames is empty', () => {
    const rule = allow('get list', 'pods', { resourceNames: [] });
    const named = request('get', 'pods', { name: 'web' });
    expectAllowed('rule 5: no names', rule, named, request('list', 'pods'));
  });

  it("doesn't allow a request with no name if resourceNames is set", () => {
    const rule = allow('*', 'pods', { resourceNames: ['web'] });
    const requests = ['create', 'list', 'watch', 'deletecollection'].map((verb) =>
      request(verb, 'pods'),
    );
    expectDenied('rule 5: no name in the request', rule, ...requests);
  });

  it('checks resourceNames against the name, whatever the verb', () => {
    const rule = allow('list watch', 'pods', { resourceNames: ['web'] });
    const named = request('list', 'pods', { name: 'web' });
    expectAllowed('rule 5: a list with metadata.name=web', rule, named);
    const exec = allow('create', 'pods/exec', { resourceNames: ['web'] });
    const shell = request('create', 'pods/exec', { name: 'web' });
    expectAllowed("rule 5: create on web's exec subresource", exec, shell);
    expectDenied('rule 5: on another Pod', exec, { ...shell, name: 'db' });
  });

  it('treats * and the empty string as ordinary names', () => {
    const rule = allow('get', 'pods', { resourceNames: ['*'] });
    expectDenied('rule 5: the name *', rule, request('get', 'pods', { name: 'web' }));
    expectDenied(
      "rule 5: the name ''",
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
    expectAllowed('rule 1: the last verb', allow(verbs, 'pods'), request('delete', 'pods'));
    const resourceNames = ['web', 'web-0', 'web-1', 'web-2', 'db'];
    const named = request('get', 'pods', { name: 'db' });
    expectAllowed('rule 5: the last name', allow('get', 'pods', { resourceNames }), named);
  });

  it("doesn't modify the rule or the request", () => {
    const input: [PolicyRule, RequestInfo] = [
      allow('list get', 'pods/log', { resourceNames: ['b', 'a'] }),
      request('get', 'pods/log', { name: 'a' }),
    ];
    expect(copyBack(ruleAllows, ...input).args).toEqual(structuredClone(input));
  });
}
