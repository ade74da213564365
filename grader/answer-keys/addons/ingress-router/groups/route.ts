import type { Service } from 'course/kit';
import { expect, it } from 'vitest';
import { type RouterObjects, route, type Target } from '#exercise/addons/ingress-router';
import { copyBack } from '#suite';
import { callRoute } from '../call-route.ts';
import { classes, ingress, request, service, serviceIn } from '../objects.ts';

const web = service('web', 'http:80', 'admin:8080');
const old = service('old', 'http:80');

/**
 * Tests which Service and port a request is routed to. An Ingress is written as lines of
 * `pathType [host]/path service:port`, or `default service:port` for its default backend. `minute`
 * is its creation time, so lower is older. Rule numbers refer to the exercise's brief.md.
 */
export function testRouting(): void {
  const routeTo = (objects: Partial<RouterObjects>, url: string): Target | undefined =>
    callRoute({ ingresses: [], classes, services: [web, old], ...objects }, request(url));

  it('sends a request to the Service of the most specific rule (rule 11)', () => {
    const ingresses = [
      ingress('rest', ['Prefix shop.example/ old:80']),
      ingress('shop', ['Prefix shop.example/cart web:80']),
    ];
    expect(routeTo({ ingresses }, 'shop.example/cart')).toEqual({
      ingress: 'default/shop',
      service: 'default/web',
      port: 80,
    });
    expect(routeTo({ ingresses }, 'shop.example/help')).toEqual({
      ingress: 'default/rest',
      service: 'default/old',
      port: 80,
    });
  });

  it('ignores the Ingresses of other routers (rule 11)', () => {
    const ingresses = [
      ingress('shop', ['Prefix shop.example/ web:80']),
      ingress('foreign', ['Exact shop.example/cart old:80'], { className: 'office' }),
    ];
    expect(routeTo({ ingresses }, 'shop.example/cart')?.ingress).toBe('default/shop');
    expect(routeTo({ ingresses: ingresses.slice(1) }, 'shop.example/cart')).toBeUndefined();
  });

  it('uses an Ingress for as long as it exists (rule 11)', () => {
    const shop = ingress('shop', ['Prefix / web:80']);
    const metadata = { ...shop.metadata, deletionTimestamp: '2026-12-21T09:00:00Z' };
    expect(
      routeTo({ ingresses: [{ ...shop, metadata }] }, 'shop.example/')?.ingress,
      'The Ingress has a deletionTimestamp',
    ).toBe('default/shop');
  });

  it('uses the default backend when no rule matches (rule 12)', () => {
    const ingresses = [ingress('shop', ['Prefix shop.example/cart web:80', 'default old:80'])];
    const expected = { ingress: 'default/shop', service: 'default/old', port: 80 };
    expect(routeTo({ ingresses }, 'shop.example/help')).toEqual(expected);
    expect(routeTo({ ingresses }, 'blog.example/cart')).toEqual(expected);
    expect(routeTo({ ingresses }, 'shop.example/cart')?.service).toBe('default/web');
  });

  it('prefers any matching rule to a default backend, even an older one (rule 12)', () => {
    const ingresses = [
      ingress('first', ['default old:80'], { minute: 1 }),
      ingress('second', ['Prefix / web:80'], { minute: 2 }),
    ];
    expect(routeTo({ ingresses }, 'shop.example/')?.ingress).toBe('default/second');
  });

  it('uses the default backend of your oldest Ingress that has one (rule 12)', () => {
    const ingresses = [
      ingress('young', ['default web:80'], { minute: 4 }),
      ingress('old', ['default old:80'], { minute: 3 }),
      ingress('plain', ['Prefix shop.example/ web:80'], { minute: 2 }),
      ingress('foreign', ['default web:80'], { minute: 1, className: 'office' }),
    ];
    for (const order of [ingresses, ingresses.toReversed()])
      expect(
        routeTo({ ingresses: order }, 'blog.example/')?.ingress,
        'From oldest to newest, the Ingresses are foreign, plain, old and young. The Ingress foreign is for another router, and plain has no default backend',
      ).toBe('default/old');
  });

  it('chooses between default backends by age, not by host (rule 12)', () => {
    const ingresses = [
      ingress('blog', ['Prefix blog.example/ web:80', 'default old:80'], { minute: 1 }),
      ingress('shop', ['Prefix shop.example/cart web:80', 'default web:80'], { minute: 2 }),
    ];
    expect(
      routeTo({ ingresses }, 'shop.example/help')?.ingress,
      'No rule matches, and blog is older than shop',
    ).toBe('default/blog');
  });

  it('breaks ties between rules or default backends by age, then by name (rules 9 and 12)', () => {
    for (const line of ['Prefix / web:80', 'default web:80']) {
      const ingresses = [
        ingress('a-young', [line], { minute: 2 }),
        ingress('green', [line], { minute: 1 }),
        ingress('blue', [line], { minute: 1 }),
      ];
      for (const order of [ingresses, ingresses.toReversed()])
        expect(
          routeTo({ ingresses: order }, 'shop.example/')?.ingress,
          'blue and green were created in the same second, before a-young',
        ).toBe('default/blue');
    }
  });

  it("looks up a default backend's Service the same way as a rule's (rules 13 and 14)", () => {
    const ingresses = [ingress('shop', ['default web:http'], { namespace: 'team' })];
    const target = { ingress: 'team/shop', service: 'team/web' };
    const services = [web, serviceIn('team', 'web', 'http:81')];
    expect(routeTo({ ingresses, services }, 'shop.example/')).toEqual({ ...target, port: 81 });
    expect(
      routeTo({ ingresses }, 'shop.example/'),
      'The Service web exists only in the default namespace',
    ).toEqual({ ...target, port: undefined });
  });

  it('distinguishes Service, namespace and port names that share a prefix (rules 13 and 14)', () => {
    const ingresses = [ingress('shop', ['Prefix / web:http'], { namespace: 'dev' })];
    const services = [
      serviceIn('dev2', 'web', 'http:81'),
      serviceIn('dev', 'web2', 'http:82'),
      serviceIn('dev', 'we', 'http:83'),
      serviceIn('dev', 'web', 'http2:84', 'htt:85', 'http:80'),
    ];
    expect(routeTo({ ingresses, services }, 'shop.example/')?.port).toBe(80);
  });

  it("ignores a default backend that isn't a Service (rule 12)", () => {
    const resource = { kind: 'Bucket', name: 'pictures' };
    const bucket = ingress('bucket', [], { minute: 1 });
    const ingresses = [
      { ...bucket, spec: { ...bucket.spec, defaultBackend: { resource } } },
      ingress('old', ['default old:80'], { minute: 2 }),
    ];
    expect(routeTo({ ingresses }, 'shop.example/')?.ingress).toBe('default/old');
    expect(routeTo({ ingresses: ingresses.slice(0, 1) }, 'shop.example/')).toBeUndefined();
  });

  it('returns undefined with no matching rule and no default backend (rule 12)', () => {
    const ingresses = [ingress('shop', ['Prefix shop.example/cart web:80'])];
    expect(routeTo({ ingresses }, 'shop.example/cart')?.service, 'This rule matches').toBe(
      'default/web',
    );
    expect(routeTo({ ingresses }, 'shop.example/help')).toBeUndefined();
    expect(routeTo({}, 'shop.example/')).toBeUndefined();
  });

  it("looks for the Service in the Ingress's namespace (rule 13)", () => {
    const ingresses = [ingress('shop', ['Prefix / web:http'], { namespace: 'team' })];
    const services = [web, serviceIn('team', 'web', 'http:81')];
    expect(routeTo({ ingresses, services }, 'shop.example/')).toEqual({
      ingress: 'team/shop',
      service: 'team/web',
      port: 81,
    });
    expect(
      routeTo({ ingresses }, 'shop.example/'),
      'The Service web exists only in the default namespace',
    ).toEqual({ ingress: 'team/shop', service: 'team/web', port: undefined });
  });

  it('uses Ingresses with the same name in different namespaces (rule 11)', () => {
    const ingresses = ['dev', 'live'].map((namespace) =>
      ingress('shop', [`Prefix ${namespace}.example/ web:80`], { namespace }),
    );
    expect(routeTo({ ingresses }, 'dev.example/')?.ingress, 'The first Ingress').toBe('dev/shop');
    expect(routeTo({ ingresses }, 'live.example/')?.ingress, 'The second Ingress').toBe(
      'live/shop',
    );
  });

  it('finds a port by number or by name (rule 14)', () => {
    const ingresses = [
      ingress('shop', [
        'Prefix /number web:8080',
        'Prefix /name web:admin',
        'Prefix /first web:http',
        'default web:admin',
      ]),
    ];
    expect(routeTo({ ingresses }, 'shop.example/number')?.port).toBe(8080);
    expect(routeTo({ ingresses }, 'shop.example/name')?.port).toBe(8080);
    expect(routeTo({ ingresses }, 'shop.example/first')?.port).toBe(80);
    expect(routeTo({ ingresses }, 'shop.example/'), 'The default backend').toEqual({
      ingress: 'default/shop',
      service: 'default/web',
      port: 8080,
    });
  });

  it("returns no port number if the Service doesn't have that port (rule 14)", () => {
    const ingresses = [ingress('shop', ['Prefix /number web:81', 'Prefix /name web:https'])];
    const expected = { ingress: 'default/shop', service: 'default/web', port: undefined };
    expect(routeTo({ ingresses }, 'shop.example/number')).toEqual(expected);
    expect(routeTo({ ingresses }, 'shop.example/name')).toEqual(expected);
  });

  it("matches a number against the Service's port, not the Pods' port (rule 14)", () => {
    const ports = [
      { name: 'http', port: 80, targetPort: 8080 },
      { name: 'admin', port: 8080, targetPort: 9090 },
    ];
    const services = [{ metadata: { namespace: 'default', name: 'web' }, spec: { ports } }];
    const ingresses = [ingress('shop', ['Prefix /admin web:8080', 'Prefix /pods web:9090'])];
    const portOf = (path: string) => routeTo({ ingresses, services }, `shop.example${path}`)?.port;
    expect(portOf('/admin'), 'The Service has port 8080').toBe(8080);
    expect(portOf('/pods'), 'Only the Pods have port 9090').toBeUndefined();
  });

  it("matches a name against the Service's port, not the Pods' port (rule 14)", () => {
    const ports = [
      { name: 'public', port: 80, targetPort: 'http' },
      { name: 'http', port: 8080, targetPort: 'admin' },
    ];
    const services = [{ ...web, spec: { ports } }];
    const ingresses = [ingress('shop', ['Prefix / web:http'])];
    expect(
      routeTo({ ingresses, services }, 'shop.example/')?.port,
      'The Service port named http is 8080. For port 80, http is only the targetPort',
    ).toBe(8080);
  });

  it('works with any type of Service (rule 14)', () => {
    const ingresses = [ingress('shop', ['Prefix / web:http'])];
    const portOf = (spec: Service['spec']) =>
      routeTo({ ingresses, services: [{ ...web, spec }] }, 'shop.example/')?.port;
    const http = { name: 'http', port: 80 };
    expect(portOf({ clusterIP: 'None', ports: [http] }), 'The Service has no address').toBe(80);
    const ports = [{ ...http, nodePort: 30080 }];
    expect(portOf({ type: 'NodePort', ports }), 'The Service also has a nodePort').toBe(80);
  });

  it('handles a Service whose only port has no name (rule 14)', () => {
    const services = [
      { metadata: { namespace: 'default', name: 'web' }, spec: { ports: [{ port: 80 }] } },
    ];
    const ingresses = [
      ingress('shop', ['Prefix /right web:80', 'Prefix /number web:81', 'Prefix /name web:http']),
    ];
    const portOf = (path: string) => routeTo({ ingresses, services }, `shop.example${path}`)?.port;
    expect(portOf('/right')).toBe(80);
    expect(
      portOf('/number'),
      'The Ingress specifies port 81, but the Service has only port 80',
    ).toBe(undefined);
    expect(portOf('/name'), 'The Ingress specifies the name http, but the port has no name').toBe(
      undefined,
    );
  });

  it('handles a Service with no ports (rule 14)', () => {
    const ingresses = [ingress('shop', ['Prefix / web:80'])];
    const expected = { ingress: 'default/shop', service: 'default/web', port: undefined };
    const { metadata = {} } = web;
    const external = { type: 'ExternalName', externalName: 'shop.example' };
    expect(routeTo({ ingresses, services: [{ metadata, spec: external }] }, 'a.example/')).toEqual(
      expected,
    );
    expect(routeTo({ ingresses, services: [{ metadata }] }, 'a.example/')).toEqual(expected);
  });

  it("returns the Service's name even if the Service is missing (rule 14)", () => {
    const ingresses = [
      ingress('shop', ['Prefix shop.example/cart new:80', 'Prefix / web:80', 'default old:80']),
    ];
    expect(routeTo({ ingresses }, 'shop.example/cart')).toEqual({
      ingress: 'default/shop',
      service: 'default/new',
      port: undefined,
    });
  });

  it("doesn't modify the objects", () => {
    const objects = {
      ingresses: [
        ingress('young', ['Prefix / web:80', 'default web:80'], { minute: 2 }),
        ingress('old', ['Exact /cart old:80', 'default old:80'], { minute: 1 }),
      ],
      classes,
      services: [web, old],
    };
    for (const host of ['shop.example/', 'shop.example/cart'])
      expect(
        copyBack(route, objects, request(host)).args[0],
        'Your code modified its arguments',
      ).toEqual(objects);
    const defaults = {
      ...objects,
      ingresses: objects.ingresses.map(({ metadata, spec }) => ({
        metadata,
        spec: { ...spec, rules: [] },
      })),
    };
    expect(
      copyBack(route, defaults, request('shop.example/')).args[0],
      'Your code modified its arguments',
    ).toEqual(defaults);
  });
}
