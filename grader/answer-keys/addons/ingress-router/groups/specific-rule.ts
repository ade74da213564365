import { expect, it } from 'vitest';
import { findRule, type Rule } from '#exercise/addons/ingress-router';
import { attachCalls, copyBack } from '#suite';
import { owner, request, rule } from '../objects.ts';

/** Checks which rule wins. */
export function checkSpecificRule(): void {
  /** Who wins among these, in this order and in the opposite one? */
  const expectWinner = (asked: string, rules: readonly Rule[], winner: string | undefined) => {
    for (const order of [rules, rules.toReversed()]) {
      const { host, path } = request(asked);
      const call = `findRule(rules, { host: '${host}', path: '${path}' })`;
      const told = order.map(
        ({ service, ingress }) => `${service.name}, of the Ingress ${ingress.metadata?.name}`,
      );
      attachCalls(() => [[call, ...told].join('\n  ')]);
      expect(findRule(order, { host, path })?.service.name, 'The rule that wins').toBe(winner);
    }
  };

  it('the longer path wins, whatever the order of the rules (rule 8)', () => {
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

  it('only a rule whose host and path both fit can win (rule 7)', () => {
    const rules = [rule('Prefix shop.example/cart'), rule('Prefix /help')];
    expectWinner('shop.example/help', rules, 'Prefix /help');
    expectWinner('blog.example/cart', rules, undefined);
    expectWinner('blog.example/', [], undefined);
    const many = Array.from({ length: 12 }, (_, i) => rule(`Prefix shop${i}.example/`));
    expectWinner('shop11.example/', many, 'Prefix shop11.example/');
  });

  it('Exact is better than Prefix with the same path (rule 8)', () => {
    const rules = [rule('Prefix shop.example/cart'), rule('Exact shop.example/cart')];
    expectWinner('shop.example/cart', rules, 'Exact shop.example/cart');
    expectWinner('shop.example/cart/pay', rules, 'Prefix shop.example/cart');
    const other = [rule('ImplementationSpecific /cart'), rule('Exact /cart')];
    expectWinner('shop.example/cart', other, 'Exact /cart');
  });

  it('Exact counts more than the length of the path (rule 8)', () => {
    const rules = [rule('Exact shop.example/cart'), rule('Prefix shop.example/cart/')];
    expectWinner('shop.example/cart', rules, 'Exact shop.example/cart');
    expectWinner('shop.example/cart/', rules, 'Prefix shop.example/cart/');
  });

  it('between all other path types, only the length counts (rule 8)', () => {
    const rules = [rule('Prefix /cart'), rule('ImplementationSpecific /cart/pay')];
    expectWinner('shop.example/cart/pay', rules, 'ImplementationSpecific /cart/pay');
    const other = [rule('ImplementationSpecific /cart'), rule('Prefix /cart/pay')];
    expectWinner('shop.example/cart/pay', other, 'Prefix /cart/pay');
  });

  it('a whole host is better than one with a star, and this is better than an empty one (rule 8)', () => {
    const [whole, star, every] = [
      rule('Prefix shop.example/'),
      rule('Prefix *.example/'),
      rule('Prefix /'),
    ];
    expectWinner('shop.example/', [whole, star, every], 'Prefix shop.example/');
    expectWinner('blog.example/', [whole, star, every], 'Prefix *.example/');
    expectWinner('a.blog.example/', [whole, star, every], 'Prefix /');
    expectWinner('shop.example/', [star, every], 'Prefix *.example/');
  });

  it('a whole host is better, even if it is short (rule 8)', () => {
    const rules = [rule('Prefix a.example/'), rule('Prefix *.example/cart')];
    expectWinner('a.example/cart', rules, 'Prefix a.example/');
  });

  it('capital letters, the port and the query do not change which rule wins (rules 1, 4 and 8)', () => {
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

  it('with a star or an empty host, the path decides in the same way (rule 8)', () => {
    for (const host of ['*.example', '']) {
      const texts = [`Exact ${host}/cart`, `Prefix ${host}/cart`, `Prefix ${host}/`];
      const rules = texts.map((text) => rule(text));
      expectWinner('shop.example/cart', rules, texts[0]);
      expectWinner('shop.example/cart/pay', rules, texts[1]);
    }
  });

  it('Prefix is not better than another path type, so the age decides (rules 8 and 9)', () => {
    const types = ['Prefix /cart', 'ImplementationSpecific /cart'];
    for (const [old = '', young = ''] of [types, types.toReversed()])
      expectWinner(
        'shop.example/cart',
        [rule(old, owner('z-old', 1)), rule(young, owner('a-young', 2))],
        old,
      );
  });

  it('the host counts more than the path (rule 8)', () => {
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

  it('the host counts more than the path, however long this is (rule 8)', () => {
    const path = '/cart'.repeat(1600);
    const rules = [
      { ...rule(`Exact *.example${path}`), service: { name: 'long' } },
      { ...rule('Prefix shop.example/'), service: { name: 'short' } },
    ];
    expect(
      findRule(rules, request(`shop.example${path}`))?.service.name,
      'The path of the rule long has 8000 characters, but its host has a star',
    ).toBe('short');
  });

  it('if the best host has no path that fits, another host can win (rule 7)', () => {
    expectWinner(
      'shop.example/help',
      [rule('Prefix shop.example/cart'), rule('Prefix *.example/help'), rule('Prefix /')],
      'Prefix *.example/help',
    );
  });

  it('of two equal rules, the one of the older Ingress wins (rule 9)', () => {
    const old = owner('z-old', 1);
    const young = owner('a-young', 2);
    const rules = [rule('Prefix shop.example/', young), rule('Prefix shop.example/', old)];
    for (const order of [rules, rules.toReversed()])
      expect(
        findRule(order, request('shop.example/'))?.ingress.metadata?.name,
        'The rules are equal, and z-old is a minute older than a-young',
      ).toBe('z-old');
  });

  it('if both Ingresses are of the same second, the first name in the alphabet wins (rule 9)', () => {
    const rules = [
      rule('Prefix shop.example/', owner('blue')),
      rule('Prefix shop.example/', owner('green')),
    ];
    for (const order of [rules, rules.toReversed()])
      expect(
        findRule(order, request('shop.example/'))?.ingress.metadata?.name,
        'The rules are equal, and the Ingresses blue and green are of the same second',
      ).toBe('blue');
  });

  it('the age decides only between equal rules (rules 8 and 9)', () => {
    const old = owner('old', 1);
    const young = owner('young', 2);
    const rules = [rule('Prefix shop.example/', old), rule('Prefix shop.example/cart', young)];
    expectWinner('shop.example/cart', rules, 'Prefix shop.example/cart');
  });

  it('inside one Ingress, the first of two equal rules wins (rule 9)', () => {
    const first = { ...rule('Prefix shop.example/'), service: { name: 'first' } };
    const second = { ...rule('Prefix shop.example/'), service: { name: 'second' } };
    const asked = request('shop.example/');
    expect(findRule([first, second], asked)?.service.name).toBe('first');
    expect(findRule([second, first], asked)?.service.name).toBe('second');
  });

  it('the list of rules stays as it is', () => {
    const rules = [rule('Prefix /'), rule('Exact shop.example/'), rule('Prefix shop.example/')];
    expect(
      copyBack(findRule, rules, request('shop.example/')).args[0],
      'Your code changed its arguments',
    ).toEqual(rules);
  });
}
