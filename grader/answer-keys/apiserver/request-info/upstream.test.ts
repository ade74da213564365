import { describe, expect, it } from 'vitest';
import { findPath, parseRequestInfo } from './reference.ts';
import { pathCases, resourceCases, selectorCases, wordCases } from './upstream-cases.ts';

describe('the reference solution agrees with the Kubernetes test tables', () => {
  it.each(resourceCases)('$request', ({ request, ...expected }) => {
    const [method = '', url = ''] = request.split(' ');
    const info = parseRequestInfo(method, url);
    const { verb, apiGroup, apiVersion, namespace, resource, subresource, name } = info;
    expect({
      verb,
      namespace,
      name,
      groupVersion: [apiGroup, apiVersion].filter(Boolean).join('/'),
      resource: [resource, subresource].filter(Boolean).join('/'),
    }).toEqual(expected);
    expect(info.isResourceRequest).toBe(true);
  });

  it.each(pathCases)('sets isResourceRequest for %j to %s', (path, isResource) => {
    expect(parseRequestInfo('GET', path).isResourceRequest).toBe(isResource);
  });

  it.each(selectorCases)('parses the query %j as name %j and verb %s', (query, name, verb) => {
    const info = parseRequestInfo('GET', `/apis/group/version/resource${query}`);
    expect(info).toMatchObject({ name, verb });
  });

  it.each(wordCases)('resolves $word to $path', ({ word, path, lists }) => {
    expect(findPath(lists, word, '', '')).toBe(path);
  });
});
