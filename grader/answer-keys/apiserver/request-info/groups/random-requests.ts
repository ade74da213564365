import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { parseRequestInfo } from '#exercise/apiserver/request-info';
import { namespaces, objectNames, oneOf } from '#lifelike';
import * as reference from '#reference/apiserver/request-info';
import { callAll } from '#suite';

const names = oneOf([...objectNames, 'status', 'watch', 'namespaces', 'system:node', 'Admin']);
const resources = oneOf(['pods', 'namespaces', 'nodes', 'namespacequotas', 'watches']);

const path = fc
  .record({
    root: oneOf(['/api/v1', '/apis/apps/v1', '/apis/api/v1', '/apiserver/v1']),
    watch: oneOf(['', '', '/watch']),
    namespace: fc.option(oneOf(namespaces), { nil: '' }),
    resource: resources,
    below: fc.array(names, { maxLength: 3 }),
  })
  .map(({ root, watch, namespace, resource, below }) => {
    const namespacePath = namespace && `/namespaces/${namespace}`;
    const rest = below.map((each) => `/${encodeURIComponent(each)}`).join('');
    return `${root}${watch}${namespacePath}/${resource}${rest}`;
  });

const query = fc
  .record({
    watch: oneOf(['', 'watch=true', 'watch=0', 'watch=false', 'watch=']),
    selector: oneOf(['', 'metadata.name=web', 'metadata.name==web-10', 'metadata.name!=web']),
  })
  .map(({ watch, selector }) => {
    const terms = [watch, selector && `fieldSelector=${encodeURIComponent(selector)}`];
    const text = terms.filter(Boolean).join('&');
    return text && `?${text}`;
  });

const request = fc
  .tuple(oneOf(['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS']), path, query)
  .map(([method, urlPath, queryString]): [method: string, url: string] => [
    method,
    urlPath + queryString,
  ])
  // Skip legacy /watch/ paths with a name selector, because getting those wrong only produces
  // advice.
  .filter(([, url]) => !/\/v1\/watch\/.*metadata\.name%3D/.test(url));

/** Compares random requests with the reference solution (rules 1 to 9). */
export function testRandomRequests(): void {
  it('follows rules 1 to 9 for random requests', async () => {
    const property = fc.property(casesOf(request, 60), (requests) => {
      const results = callAll(requests.map((args) => ({ on: parseRequestInfo, args })));
      for (const [i, [method, url]] of requests.entries())
        expect(results[i], 'Rules 1 to 9').toEqual(reference.parseRequestInfo(method, url));
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
