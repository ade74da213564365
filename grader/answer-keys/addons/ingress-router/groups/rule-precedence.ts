import { expect, it } from 'vitest';
import { findRule, type Rule } from '#exercise/addons/ingress-router';
import * as reference from '#reference/addons/ingress-router';
import { attachCalls, copyBack } from '#suite';
import { owner, request, rule } from '../objects.ts';

/**
 * Tests which Ingress rule wins when several match: the most specific host, then an Exact path,
 * then the longest path, then the oldest Ingress. A rule is written as `pathType [host]/path`, and
 * `owner(name, minute)` is an Ingress created at that minute. Numbers such as "rule 8" refer to the
 * exercise's brief.md.
 */
export function testRulePrecedence(): void {
  it('prefers the longer path, whatever the order of the rules (rule 8)', () => {
    const rules = [
      'Prefix shop.example/cart',
      'Prefix shop.example/',
      'Prefix shop.example/cart/pay',
    ];
    expectWinner(
      'shop.example/cart/pay/card',
      rules.map((text) => rule(text)),
      rules[2],
    );
    expectWinner(
      'shop.example/cart',
      rules.map((text) => rule(text)),
      rules[0],
    );
    expectWinner(
      'shop.example/help',
      rules.map((text) => rule(text)),
      rules[1],
    );
  });

  it('considers only rules whose host and path both match (rule 7)', () => {
    const rules = [rule('Prefix shop.example/cart'), rule('Prefix /help')];
    expectWinner('shop.example/help', rules, 'Prefix /help');
    expectWinner('blog.example/cart', rules, undefined);
    expectWinner('blog.example/', [], undefined);
    const many = Array.from({ length: 12 }, (_, i) => rule(`Prefix shop${i}.example/`));
    expectWinner('shop11.example/', many, 'Prefix shop11.example/');
  });

  it('prefers Exact to Prefix for the same path (rule 8)', () => {
    const rules = [rule('Prefix shop.example/cart'), rule('Exact shop.example/cart')];
    expectWinner('shop.example/cart', rules, 'Exact shop.example/cart');
    expectWinner('shop.example/cart/pay', rules, 'Prefix shop.example/cart');
    const other = [rule('ImplementationSpecific /cart'), rule('Exact /cart')];
    expectWinner('shop.example/cart', other, 'Exact /cart');
  });

  it('ranks Exact above path length (rule 8)', () => {
    const rules = [rule('Exact shop.example/cart'), rule('Prefix shop.example/cart/')];
    expectWinner('shop.example/cart', rules, 'Exact shop.example/cart');
    expectWinner('shop.example/cart/', rules, 'Prefix shop.example/cart/');
  });

  it('compares only the length for all other path types (rule 8)', () => {
    const rules = [rule('Prefix /cart'), rule('ImplementationSpecific /cart/pay')];
    expectWinner('shop.example/cart/pay', rules, 'ImplementationSpecific /cart/pay');
    const other = [rule('ImplementationSpecific /cart'), rule('Prefix /cart/pay')];
    expectWinner('shop.example/cart/pay', other, 'Prefix /cart/pay');
  });

  it('prefers an exact host to a wildcard, and a wildcard to an empty host (rule 8)', () => {
    const [exactHost, wildcardHost, anyHost] = [
      rule('Prefix shop.example/'),
      rule('Prefix *.example/'),
      rule('Prefix /'),
    ];
    expectWinner('shop.example/', [exactHost, wildcardHost, anyHost], 'Prefix shop.example/');
    expectWinner('blog.example/', [exactHost, wildcardHost, anyHost], 'Prefix *.example/');
    expectWinner('a.blog.example/', [exactHost, wildcardHost, anyHost], 'Prefix /');
    expectWinner('shop.example/', [wildcardHost, anyHost], 'Prefix *.example/');
  });

  it('prefers an exact host, even a short one (rule 8)', () => {
    const rules = [rule('Prefix a.example/'), rule('Prefix *.example/cart')];
    expectWinner('a.example/cart', rules, 'Prefix a.example/');
  });

  it('picks the same rule regardless of case, port and query string (rules 1, 4 and 8)', () => {
    const texts = [
      'Exact shop.example/cart',
      'Prefix shop.example/cart',
      'Exact *.example/cart',
      'Exact /cart',
    ];
    const rules = texts.map((text) => rule(text));
    expectWinner('Shop.Example:8080/cart?to=/pay', rules, texts[0]);
    expectWinner('Blog.Example:8080/cart?to=/pay', rules, texts[2]);
  });

  it('ranks paths the same way for a wildcard or an empty host (rule 8)', () => {
    for (const host of ['*.example', '']) {
      const texts = [`Exact ${host}/cart`, `Prefix ${host}/cart`, `Prefix ${host}/`];
      const rules = texts.map((text) => rule(text));
      expectWinner('shop.example/cart', rules, texts[0]);
      expectWinner('shop.example/cart/pay', rules, texts[1]);
    }
  });

  it('ranks the host above the path (rule 8)', () => {
    expectWinner(
      'shop.example/cart',
      [rule('Prefix shop.example/'), rule('Exact *.example/cart'), rule('Exact /cart')],
      'Prefix shop.example/',
    );
    expectWinner(
      'shop.example/cart/pay',
      [rule('Prefix *.example/'), rule('Prefix /cart/pay')],
      'Prefix *.example/',
    );
  });

  it('ranks the host above the path, however long the path is (rule 8)', () => {
    const path = '/cart'.repeat(1600);
    const rules = [
      { ...rule(`Exact *.example${path}`), service: { name: 'long' } },
      { ...rule('Prefix shop.example/'), service: { name: 'short' } },
    ];
    expect(
      findRule(rules, request(`shop.example${path}`))?.service.name,
      "The rule for the Service `long` has an 8000-character path, but a wildcard host. The one for `short` has an exact host. Compared: the winning rule's Service",
    ).toBe('short');
  });

  it('falls back to another host if no path matches on the best one (rule 7)', () => {
    expectWinner(
      'shop.example/help',
      [rule('Prefix shop.example/cart'), rule('Prefix *.example/help'), rule('Prefix /')],
      'Prefix *.example/help',
    );
  });

  it('breaks a tie in favor of the older Ingress (rule 9)', () => {
    const older = owner('z-old', 1);
    const newer = owner('a-young', 2);
    const rules = [rule('Prefix shop.example/', newer), rule('Prefix shop.example/', older)];
    for (const order of [rules, rules.toReversed()])
      expect(
        callFindRule(order, 'shop.example/')?.ingress.metadata?.name,
        "The rules are equal, and z-old is a minute older than a-young. Compared: the winning rule's Ingress",
      ).toBe('z-old');
  });

  it('breaks a tie by name if both Ingresses were created in the same second (rule 9)', () => {
    const rules = [
      rule('Prefix shop.example/', owner('blue')),
      rule('Prefix shop.example/', owner('green')),
    ];
    for (const order of [rules, rules.toReversed()])
      expect(
        callFindRule(order, 'shop.example/')?.ingress.metadata?.name,
        "The rules are equal, and the Ingresses `blue` and `green` were created in the same second. Compared: the winning rule's Ingress",
      ).toBe('blue');
  });

  it('uses age only to break ties (rules 8 and 9)', () => {
    const older = owner('old', 1);
    const newer = owner('young', 2);
    const rules = [rule('Prefix shop.example/', older), rule('Prefix shop.example/cart', newer)];
    expectWinner('shop.example/cart', rules, 'Prefix shop.example/cart');
  });

  it('ranks Prefix equal to other path types, so age decides (rules 8 and 9)', () => {
    const types = ['Prefix /cart', 'ImplementationSpecific /cart'];
    for (const [older = '', newer = ''] of [types, types.toReversed()])
      expectWinner(
        'shop.example/cart',
        [rule(older, owner('z-old', 1)), rule(newer, owner('a-young', 2))],
        older,
      );
  });

  it('prefers the first of two equal rules within one Ingress (rule 9)', () => {
    const first = { ...rule('Prefix shop.example/'), service: { name: 'first' } };
    const second = { ...rule('Prefix shop.example/'), service: { name: 'second' } };
    const homePage = request('shop.example/');
    expect(
      findRule([first, second], homePage)?.service.name,
      "The two rules differ only in their Service. Compared: the winning rule's Service",
    ).toBe('first');
    expect(
      findRule([second, first], homePage)?.service.name,
      "The two rules differ only in their Service. Compared: the winning rule's Service",
    ).toBe('second');
  });

  it("doesn't modify the array of rules", () => {
    const rules = [rule('Prefix /'), rule('Exact shop.example/'), rule('Prefix shop.example/')];
    expect(
      copyBack(findRule, rules, request('shop.example/')).args[0],
      'Compared: the rules after the call',
    ).toEqual(rules);
  });
}

