import { describe, expect, it } from 'vitest';
import { classes, ingress, request } from './objects.ts';
import { route } from './reference.ts';
import { upstreamCases } from './upstream-cases.ts';

describe('the reference solution agrees with the documentation and the tests of real routers', () => {
  for (const { origin, ingresses, requests } of upstreamCases)
    describe(origin, () => {
      const objects = {
        ingresses: Object.entries(ingresses).map(([name, lines], minute) =>
          ingress(name, lines, { minute }),
        ),
        classes,
        services: [],
      };
      for (const [url, service] of Object.entries(requests))
        it(`${url}: ${service}`, () => {
          const target = route(objects, request(url));
          expect(target?.service ?? 'default/none').toBe(`default/${service}`);
        });
    });
});
