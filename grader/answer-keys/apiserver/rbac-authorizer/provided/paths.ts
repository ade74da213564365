import type { PolicyRule, RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { allow, allowPath, pathRequest, request } from '../objects.ts';
import { ruleAllows } from '../reference.ts';

/** A rule allows these requests. */
function allows(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(ruleAllows(rule, each), why).toBe(true);
}

/** A rule does not allow any of these requests. */
function refuses(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(ruleAllows(rule, each), why).toBe(false);
}

export function paths(): void {
  it('a path is allowed by a rule with this path and this verb', () => {
    const rule = allowPath('get', '/version /healthz');
    allows('the second URL', rule, pathRequest('get', '/healthz'));
    refuses('another verb', rule, pathRequest('post', '/healthz'));
    refuses(
      'another path',
      rule,
      pathRequest('get', '/healthz/etcd'),
      pathRequest('get', '/metrics'),
    );
    allows('the verb *', allowPath('*', '/version'), pathRequest('post', '/version'));
  });

  it('resources say nothing about paths, paths nothing about resources', () => {
    refuses('resources for a path', allow('*', '*'), pathRequest('get', '/healthz'));
    refuses('URLs for a resource', allowPath('*', '*'), request('get', 'pods'));
    const asked = request('get', 'pods');
    refuses('a path that is equal', allowPath('*', asked.path), asked);
  });

  it('a rule with both counts for both', () => {
    const rule = { ...allow('get', 'pods', { resourceNames: ['web'] }), nonResourceURLs: ['/a'] };
    allows('a path; names do not count', rule, pathRequest('get', '/a'));
    allows('a resource', rule, request('get', 'pods', { name: 'web' }));
  });

  it('/a/* covers what is below /a, not /a itself', () => {
    const rule = allowPath('get', '/a/*');
    allows(
      '/a/*',
      rule,
      pathRequest('get', '/a/b'),
      pathRequest('get', '/a/b/c'),
      pathRequest('get', '/a/'),
    );
    refuses(
      '/a/*',
      rule,
      pathRequest('get', '/a'),
      pathRequest('get', '/ab'),
      pathRequest('get', '/b/a/b'),
    );
  });

  it('a * at the end is a beginning of texts, not of directories', () => {
    const rule = allowPath('get', '/a*');
    allows(
      '/a*',
      rule,
      pathRequest('get', '/a'),
      pathRequest('get', '/abc'),
      pathRequest('get', '/a/b'),
    );
    refuses('/a*', rule, pathRequest('get', '/b'));
    const several = allowPath('get', '/a**');
    allows('several * at the end', several, pathRequest('get', '/a'), pathRequest('get', '/ab'));
  });

  it('* alone covers all paths', () => {
    const rule = allowPath('get', '*');
    allows('*', rule, pathRequest('get', '/'), pathRequest('get', '/healthz/etcd'));
  });

  it('a * elsewhere is a character', () => {
    const rule = allowPath('get', '/*/b /*/c/*');
    refuses('a * in the middle', rule, pathRequest('get', '/a/b'), pathRequest('get', '/a/c/d'));
    allows('a * in the middle', rule, pathRequest('get', '/*/b'), pathRequest('get', '/*/c/d'));
  });
}
