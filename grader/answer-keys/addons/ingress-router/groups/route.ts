import { expect, it } from 'vitest';
import { expectTarget, routeTo } from '../call-route.ts';
import { ingress } from '../objects.ts';

/**
 * Tests which backend a request is routed to. An Ingress is written as lines of
 * `pathType [host]/path service:port`, or `default service:port` for its default backend. `minute`
 * is its creation time, so lower is older. Rule numbers refer to the exercise's brief.md.
 */
export function testRouting(): void {
  it('sends a request to the Service of the most specific rule (rule 11)', () => {
    const ingresses = [
      ingress('rest', ['Prefix shop.example/ old:80']),
      ingress('shop', ['Prefix shop.example/cart web:80']),
    ];
    expectTarget(routeTo({ ingresses }, 'shop.example/cart'), {
      ingress: 'default/shop',
      service: 'default/web',
      port: 80,
    });
    expectTarget(routeTo({ ingresses }, 'shop.example/help'), {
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
    expect(
      routeTo({ ingresses }, 'shop.example/cart')?.ingress,
      'The class `office` belongs to another router. Compared: the ingress that route returned',
    ).toBe('default/shop');
    expectTarget(
      routeTo({ ingresses: ingresses.slice(1) }, 'shop.example/cart'),
      undefined,
      'The class `office` belongs to another router',
    );
  });

  it('uses an Ingress for as long as it exists (rule 11)', () => {
    const shop = ingress('shop', ['Prefix / web:80']);
    const metadata = { ...shop.metadata, deletionTimestamp: '2026-12-21T09:00:00Z' };
    expect(
      routeTo({ ingresses: [{ ...shop, metadata }] }, 'shop.example/')?.ingress,
      'The Ingress has a deletionTimestamp. Compared: the ingress that route returned',
    ).toBe('default/shop');
  });

  it('uses the default backend when no rule matches (rule 12)', () => {
    const ingresses = [ingress('shop', ['Prefix shop.example/cart web:80', 'default old:80'])];
    const expected = { ingress: 'default/shop', service: 'default/old', port: 80 };
    expectTarget(routeTo({ ingresses }, 'shop.example/help'), expected, 'No rule matches the path');
    expectTarget(routeTo({ ingresses }, 'blog.example/cart'), expected, 'No rule matches the host');
    expect(
      routeTo({ ingresses }, 'shop.example/cart')?.service,
      "A rule matches, so the default backend isn't used. Compared: the service that route returned",
    ).toBe('default/web');
  });

  it('prefers any matching rule to a default backend, even an older one (rule 12)', () => {
    const ingresses = [
      ingress('first', ['default old:80'], { minute: 1 }),
      ingress('second', ['Prefix / web:80'], { minute: 2 }),
    ];
    expect(
      routeTo({ ingresses }, 'shop.example/')?.ingress,
      'The Ingress `first` has only a default backend, and `second` has a matching rule. Compared: the ingress that route returned',
    ).toBe('default/second');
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
        'No rule matches. From oldest to newest, the Ingresses are `foreign` (not yours), `plain` (no default backend), `old` and `young`. Compared: the ingress that route returned',
      ).toBe('default/old');
  });

  it('chooses between default backends by age, not by host (rule 12)', () => {
    const ingresses = [
      ingress('blog', ['Prefix blog.example/ web:80', 'default old:80'], { minute: 1 }),
      ingress('shop', ['Prefix shop.example/cart web:80', 'default web:80'], { minute: 2 }),
    ];
    expect(
      routeTo({ ingresses }, 'shop.example/help')?.ingress,
      'No rule matches, and blog is older than shop. Compared: the ingress that route returned',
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
          `Rule ${line.startsWith('default') ? 12 : 9}: The Ingresses \`blue\` and \`green\` were created in the same second, before a-young. Compared: the ingress that route returned`,
        ).toBe('default/blue');
    }
  });

  it("ignores a default backend that isn't a Service (rule 12)", () => {
    const resource = { kind: 'Bucket', name: 'pictures' };
    const bucket = ingress('bucket', [], { minute: 1 });
    const ingresses = [
      { ...bucket, spec: { ...bucket.spec, defaultBackend: { resource } } },
      ingress('old', ['default old:80'], { minute: 2 }),
    ];
    expect(
      routeTo({ ingresses }, 'shop.example/')?.ingress,
      'The older Ingress, `bucket`, has a defaultBackend without a service. Compared: the ingress that route returned',
    ).toBe('default/old');
    expectTarget(routeTo({ ingresses: ingresses.slice(0, 1) }, 'shop.example/'), undefined);
  });

  it('returns undefined with no matching rule and no default backend (rule 12)', () => {
    const ingresses = [ingress('shop', ['Prefix shop.example/cart web:80'])];
    expect(
      routeTo({ ingresses }, 'shop.example/cart')?.service,
      'This rule matches. Compared: the service that route returned',
    ).toBe('default/web');
    expectTarget(routeTo({ ingresses }, 'shop.example/help'), undefined);
    expectTarget(routeTo({}, 'shop.example/'), undefined);
  });
}
