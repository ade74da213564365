import { expect, it } from 'vitest';
import { fitsPath } from '#exercise/addons/ingress-router';
import { attachCalls, callAll } from '#suite';

/** Tests which paths a rule matches. */
export function testPaths(): void {
  const expectAll =
    (expected: boolean) =>
    (pathType: string, path: string, ...requests: string[]) => {
      const results = callAll(
        requests.map((each) => ({ on: fitsPath, args: [pathType, path, each] })),
      );
      const wrong = results.findIndex((result) => result !== expected);
      if (wrong < 0) return;
      const request = requests[wrong];
      attachCalls(() => [`fitsPath("${pathType}", "${path}", "${request}")`]);
      expect(
        results[wrong],
        `The rule's path is "${path}", and the request is for "${request}". Compared: the result of fitsPath`,
      ).toBe(expected);
    };
  const expectMatch = expectAll(true);
  const expectNoMatch = expectAll(false);

  it('matches only the identical path with Exact (rule 5)', () => {
    expectMatch('Exact', '/cart', '/cart');
    expectNoMatch('Exact', '/cart', '/', '/carts', '/cart/pay');
    expectNoMatch('Exact', '/', '//cart');
  });

  it('treats case and a trailing slash as significant with Exact (rule 5)', () => {
    expectNoMatch('Exact', '/cart', '/Cart', '/cart/');
    expectMatch('Exact', '/cart/', '/cart/');
    expectNoMatch('Exact', '/cart/', '/cart');
  });

  it('matches the path and everything under it with Prefix (rule 6)', () => {
    expectMatch('Prefix', '/cart', '/cart', '/cart/', '/cart/pay', '/cart/pay/card');
    expectNoMatch('Prefix', '/cart', '/', '/help');
    expectMatch('Prefix', '/cart/pay', '/cart/pay/card');
    expectNoMatch('Prefix', '/cart/pay', '/cart', '/pay');
    expectNoMatch('Prefix', '/cart', '/old/cart', '/old/cart/pay');
  });

  it('compares whole segments with Prefix (rule 6)', () => {
    expectNoMatch('Prefix', '/cart', '/carts', '/cart-old/pay', '/Cart');
    expectNoMatch('Prefix', '/cart/pay', '/cart/payment');
  });

  it("ignores the rule's trailing slash with Prefix (rule 6)", () => {
    expectMatch('Prefix', '/cart/', '/cart', '/cart/', '/cart/pay');
    expectNoMatch('Prefix', '/cart/', '/carts');
  });

  it('compares every segment of a path literally (rule 6)', () => {
    expectNoMatch('Prefix', '/cart', '/cart%2Fpay');
    expectNoMatch('Prefix', '/a+b', '/aab');
    expectMatch('Prefix', '/a/b/c/d/e/f', '/a/b/c/d/e/f/g');
    expectNoMatch('Prefix', '/a/b/c/d/e/f', '/a/b/c/d/e/g', '/a/b/c/d/f/e');
  });

  it('treats any other pathType like Prefix (rule 6)', () => {
    expectMatch('ImplementationSpecific', '/cart', '/cart', '/cart/pay');
    expectNoMatch('ImplementationSpecific', '/cart', '/carts');
  });

  it('ignores the query string (rule 4)', () => {
    expectMatch('Exact', '/cart', '/cart?size=7', '/cart?', '/cart?back=/help?');
    expectNoMatch('Exact', '/cart', '/cart/?size=7');
    expectMatch('Prefix', '/cart', '/cart?size=7', '/cart/pay?size=7');
    expectNoMatch('Prefix', '/cart', '/help?back=/cart', '/carts?/');
  });

  it('matches every path with Prefix / (rule 6)', () => {
    expectMatch('Prefix', '/', '/', '/cart', '/cart/pay/', '/?size=7');
  });

  it('allows any characters in a path (rules 5 and 6)', () => {
    expectMatch('Prefix', '/v1.0', '/v1.0/items');
    expectNoMatch('Prefix', '/v1.0', '/v1x0/items');
    expectMatch('Prefix', '/c++', '/c++/help');
    expectMatch('Prefix', '/', '/100%');
  });
}
