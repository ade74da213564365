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

  it('Exact fits only the same path (rule 5)', () => {
    fits('Exact', '/cart', '/cart');
    refuses('Exact', '/cart', '/', '/carts', '/cart/pay');
    refuses('Exact', '/', '//cart');
  });

  it('for Exact, capital letters and a slash at the end matter (rule 5)', () => {
    refuses('Exact', '/cart', '/Cart', '/cart/');
    fits('Exact', '/cart/', '/cart/');
    refuses('Exact', '/cart/', '/cart');
  });

  it('Prefix fits the path and all paths below it (rule 6)', () => {
    fits('Prefix', '/cart', '/cart', '/cart/', '/cart/pay', '/cart/pay/card');
    refuses('Prefix', '/cart', '/', '/help');
    fits('Prefix', '/cart/pay', '/cart/pay/card');
    refuses('Prefix', '/cart/pay', '/cart', '/pay');
    refuses('Prefix', '/cart', '/old/cart', '/old/cart/pay');
  });

  it('Prefix compares whole parts (rule 6)', () => {
    refuses('Prefix', '/cart', '/carts', '/cart-old/pay', '/Cart');
    refuses('Prefix', '/cart/pay', '/cart/payment');
  });

  it('for Prefix, a slash at the end of the rule does not matter (rule 6)', () => {
    fits('Prefix', '/cart/', '/cart', '/cart/', '/cart/pay');
    refuses('Prefix', '/cart/', '/carts');
  });

  it('Prefix with / fits every path (rule 6)', () => {
    fits('Prefix', '/', '/', '/cart', '/cart/pay/', '/?size=7');
  });

  it('a path can have any characters (rules 5 and 6)', () => {
    fits('Prefix', '/v1.0', '/v1.0/items');
    refuses('Prefix', '/v1.0', '/v1x0/items');
    fits('Prefix', '/c++', '/c++/help');
    fits('Prefix', '/', '/100%');
  });

  it('a path is compared as it is written, in all of its parts (rule 6)', () => {
    refuses('Prefix', '/cart', '/cart%2Fpay');
    refuses('Prefix', '/a+b', '/aab');
    fits('Prefix', '/a/b/c/d/e/f', '/a/b/c/d/e/f/g');
    refuses('Prefix', '/a/b/c/d/e/f', '/a/b/c/d/e/g', '/a/b/c/d/f/e');
  });

  it('every other pathType is treated like Prefix (rule 6)', () => {
    fits('ImplementationSpecific', '/cart', '/cart', '/cart/pay');
    refuses('ImplementationSpecific', '/cart', '/carts');
  });

  it('the query does not matter (rule 4)', () => {
    fits('Exact', '/cart', '/cart?size=7', '/cart?', '/cart?back=/help?');
    refuses('Exact', '/cart', '/cart/?size=7');
    fits('Prefix', '/cart', '/cart?size=7', '/cart/pay?size=7');
    refuses('Prefix', '/cart', '/help?back=/cart', '/carts?/');
  });
}
