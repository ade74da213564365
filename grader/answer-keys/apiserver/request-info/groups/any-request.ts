import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { parseRequestInfo } from '#exercise/apiserver/request-info';
import { namespaces, objectNames, oneOf } from '#lifelike';
import * as reference from '#reference/apiserver/request-info';
import { batch } from '#suite';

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
    const inside = namespace && `/namespaces/${namespace}`;
    const rest = below.map((each) => `/${encodeURIComponent(each)}`).join('');
    return `${root}${watch}${inside}/${resource}${rest}`;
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
  .map(([method, where, what]): [method: string, url: string] => [method, where + what])
  // A name from the selector of an old watch only gets advice.
  .filter(([, url]) => !/\/v1\/watch\/.*metadata\.name%3D/.test(url));

/** All rules of the first three steps together, against the reference. */
export function readAnyRequest(): void {
  it('follows rules 1 to 9 for random requests', () => {
    const property = fc.property(casesOf(request, 60), (requests) => {
      const answers = batch(parseRequestInfo, requests);
      for (const [i, [method, url]] of requests.entries())
        expect(answers[i], `rules 1 to 9: ${method} ${url}`).toEqual({
          value: reference.parseRequestInfo(method, url),
        });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
