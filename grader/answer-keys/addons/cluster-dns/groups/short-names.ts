import { expect, it } from 'vitest';
import { namesToTry } from '#exercise/addons/cluster-dns';
import { createDnsServer } from '../harness.ts';
import { service } from '../objects.ts';

/** Tests how a resolver expands short names with search domains (rules 14 to 16). */
export function testShortNames(): void {
  it('tries a short name in each search domain, then unchanged', () => {
    expect(namesToTry('web', 'shop'), 'Rule 14').toEqual([
      'web.shop.svc.cluster.local',
      'web.svc.cluster.local',
      'web.cluster.local',
      'web',
    ]);
  });

  it('treats a name with fewer than five dots as short', () => {
    const [first, ...others] = namesToTry('a.b.c.d.e', 'bank');
    expect(first, 'Rule 14: The name has four dots. Compared: the first name to try').toBe(
      'a.b.c.d.e.bank.svc.cluster.local',
    );
    expect(others.at(-1), 'Rule 14: The name has four dots. Compared: the last name to try').toBe(
      'a.b.c.d.e',
    );
    const full = 'web.shop.svc.cluster.local';
    expect(
      namesToTry(full, 'shop')[0],
      'Rule 14: The name has four dots, and no trailing one. Compared: the first name to try',
    ).toBe(`${full}.shop.svc.cluster.local`);
  });

  it('tries a name with five dots unchanged first', () => {
    expect(namesToTry('a.b.c.d.e.f', 'shop'), 'Rule 15: The name has exactly five dots').toEqual([
      'a.b.c.d.e.f',
      'a.b.c.d.e.f.shop.svc.cluster.local',
      'a.b.c.d.e.f.svc.cluster.local',
      'a.b.c.d.e.f.cluster.local',
    ]);
    const long = '_http._tcp.web.shop.svc.cluster.local';
    expect(
      namesToTry(long, 'shop')[0],
      'Rule 15: The name has six dots. Compared: the first name to try',
    ).toBe(long);
  });

  it('treats a name with a trailing dot as complete', () => {
    expect(namesToTry('example.com.', 'shop'), 'Rule 16').toEqual(['example.com']);
    expect(namesToTry('a.b.c.d.e.f.', 'shop'), 'Rule 16').toEqual(['a.b.c.d.e.f']);
  });

  it('lets a Pod find Services in its own namespace and in others', () => {
    const services = [service('shop/web', '10.96.0.7'), service('bank/web', '10.96.0.8')];
    const { query } = createDnsServer({ services });
    const find = (name: string, namespace: string) => {
      const answers = namesToTry(name, namespace).map((each) => query(each));
      return answers.find((answer) => answer.startsWith('NOERROR'));
    };
    expect(
      find('web', 'shop'),
      'Rule 14: A Pod in shop looks up web. Compared: the first NOERROR answer for namesToTry',
    ).toBe('NOERROR, A 10.96.0.7');
    expect(
      find('web', 'bank'),
      'Rule 14: A Pod in bank looks up web. Compared: the first NOERROR answer for namesToTry',
    ).toBe('NOERROR, A 10.96.0.8');
    expect(
      find('web.bank', 'shop'),
      'Rule 14: A Pod in shop looks up web.bank. Compared: the first NOERROR answer for namesToTry',
    ).toBe('NOERROR, A 10.96.0.8');
    expect(
      find('example.com', 'shop'),
      'Rule 14: A Pod in shop looks up example.com. Compared: the first NOERROR answer for namesToTry',
    ).toBeUndefined();
  });
}
