import type { Ingress, IngressClass, Service } from 'course/kit';
import * as fc from 'fast-check';
import { it } from 'vitest';
import { casesOf } from '#cases';
import { route, type Target } from '#exercise/addons/ingress-router';
import { objectNames, oneOf } from '#lifelike';
import * as reference from '#reference/addons/ingress-router';
import { attachCalls, callAll } from '#suite';
import { expectTarget, formatRouteCall } from '../call-route.ts';
import { classes, ingress, request, serviceIn } from '../objects.ts';

/** The arguments for the `ingress` builder, and the requests to route. */
interface Case {
  readonly ingresses: readonly (readonly [
    name: string,
    lines: readonly string[],
    options: { readonly namespace: string; readonly minute: number; readonly className: string },
  ])[];
  readonly requests: readonly string[];
}

const controller = 'course.example/router';
const manyClasses: IngressClass[] = [
  { metadata: { name: 'public-old' }, spec: { controller: `${controller}-old` } },
  ...classes,
  { metadata: { name: 'constructor' }, spec: { controller } },
];
const services: Service[] = ['default', 'dev', 'dev2'].flatMap((namespace, i) => [
  serviceIn(namespace, 'web2', 'http:82'),
  serviceIn(namespace, 'web', `http:${80 + i}`, 'admin:3000', 'http2:18080'),
]);

const ruleHosts = [
  ...['shop.example', '*.shop.example', '', '*.example', 'myshop.example', 'shop.example.net'],
];
const rulePaths = ['/', '/cart', '/carts', '/cart/pay', '/v1.0', '/a+b', '/v1.0/a/b/c/d/e'];
const anyRule = fc
  .tuple(
    ...[oneOf(['Prefix', 'Exact', 'ImplementationSpecific']), oneOf(ruleHosts), oneOf(rulePaths)],
    ...[oneOf(['web', 'web2', 'we']), oneOf(['80', '3000', 'http', 'http2', '18080', '81'])],
  )
  .map(([type, host, path, serviceName, port]) => `${type} ${host}${path} ${serviceName}:${port}`);
const anyLine = fc.oneof(
  { weight: 9, arbitrary: anyRule },
  { weight: 1, arbitrary: oneOf(['default web:80', 'default web2:http']) },
);
const anyOptions = fc.record({
  namespace: oneOf(['default', 'dev', 'dev2']),
  minute: fc.integer({ min: 0, max: 3 }),
  className: oneOf(['public', 'public', 'public', 'constructor', 'public-old', 'publi']),
});
const anyRequest = fc
  .tuple(
    oneOf([
      ...['shop.example', 'www.shop.example', 'Shop.Example:18080', 'www.myshop.example'],
      ...['my-shop2.shop.example:30080', 'www.shop.example.net', 'a.b.shop.example'],
    ]),
    oneOf([
      ...['/', '/cart', '/cart/', '/cart/pay?to=/carts', '/carts/', '/v1.0/a/b/c/d/e/f'],
      ...['/v1.0/a/b/c/d/f', '/v1x0', '/a+b', '/aab', '/100%', '/cart%2Fpay'],
    ]),
  )
  .map((parts) => parts.join(''));
const anyCase: fc.Arbitrary<Case> = fc.record({
  ingresses: fc.uniqueArray(
    fc.tuple(oneOf(objectNames), fc.array(anyLine, { minLength: 1, maxLength: 6 }), anyOptions),
    // Names are unique, because the rules define no tiebreaker for Ingresses with the same name.
    { selector: ([name]) => name, maxLength: 8 },
  ),
  requests: fc.array(anyRequest, { minLength: 1, maxLength: 3 }),
});

/** Tests random clusters in which many hosts, paths and names share a prefix (all rules). */
export function testRandomClusters(): void {
  it('routes random requests with random Ingresses', async () => {
    const property = fc.property(casesOf(anyCase, 20), (cases) => {
      const calls = cases.flatMap(({ ingresses, requests }) => {
        const built: Ingress[] = ingresses.map((each) => ingress(...each));
        const objects = { ingresses: built, classes: manyClasses, services };
        return requests.map((text) => [objects, request(text)] as const);
      });
      const targets = callAll(calls.map((args) => ({ on: route, args })));
      for (const [i, args] of calls.entries()) {
        attachCalls(() => [formatRouteCall(...args)]);
        expectTarget(
          targets[i] as Target | undefined,
          reference.route(...args),
          'Your classes are public and constructor',
        );
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
