import type { PolicyRule, RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { ruleAllows } from '#exercise/apiserver/rbac-authorizer';
import { advise, attachCalls, batch, copyBack } from '#suite';
import { mistakable } from '../mistakable-rules.ts';
import { allow, request } from '../objects.ts';
import { toldRules } from '../sentences.ts';

/** Calls `ruleAllows`. A failure shows this call alone, with the parts of the request that the rules name. */
function ask(rule: PolicyRule, asked: RequestInfo): boolean {
  const { verb, apiGroup, resource, subresource, name } = asked;
  attachCalls(() => [
    `ruleAllows(rule, request)\n  rule: ${toldRules([rule])}\n  request: verb: ${verb}, apiGroup: '${apiGroup}', resource: ${resource}, subresource: '${subresource}', name: '${name}'`,
  ]);
  return ruleAllows(rule, asked);
}

/** A rule allows these requests. */
function allows(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(ask(rule, each), why).toBe(true);
}

/** A rule does not allow any of these requests. */
function refuses(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(ask(rule, each), why).toBe(false);
}

/** A released solution takes no subresource for one without a name, so this gets advice and passes. */
function adviseOnEmptySubresource(): void {
  const [answer] = batch(ruleAllows, [[allow('get', '*/'), request('get', 'pods')]]);
  if ('value' in answer! && answer.value === false) return;
  advise(
    "A rule for the resources ['*/'] must not allow a request for pods. An entry that begins with */ fits only a request that has a subresource (rule 4).",
  );
}

/** Rules 1 to 5. */
export function resources(): void {
  it('verb, group and resource must all fit', () => {
    const rule = allow('get', 'pods');
    allows('rule 1: all parts fit', rule, request('get', 'pods'));
    refuses('rule 1: another verb', rule, request('list', 'pods'));
    refuses('rule 1: another resource', rule, request('get', 'jobs'));
    refuses('rule 1: another group', rule, request('get', 'pods', { apiGroup: 'apps' }));
  });

  it('one entry of each list is enough, in any combination', () => {
    const rule = allow('get list', 'pods jobs', { apiGroups: ['', 'batch'] });
    const batchJobs = request('list', 'jobs', { apiGroup: 'batch' });
    allows('rule 1: the second entry of each list', rule, batchJobs, request('get', 'pods'));
    allows('rule 1: entries are combined freely', rule, request('list', 'jobs'));
  });

  it('an absent or empty list fits nothing', () => {
    const get = request('get', 'pods');
    refuses('rule 1: resources is absent', { verbs: ['get'], apiGroups: [''] }, get);
    refuses('rule 1: apiGroups is absent', { verbs: ['get'], resources: ['pods'] }, get);
    refuses('rule 1: apiGroups is empty', allow('get', 'pods', { apiGroups: [] }), get);
    refuses('rule 1: verbs is empty', allow('', 'pods'), get);
  });

  it('capitals count', () => {
    refuses('rule 1: GET is not get', allow('GET', 'pods'), request('get', 'pods'));
    refuses('rule 1: Pods is not pods', allow('get', 'Pods'), request('get', 'pods'));
  });

  it('neither namespace nor version count', () => {
    const parts = { namespace: 'dev', apiVersion: 'v1beta1' };
    allows('rule 1: namespace and version', allow('get', 'pods'), request('get', 'pods', parts));
  });

  it('* as verb covers all verbs, also those yet to be invented', () => {
    const requests = [request('get', 'pods'), request('escalate', 'pods')];
    allows('rule 2: the verb *', allow('*', 'pods'), ...requests);
    refuses('rule 2: * is not a beginning', allow('ge*', 'pods'), request('get', 'pods'));
    const last = allow('list *', 'jobs *', { apiGroups: ['batch', '*'] });
    allows('rule 2: * stands last in each list', last, ...requests);
  });

  it('the core group is a group like others', () => {
    const any = allow('get', 'pods', { apiGroups: ['*'] });
    const inApps = request('get', 'pods', { apiGroup: 'apps' });
    allows('rule 2: the group *', any, inApps, request('get', 'pods'));
    refuses("rule 2: '' is not any group", allow('get', 'pods'), inApps);
    const apps = allow('get', 'pods', { apiGroups: ['apps'] });
    refuses("rule 2: apps does not cover ''", apps, request('get', 'pods'));
  });

  it('a subresource must be named', () => {
    refuses('rule 3: pods and pods/log', allow('get', 'pods'), request('get', 'pods/log'));
    allows('rule 3: pods/log', allow('get', 'pods/log'), request('get', 'pods/log'));
    refuses('rule 3: pods/log and pods', allow('get', 'pods/log'), request('get', 'pods'));
    refuses('rule 3: pods/log, status', allow('get', 'pods/log'), request('get', 'pods/status'));
    refuses('rule 3: log alone', allow('get', 'log'), request('get', 'pods/log'));
  });

  it('* covers resources and subresources', () => {
    const requests = [request('get', 'pods'), request('get', 'pods/log')];
    allows('rule 4: the resource *', allow('get', '*'), ...requests);
  });

  it('*/scale covers that subresource of every resource, and nothing else', () => {
    const rule = allow('get', '*/scale');
    allows('rule 4: */scale', rule, request('get', 'jobs/scale'), request('get', 'pods/scale'));
    refuses('rule 4: no subresource', rule, request('get', 'jobs'), request('get', 'scale'));
    refuses(
      'rule 4: others',
      rule,
      request('get', 'jobs/status'),
      request('get', 'jobs/autoscale'),
    );
  });

  it('there are no other patterns', () => {
    refuses('rule 4: pods/*', allow('get', 'pods/*'), request('get', 'pods/log'));
    refuses('rule 4: pods/*', allow('get', 'pods/*'), request('get', 'pods'));
    refuses('rule 4: */*', allow('get', '*/*'), request('get', 'pods/log'));
    refuses('rule 4: po*', allow('get', 'po*'), request('get', 'pods'));
  });

  it('resource names restrict a rule to these', () => {
    const rule = allow('get', 'pods', { resourceNames: ['web', 'db'] });
    allows('rule 5: a listed name', rule, request('get', 'pods', { name: 'db' }));
    refuses('rule 5: another name', rule, request('get', 'pods', { name: 'api' }));
    const named = request('get', 'pods', { name: 'web' });
    refuses('rule 5: other parts', rule, { ...named, verb: 'delete' });
    refuses('rule 5: other parts', rule, { ...named, resource: 'jobs' });
  });

  it('resource names also restrict a rule with *', () => {
    const rule = allow('*', '*', { apiGroups: ['*'], resourceNames: ['web'] });
    refuses(
      'rule 5: another name',
      rule,
      request('get', 'pods', { name: 'db' }),
      request('get', 'pods/log', { name: 'db' }),
    );
    const logs = allow('get', '*/log', { resourceNames: ['web'] });
    refuses('rule 5: another name', logs, request('get', 'pods/log', { name: 'db' }));
  });

  it('* in one list does not stand for the other lists', () => {
    const inApps = request('get', 'pods/log', { apiGroup: 'apps' });
    refuses('rule 2: another group', allow('*', '* */log'), inApps);
    refuses('rule 2: another verb', allow('list', '* */log', { apiGroups: ['*'] }), inApps);
    refuses('rule 2: another resource', allow('*', 'jobs', { apiGroups: ['*'] }), inApps);
  });

  it('a subresource belongs to its resource, and its entry can stand anywhere', () => {
    refuses('rule 3: jobs/log', allow('get', 'jobs/log pods'), request('get', 'pods/log'));
    allows(
      'rule 4: the last entry',
      allow('get', 'pods */scale */log'),
      request('get', 'pods/log'),
      request('get', 'pods'),
    );
  });

  it('an empty list of names restricts nothing', () => {
    const rule = allow('get list', 'pods', { resourceNames: [] });
    const named = request('get', 'pods', { name: 'web' });
    allows('rule 5: no names', rule, named, request('list', 'pods'));
  });

  it('with names, a request without a name is not allowed', () => {
    const rule = allow('*', 'pods', { resourceNames: ['web'] });
    const requests = ['create', 'list', 'watch', 'deletecollection'].map((verb) =>
      request(verb, 'pods'),
    );
    refuses('rule 5: no name in the request', rule, ...requests);
  });

  it('the name decides, not the verb', () => {
    const rule = allow('list watch', 'pods', { resourceNames: ['web'] });
    const named = request('list', 'pods', { name: 'web' });
    allows('rule 5: a list with metadata.name=web', rule, named);
    const exec = allow('create', 'pods/exec', { resourceNames: ['web'] });
    const shell = request('create', 'pods/exec', { name: 'web' });
    allows('rule 5: a create of the subresource exec of web', exec, shell);
    refuses('rule 5: of another Pod', exec, { ...shell, name: 'db' });
  });

  it('* and the empty text are no patterns among names', () => {
    const rule = allow('get', 'pods', { resourceNames: ['*'] });
    refuses('rule 5: the name *', rule, request('get', 'pods', { name: 'web' }));
    refuses(
      "rule 5: the name ''",
      { ...rule, resourceNames: [''] },
      request('get', 'pods', { name: 'web' }),
    );
  });

  it('no entry stands for another one', () => {
    const answers = batch(
      ruleAllows,
      mistakable.map(({ rule, asked }) => [rule, asked]),
    );
    const wrong = mistakable.find(
      (_, i) => !('value' in answers[i]!) || answers[i].value !== false,
    );
    // Asked alone, so that a learner reads one small case.
    if (wrong) refuses(wrong.why, wrong.rule, wrong.asked);
    adviseOnEmptySubresource();
  });

  it('every entry counts, also the last of many', () => {
    const verbs = 'get list watch create update patch delete';
    allows('rule 1: the last verb', allow(verbs, 'pods'), request('delete', 'pods'));
    const resourceNames = ['web', 'web-0', 'web-1', 'web-2', 'db'];
    const named = request('get', 'pods', { name: 'db' });
    allows('rule 5: the last name', allow('get', 'pods', { resourceNames }), named);
  });

  it('the rule and the request are not changed', () => {
    const given: [PolicyRule, RequestInfo] = [
      allow('list get', 'pods/log', { resourceNames: ['b', 'a'] }),
      request('get', 'pods/log', { name: 'a' }),
    ];
    expect(copyBack(ruleAllows, ...given).args).toEqual(structuredClone(given));
  });
}
