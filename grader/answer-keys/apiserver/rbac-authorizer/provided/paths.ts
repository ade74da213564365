import type { PolicyRule, RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { allow, allowPath, pathRequest, request } from '../objects.ts';
import { ruleAllows } from '../reference.ts';

function expectAllowed(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(ruleAllows(rule, each), why).toBe(true);
}

function expectDenied(why: string, rule: PolicyRule, ...requests: RequestInfo[]): void {
  for (const each of requests) expect(ruleAllows(rule, each), why).toBe(false);
}

/** Tests rules for non-resource URLs, such as /healthz. */
export function testPaths(): void {
  it('allows a request if both the path and the verb match', () => {
    const rule = allowPath('get', '/version /healthz');
    expectAllowed('the second URL', rule, pathRequest('get', '/healthz'));
    expectDenied('another verb', rule, pathRequest('post', '/healthz'));
    expectDenied(
      'another path',
      rule,
      pathRequest('get', '/healthz/etcd'),
      pathRequest('get', '/metrics'),
    );
    expectAllowed('the verb *', allowPath('*', '/version'), pathRequest('post', '/version'));
  });

  it("doesn't apply resource rules to paths, or path rules to resources", () => {
    expectDenied('resources for a path', allow('*', '*'), pathRequest('get', '/healthz'));
    expectDenied('URLs for a resource', allowPath('*', '*'), request('get', 'pods'));
    const getPods = request('get', 'pods');
    expectDenied("the resource's own path", allowPath('*', getPods.path), getPods);
  });

  it('applies a rule with resources and paths to both', () => {
    const rule = { ...allow('get', 'pods', { resourceNames: ['web'] }), nonResourceURLs: ['/a'] };
    expectAllowed('a path, ignoring resourceNames', rule, pathRequest('get', '/a'));
    expectAllowed('a resource', rule, request('get', 'pods', { name: 'web' }));
  });

  it('matches paths under /a with /a/*, but not /a itself', () => {
    const rule = allowPath('get', '/a/*');
    expectAllowed(
      '/a/*',
      rule,
      pathRequest('get', '/a/b'),
      pathRequest('get', '/a/b/c'),
      pathRequest('get', '/a/'),
    );
    expectDenied(
      '/a/*',
      rule,
      pathRequest('get', '/a'),
      pathRequest('get', '/ab'),
      pathRequest('get', '/b/a/b'),
    );
  });

  it('treats a trailing * as a string prefix, not a directory prefix', () => {
    const rule = allowPath('get', '/a*');
    expectAllowed(
      '/a*',
      rule,
      pathRequest('get', '/a'),
      pathRequest('get', '/abc'),
      pathRequest('get', '/a/b'),
    );
    expectDenied('/a*', rule, pathRequest('get', '/b'));
    const several = allowPath('get', '/a**');
    expectAllowed(
      'several * at the end',
      several,
      pathRequest('get', '/a'),
      pathRequest('get', '/ab'),
    );
  });

  it('matches every path with *', () => {
    const rule = allowPath('get', '*');
    expectAllowed('*', rule, pathRequest('get', '/'), pathRequest('get', '/healthz/etcd'));
  });

  it('treats a * in the middle of a path literally', () => {
    const rule = allowPath('get', '/*/b /*/c/*');
    expectDenied(
      'a * in the middle',
      rule,
      pathRequest('get', '/a/b'),
      pathRequest('get', '/a/c/d'),
    );
    expectAllowed(
      'a * in the middle',
      rule,
      pathRequest('get', '/*/b'),
      pathRequest('get', '/*/c/d'),
    );
  });
}
