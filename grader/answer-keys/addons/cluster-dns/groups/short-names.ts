import { expect, it } from 'vitest';
import { namesToTry } from '#exercise/addons/cluster-dns';
import { createDnsServer } from '../harness.ts';
import { service } from '../objects.ts';

/** Tests how a resolver expands short names with search domains (rules 14 to 16). */
export function testShortNames(): void {
  it('tries a short name in each search domain, then unchanged', () => {
    expect(namesToTry('web', 'shop'), 'rule 14').toEqual([
      'web.shop.svc.cluster.local',
      'web.svc.cluster.local',
      'web.cluster.local',
      'web',
    ]);
  });

  it('treats a name with fewer than five dots as short', () => {
    const [first, ...others] = namesToTry('a.b.c.d.e', 'bank');
    expect(first, 'rule 14: four dots').toBe('a.b.c.d.e.bank.svc.cluster.local');
    expect(others.at(-1), 'rule 14: four dots').toBe('a.b.c.d.e');
    const full = 'web.shop.svc.cluster.local';
    const message = "rule 14: the resolver doesn't know that this name is complete";
    expect(namesToTry(full, 'shop')[0], message).toBe(`${full}.shop.svc.cluster.local`);
  });

  it('tries a name with five dots unchanged first', () => {
    expect(namesToTry('a.b.c.d.e.f', 'shop'), 'rule 15').toEqual([
      'a.b.c.d.e.f',
      'a.b.c.d.e.f.shop.svc.cluster.local',
      'a.b.c.d.e.f.svc.cluster.local',
      'a.b.c.d.e.f.cluster.local',
    ]);
    const long = '_http._tcp.web.shop.svc.cluster.local';
    expect(namesToTry(long, 'shop')[0], 'rule 15: six dots').toBe(long);
  });

  it('treats a name with a trailing dot as complete', () => {
    expect(namesToTry('example.com.', 'shop'), 'rule 16').toEqual(['example.com']);
    expect(namesToTry('a.b.c.d.e.f.', 'shop'), 'rule 16').toEqual(['a.b.c.d.e.f']);
  });

  it('lets a Pod find Services in its own namespace and in others', () => {
    const services = [service('shop/web', '10.96.0.7'), service('bank/web', '10.96.0.8')];
    const { query } = createDnsServer({ services });
    const find = (name: string, namespace: string) => {
      const answers = namesToTry(name, namespace).map((each) => query(each));
      return answers.find((answer) => answer.startsWith('NOERROR'));
    };
    expect(find('web', 'shop'), 'web, looked up from shop').toBe('NOERROR, A 10.96.0.7');
    expect(find('web', 'bank'), 'web, looked up from bank').toBe('NOERROR, A 10.96.0.8');
    expect(find('web.bank', 'shop'), 'web.bank, looked up from shop').toBe('NOERROR, A 10.96.0.8');
    expect(find('example.com', 'shop'), 'this name belongs to another name server').toBeUndefined();
  });
}
