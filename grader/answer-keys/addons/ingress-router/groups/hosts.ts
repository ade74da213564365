import { expect, it } from 'vitest';
import { fitsHost } from '#exercise/addons/ingress-router';

/** Checks which hosts a rule fits. */
export function checkHosts(): void {
  it('a host fits only the same host (rule 1)', () => {
    expect(fitsHost('shop.example', 'shop.example')).toBe(true);
    expect(fitsHost('shop.example', 'blog.example')).toBe(false);
    expect(fitsHost('shop.example', 'www.shop.example'), 'The request has one label more').toBe(
      false,
    );
    expect(fitsHost('shop.example', 'shop.example.net'), 'The request goes on').toBe(false);
  });

  it('capital letters in the request do not matter (rule 1)', () => {
    expect(fitsHost('shop.example', 'Shop.EXAMPLE')).toBe(true);
    expect(fitsHost('*.shop.example', 'WWW.Shop.Example')).toBe(true);
  });

  it('the port of the request does not matter (rule 1)', () => {
    expect(fitsHost('shop.example', 'shop.example:80')).toBe(true);
    expect(fitsHost('shop.example', 'shop.example:18080')).toBe(true);
    expect(fitsHost('*.shop.example', 'www.shop.example:8080')).toBe(true);
    expect(fitsHost('shop.example', 'blog.example:80')).toBe(false);
  });

  it('a star stands for exactly one label (rule 2)', () => {
    expect(fitsHost('*.shop.example', 'www.shop.example')).toBe(true);
    expect(fitsHost('*.shop.example', 'shop.example'), 'There is no label for the star').toBe(
      false,
    );
    expect(fitsHost('*.shop.example', 'a.b.shop.example'), 'There are two labels').toBe(false);
    expect(fitsHost('*.shop.example', 'my-shop2.shop.example')).toBe(true);
  });

  it('after the star, the rest must be the same (rule 2)', () => {
    expect(fitsHost('*.shop.example', 'myshop.example'), 'The label before it is longer').toBe(
      false,
    );
    expect(fitsHost('*.shop.example', 'www.shop-example'), 'A dot is only a dot').toBe(false);
    expect(fitsHost('*.shop.example', 'www.myshop.example')).toBe(false);
    expect(fitsHost('*.shop.example', 'www.shop.example.net'), 'The request goes on').toBe(false);
    expect(fitsHost('*.shop.example', 'www.blog.example')).toBe(false);
    expect(fitsHost('*.example', 'shop.example')).toBe(true);
  });

  it('an empty host fits every request (rule 3)', () => {
    for (const host of ['shop.example', 'a.b.c.example:8080', '127.0.0.1:8080', 'localhost'])
      expect(fitsHost('', host), `The request is for '${host}'`).toBe(true);
  });
}
