import { expect, it } from 'vitest';
import { fitsHost } from '#exercise/addons/ingress-router';

/** Tests which hosts a rule matches. */
export function testHosts(): void {
  it('matches a host only with the same host (rule 1)', () => {
    expect(fitsHost('shop.example', 'shop.example')).toBe(true);
    expect(fitsHost('shop.example', 'blog.example')).toBe(false);
    expect(
      fitsHost('shop.example', 'www.shop.example'),
      'The request has an extra label in front',
    ).toBe(false);
    expect(
      fitsHost('shop.example', 'shop.example.net'),
      'The request has an extra label at the end',
    ).toBe(false);
  });

  it('matches a wildcard with exactly one label (rule 2)', () => {
    expect(fitsHost('*.shop.example', 'www.shop.example')).toBe(true);
    expect(
      fitsHost('*.shop.example', 'shop.example'),
      'There is no label for the wildcard to match',
    ).toBe(false);
    expect(
      fitsHost('*.shop.example', 'a.b.shop.example'),
      'The wildcard would have to match two labels, a and b',
    ).toBe(false);
    expect(
      fitsHost('*.shop.example', 'my-shop2.shop.example'),
      'A label may contain digits and hyphens',
    ).toBe(true);
  });

  it('requires everything after the wildcard to be equal (rule 2)', () => {
    expect(fitsHost('*.shop.example', 'myshop.example'), 'The label myshop only ends in shop').toBe(
      false,
    );
    expect(fitsHost('*.shop.example', 'www.shop-example'), 'A dot matches only a dot').toBe(false);
    expect(fitsHost('*.shop.example', 'www.myshop.example')).toBe(false);
    expect(
      fitsHost('*.shop.example', 'www.shop.example.net'),
      'The request has an extra label at the end',
    ).toBe(false);
    expect(fitsHost('*.shop.example', 'www.blog.example')).toBe(false);
    expect(fitsHost('*.example', 'shop.example')).toBe(true);
  });

  it("ignores the case of the request's host (rule 1)", () => {
    expect(fitsHost('shop.example', 'Shop.EXAMPLE')).toBe(true);
    expect(
      fitsHost('*.shop.example', 'WWW.Shop.Example'),
      'The wildcard matches the label www',
    ).toBe(true);
  });

  it("ignores the request's port (rule 1)", () => {
    expect(fitsHost('shop.example', 'shop.example:80')).toBe(true);
    expect(fitsHost('shop.example', 'shop.example:18080')).toBe(true);
    expect(
      fitsHost('*.shop.example', 'www.shop.example:8080'),
      'The wildcard matches the label www',
    ).toBe(true);
    expect(fitsHost('shop.example', 'blog.example:80')).toBe(false);
  });

  it('matches every request with an empty host (rule 3)', () => {
    for (const host of ['shop.example', 'a.b.c.example:8080', '127.0.0.1:8080', 'localhost'])
      expect(fitsHost('', host)).toBe(true);
  });
}