/** Expects the same winner with the rules in the given order and reversed. */
function expectWinner(url: string, rules: readonly Rule[], winner: string | undefined): void {
  for (const order of [rules, rules.toReversed()]) {
    const found = callFindRule(order, url)?.service.name;
    if (found === winner) continue;
    const chosen = rules.find(({ service }) => service.name === found);
    expect(
      found,
      `${describeChoice(chosen, url)} Compared: the winning rule's pathType, host and path`,
    ).toBe(winner);
  }
}

/** Tells a mistake in matching from one in ranking. */
function describeChoice(chosen: Rule | undefined, url: string): string {
  if (!chosen) return "Rule 7: The expected winner's host and path both match the request.";
  const { host, path } = request(url);
  if (!reference.fitsHost(chosen.host, host))
    return "Rule 7: Your winner's host doesn't match the request.";
  if (!reference.fitsPath(chosen.pathType, chosen.path, path))
    return "Rule 7: Your winner's path doesn't match the request.";
  return 'The expected winner and yours both match the request.';
}

/** Calls the learner's `findRule` and attaches a summary of the arguments to any failure. */
function callFindRule(rules: readonly Rule[], url: string): Rule | undefined {
  const { host, path } = request(url);
  const formatRule = ({ service, host: ruleHost, ingress: { metadata } }: Rule): string =>
    `${service.name}${ruleHost ? '' : ' (empty host)'}, Ingress ${metadata?.name}, created at ${metadata?.creationTimestamp?.slice(11, 16)}`;
  const call = `findRule(rules, { host: '${host}', path: '${path}' })`;
  attachCalls(() => [[call, ...rules.map(formatRule)].join('\n  ')]);
  return findRule(rules, { host, path });
}
