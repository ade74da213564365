import type { Service } from 'course/kit';
import { expect, it } from 'vitest';
import { route } from '#exercise/addons/ingress-router';
import { copyBack } from '#suite';
import { expectTarget, routeTo } from '../call-route.ts';
import { classes, ingress, old, request, serviceIn, web } from '../objects.ts';

/** Tests how `route` looks up a backend's Service and port (rules 13 and 14). */
export function testServices(): void {
  it('finds a port by number or by name (rule 14)', () => {
    const ingresses = [
      ingress('shop', [
        'Prefix /number web:8080',
        'Prefix /name web:admin',
        'Prefix /first web:http',
        'default web:admin',
      ]),
    ];
    expect(
      routeTo({ ingresses }, 'shop.example/number')?.port,
      'The rule asks for port 8080. Compared: the port that route returned',
    ).toBe(8080);
    expect(
      routeTo({ ingresses }, 'shop.example/name')?.port,
      'The rule asks for the port named admin, which is 8080 in the Service web. Compared: the port that route returned',
    ).toBe(8080);
    expect(
      routeTo({ ingresses }, 'shop.example/first')?.port,
      'The rule asks for the port named http. Compared: the port that route returned',
    ).toBe(80);
    expectTarget(
      routeTo({ ingresses }, 'shop.example/'),
      {
        ingress: 'default/shop',
        service: 'default/web',
        port: 8080,
      },
      'The default backend asks for the port named admin, which is 8080 in the Service web',
    );
  });

  it("returns no port number if the Service doesn't have that port (rule 14)", () => {
    const ingresses = [ingress('shop', ['Prefix /number web:81', 'Prefix /name web:https'])];
    const expected = { ingress: 'default/shop', service: 'default/web', port: undefined };
    expectTarget(
      routeTo({ ingresses }, 'shop.example/number'),
      expected,
      'The Service web has no port 81',
    );
    expectTarget(
      routeTo({ ingresses }, 'shop.example/name'),
      expected,
      'The Service web has no port named https',
    );
  });

  it("matches a number against the Service's port, not the Pods' port (rule 14)", () => {
    const ports = [
      { name: 'http', port: 80, targetPort: 8080 },
      { name: 'admin', port: 8080, targetPort: 9090 },
    ];
    const services = [{ metadata: { namespace: 'default', name: 'web' }, spec: { ports } }];
    const ingresses = [ingress('shop', ['Prefix /admin web:8080', 'Prefix /pods web:9090'])];
    const portOf = (path: string) => routeTo({ ingresses, services }, `shop.example${path}`)?.port;
    expect(
      portOf('/admin'),
      'The Service has port 8080, which is also the targetPort of port 80. Compared: the port that route returned',
    ).toBe(8080);
    expect(
      portOf('/pods'),
      '9090 is only the targetPort of port 8080. Compared: the port that route returned',
    ).toBeUndefined();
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
      'The Service port named http is 8080. For port 80, http is only the targetPort. Compared: the port that route returned',
    ).toBe(8080);
  });

  it('works with any type of Service (rule 14)', () => {
    const ingresses = [ingress('shop', ['Prefix / web:http'])];
    const portOf = (spec: Service['spec']) =>
      routeTo({ ingresses, services: [{ ...web, spec }] }, 'shop.example/')?.port;
    const http = { name: 'http', port: 80 };
    expect(
      portOf({ clusterIP: 'None', ports: [http] }),
      'The Service has clusterIP: None. Compared: the port that route returned',
    ).toBe(80);
    const ports = [{ ...http, nodePort: 30080 }];
    expect(
      portOf({ type: 'NodePort', ports }),
      'The Service also has a nodePort. Compared: the port that route returned',
    ).toBe(80);
  });

  it('handles a Service whose only port has no name (rule 14)', () => {
    const services = [
      { metadata: { namespace: 'default', name: 'web' }, spec: { ports: [{ port: 80 }] } },
    ];
    const ingresses = [
      ingress('shop', ['Prefix /right web:80', 'Prefix /number web:81', 'Prefix /name web:http']),
    ];
    const portOf = (path: string) => routeTo({ ingresses, services }, `shop.example${path}`)?.port;
    expect(portOf('/right'), 'Compared: the port that route returned').toBe(80);
    expect(
      portOf('/number'),
      'The backend has the port { number: 81 }, and the Service has the ports [{ port: 80 }]. Neither has a name. Compared: the port that route returned',
    ).toBe(undefined);
    expect(
      portOf('/name'),
      'The backend has the port { name: "http" }, and the Service has the ports [{ port: 80 }]. Compared: the port that route returned',
    ).toBe(undefined);
  });

  it('handles a Service with no ports (rule 14)', () => {
    const ingresses = [ingress('shop', ['Prefix / web:80'])];
    const expected = { ingress: 'default/shop', service: 'default/web', port: undefined };
    const { metadata = {} } = web;
    const external = { type: 'ExternalName', externalName: 'shop.example' };
    expectTarget(
      routeTo({ ingresses, services: [{ metadata, spec: external }] }, 'a.example/'),
      expected,
      'The Service has no spec.ports',
    );
    expectTarget(
      routeTo({ ingresses, services: [{ metadata }] }, 'a.example/'),
      expected,
      'The Service has no spec',
    );
  });

  it("returns the Service's name even if the Service is missing (rule 14)", () => {
    const ingresses = [
      ingress('shop', ['Prefix shop.example/cart new:80', 'Prefix / web:80', 'default old:80']),
    ];
    expectTarget(
      routeTo({ ingresses }, 'shop.example/cart'),
      {
        ingress: 'default/shop',
        service: 'default/new',
        port: undefined,
      },
      'The most specific rule names the Service `new`, which is missing',
    );
  });

  it("looks for the Service in the Ingress's namespace (rule 13)", () => {
    const ingresses = [ingress('shop', ['Prefix / web:http'], { namespace: 'team' })];
    const services = [web, serviceIn('team', 'web', 'http:81')];
    expect(
      routeTo({ ingresses, services }, 'shop.example/'),
      'Rule 13: The Ingress is in the namespace team. Compared: the result of route',
    ).toEqual({
      ingress: 'team/shop',
      service: 'team/web',
      port: 81,
    });
    expect(
      routeTo({ ingresses }, 'shop.example/'),
      'Rules 13 and 14: The Service web exists only in the default namespace. Compared: the result of route',
    ).toEqual({ ingress: 'team/shop', service: 'team/web', port: undefined });
  });

  it('uses Ingresses with the same name in different namespaces (rule 11)', () => {
    const ingresses = ['dev', 'live'].map((namespace) =>
      ingress('shop', [`Prefix ${namespace}.example/ web:80`], { namespace }),
    );
    expect(
      routeTo({ ingresses }, 'dev.example/')?.ingress,
      'Both Ingresses are named shop. Compared: the ingress that route returned',
    ).toBe('dev/shop');
    expect(
      routeTo({ ingresses }, 'live.example/')?.ingress,
      'Both Ingresses are named shop. Compared: the ingress that route returned',
    ).toBe('live/shop');
  });

  it("looks up a default backend's Service the same way as a rule's (rules 13 and 14)", () => {
    const ingresses = [ingress('shop', ['default web:http'], { namespace: 'team' })];
    const target = { ingress: 'team/shop', service: 'team/web' };
    const services = [web, serviceIn('team', 'web', 'http:81')];
    expect(
      routeTo({ ingresses, services }, 'shop.example/'),
      'Rules 13 and 14: The Ingress is in the namespace team. Compared: the result of route',
    ).toEqual({ ...target, port: 81 });
    expect(
      routeTo({ ingresses }, 'shop.example/'),
      'Rules 13 and 14: The Service web exists only in the default namespace. Compared: the result of route',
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
    expect(
      routeTo({ ingresses, services }, 'shop.example/')?.port,
      'Rules 14 and 13: The rule asks for the port http of dev/web, which is 80. Ports 81 to 85 belong to dev2/web, dev/web2, dev/we, http2 and htt. Compared: the port that route returned',
    ).toBe(80);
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
        'Compared: the objects after the call',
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
      'Compared: the objects after the call',
    ).toEqual(defaults);
  });
}
