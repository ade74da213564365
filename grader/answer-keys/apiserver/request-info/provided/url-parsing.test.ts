import { readUrl, selectedName } from 'course/kit';
import { describe, expect, it } from 'vitest';

describe('splitting a URL into its path, segments and query', () => {
  it.each([
    ['/api/v1/pods?watch=true', '/api/v1/pods', ['api', 'v1', 'pods'], 'true'],
    ['/api/v1/pods?watch', '/api/v1/pods', ['api', 'v1', 'pods'], ''],
    ['/api/v1/pods/?a=?', '/api/v1/pods/', ['api', 'v1', 'pods'], null],
    ['/a/system%3Anode', '/a/system%3Anode', ['a', 'system:node'], null],
    ['/a/100%', '/a/100%', ['a', '100%'], null],
    ['', '', [], null],
  ])('parses %j', (url, path, parts, watch) => {
    const parsed = readUrl(url);
    expect([parsed.path, parsed.parts, parsed.query.get('watch')]).toEqual([path, parts, watch]);
  });
});

describe("getting an object's name from a field selector", () => {
  it.each([
    ['metadata.name=web', 'web'],
    ['metadata.name==web', 'web'],
    ['status.phase=Running,metadata.name=web', 'web'],
    ['metadata.name!=web', ''],
    ['metadata.name=', ''],
    ['metadata.name=a/b', ''],
    ['metadata.name=..', ''],
    ['metadata.name=web,nonsense', ''],
    ['status.phase=Running', ''],
    [null, ''],
  ])('handles %j', (selector, name) => {
    expect(selectedName(selector)).toBe(name);
  });
});
