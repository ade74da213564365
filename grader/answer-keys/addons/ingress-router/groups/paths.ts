import { expect, it } from 'vitest';
import { fitsPath } from '#exercise/addons/ingress-router';
import { callAll } from '#suite';

/** Checks which paths a rule fits. */
export function checkPaths(): void {
  const expectAll =
    (answer: boolean) =>
    (pathType: string, path: string, ...requests: string[]) => {
      const answers = callAll(
        requests.map((each) => ({ on: fitsPath, args: [pathType, path, each] })),
      );
      for (const [i, request] of requests.entries())
        expect(answers[i], `${pathType} ${path} and ${request}`).toBe(answer);
    };
  const fits = expectAll(true);
  const refuses = expectAll(false);

  it('matches only the identical path with Exact (rule 5)', () => {
    fits('Exact', '/cart', '/cart');
    refuses('Exact', '/cart', '/', '/carts', '/cart/pay');
    refuses('Exact', '/', '//cart');
  });

  it('treats case and a trailing slash as significant with Exact (rule 5)', () => {
    refuses('Exact', '/cart', '/Cart', '/cart/');
    fits('Exact', '/cart/', '/cart/');
    refuses('Exact', '/cart/', '/cart');
  });

  it('matches the path and everything under it with Prefix (rule 6)', () => {
    fits('Prefix', '/cart', '/cart', '/cart/', '/cart/pay', '/cart/pay/card');
    refuses('Prefix', '/cart', '/', '/help');
    fits('Prefix', '/cart/pay', '/cart/pay/card');
    refuses('Prefix', '/cart/pay', '/cart', '/pay');
    refuses('Prefix', '/cart', '/old/cart', '/old/cart/pay');
  });

  it('compares whole segments with Prefix (rule 6)', () => {
    refuses('Prefix', '/cart', '/carts', '/cart-old/pay', '/Cart');
    refuses('Prefix', '/cart/pay', '/cart/payment');
  });

  it("ignores the rule's trailing slash with Prefix (rule 6)", () => {
    fits('Prefix', '/cart/', '/cart', '/cart/', '/cart/pay');
    refuses('Prefix', '/cart/', '/carts');
  });

  it('matches every path with Prefix / (rule 6)', () => {
    fits('Prefix', '/', '/', '/cart', '/cart/pay/', '/?size=7');
  });

  it('allows any characters in a path (rules 5 and 6)', () => {
    fits('Prefix', '/v1.0', '/v1.0/items');
    refuses('Prefix', '/v1.0', '/v1x0/items');
    fits('Prefix', '/c++', '/c++/help');
    fits('Prefix', '/', '/100%');
  });

  it('compares every segment of a path literally (rule 6)', () => {
    refuses('Prefix', '/cart', '/cart%2Fpay');
    refuses('Prefix', '/a+b', '/aab');
    fits('Prefix', '/a/b/c/d/e/f', '/a/b/c/d/e/f/g');
    refuses('Prefix', '/a/b/c/d/e/f', '/a/b/c/d/e/g', '/a/b/c/d/f/e');
  });

  it('treats any other pathType like Prefix (rule 6)', () => {
    fits('ImplementationSpecific', '/cart', '/cart', '/cart/pay');
    refuses('ImplementationSpecific', '/cart', '/carts');
  });

  it('ignores the query string (rule 4)', () => {
    fits('Exact', '/cart', '/cart?size=7', '/cart?', '/cart?back=/help?');
    refuses('Exact', '/cart', '/cart/?size=7');
    fits('Prefix', '/cart', '/cart?size=7', '/cart/pay?size=7');
    refuses('Prefix', '/cart', '/help?back=/cart', '/carts?/');
  });
}
