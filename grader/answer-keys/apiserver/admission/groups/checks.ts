import { expect, it } from 'vitest';
import { checkObject } from '#exercise/apiserver/admission';
import { creating, Plugins } from '../objects.ts';

/** Checks that plugins can refuse a request. */
export function checkChecks(): void {
  it('throws when a plugin rejects the request (rules 6 and 7)', () => {
    const plugins = new Plugins();
    const chain = [plugins.refusing('secret')];
    expect(() => checkObject(chain, creating({ secret: 'x' }))).toThrow('no secret');
    expect(checkObject(chain, creating({ team: 'x' }))).toBeUndefined();
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'no-secret sees secret',
      'no-secret sees team',
    ]);
  });

  it('calls no more plugins after a rejection (rule 7)', () => {
    const plugins = new Plugins();
    const chain = [plugins.refusing('a'), plugins.refusing('b'), plugins.refusing('c')];
    expect(() => checkObject(chain, creating({ b: 'x', c: 'x' }))).toThrow('no b');
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'no-a sees b and c',
      'no-b sees b and c',
    ]);
  });

  it('calls only validating plugins that handle the request (rule 6)', () => {
    const plugins = new Plugins();
    const other = plugins.refusing('team', { handles: () => false });
    const both = plugins.silent('both', { handles: () => false });
    const chain = [other, both, plugins.adding('x'), plugins.refusing('y')];
    checkObject(chain, creating({ team: 'x' }));
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual(['no-y sees team']);
  });

  it('calls every plugin, even if some share a name (rule 6)', () => {
    const plugins = new Plugins();
    const name = 'team.example.com';
    const chain = [plugins.refusing('a', { name }), plugins.refusing('b', { name })];
    expect(() => checkObject(chain, creating({ a: 'x' }))).toThrow('no a');
    expect(() => checkObject(chain, creating({ b: 'x' }))).toThrow('no b');
  });

  it('validates an update that changes nothing (rule 6)', () => {
    const request = creating({ a: 'x' }, { operation: 'UPDATE' });
    const again = { ...request, oldObject: request.object as never };
    expect(() => checkObject([new Plugins().refusing('a')], again)).toThrow('no a');
  });

  it('validates a request that has no object (rule 6)', () => {
    const plugins = new Plugins();
    const { object: _, ...request } = creating();
    const chain = [plugins.refusing('team')];
    checkObject(chain, { ...request, operation: 'DELETE' });
    checkObject(chain, { ...request, operation: 'CONNECT' });
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'no-team sees no labels',
      'no-team sees no labels',
    ]);
  });
}
