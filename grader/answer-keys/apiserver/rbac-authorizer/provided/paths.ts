import type { PolicyRule, RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { allow, allowPath, request, visit } from '../objects.ts';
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
    allows('the second URL', rule, visit('get', '/healthz'));
    refuses('another verb', rule, visit('post', '/healthz'));
    refuses('another path', rule, visit('get', '/healthz/etcd'), visit('get', '/metrics'));
    allows('the verb *', allowPath('*', '/version'), visit('post', '/version'));
  });

  it('resources say nothing about paths, paths nothing about resources', () => {
    refuses('resources for a path', allow('*', '*'), visit('get', '/healthz'));
    refuses('URLs for a resource', allowPath('*', '*'), request('get', 'pods'));
    const asked = request('get', 'pods');
    refuses('a path that is equal', allowPath('*', asked.path), asked);
  });

  it('a rule with both counts for both', () => {
    const rule = { ...allow('get', 'pods', { resourceNames: ['web'] }), nonResourceURLs: ['/a'] };
    allows('a path; names do not count', rule, visit('get', '/a'));
    allows('a resource', rule, request('get', 'pods', { name: 'web' }));
  });

  it('/a/* covers what is below /a, not /a itself', () => {
    const rule = allowPath('get', '/a/*');
    allows('/a/*', rule, visit('get', '/a/b'), visit('get', '/a/b/c'), visit('get', '/a/'));
    refuses('/a/*', rule, visit('get', '/a'), visit('get', '/ab'), visit('get', '/b/a/b'));
  });

  it('a * at the end is a beginning of texts, not of directories', () => {
    const rule = allowPath('get', '/a*');
    allows('/a*', rule, visit('get', '/a'), visit('get', '/abc'), visit('get', '/a/b'));
    refuses('/a*', rule, visit('get', '/b'));
    const several = allowPath('get', '/a**');
    allows('several * at the end', several, visit('get', '/a'), visit('get', '/ab'));
  });

  it('* alone covers all paths', () => {
    const rule = allowPath('get', '*');
    allows('*', rule, visit('get', '/'), visit('get', '/healthz/etcd'));
  });

  it('a * elsewhere is a character', () => {
    const rule = allowPath('get', '/*/b /*/c/*');
    refuses('a * in the middle', rule, visit('get', '/a/b'), visit('get', '/a/c/d'));
    allows('a * in the middle', rule, visit('get', '/*/b'), visit('get', '/*/c/d'));
  });
}
