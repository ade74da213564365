import { expect, it } from 'vitest';
import { checkObject } from '#exercise/apiserver/admission';
import { createRequest, FakePlugins } from '../objects.ts';

/** Tests that validating plugins can reject a request. */
export function testValidatingPlugins(): void {
  it('throws when a plugin rejects the request (rules 6 and 7)', () => {
    const plugins = new FakePlugins();
    const chain = [plugins.rejecting('secret')];
    expect(() => checkObject(chain, createRequest({ secret: 'x' }))).toThrow('no secret');
    expect(checkObject(chain, createRequest({ team: 'x' }))).toBeUndefined();
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'no-secret sees secret',
      'no-secret sees team',
    ]);
  });

  it('calls no more plugins after a rejection (rule 7)', () => {
    const plugins = new FakePlugins();
    const chain = [plugins.rejecting('a'), plugins.rejecting('b'), plugins.rejecting('c')];
    expect(() => checkObject(chain, createRequest({ b: 'x', c: 'x' }))).toThrow('no b');
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'no-a sees b and c',
      'no-b sees b and c',
    ]);
  });

  it('calls only validating plugins that handle the request (rule 6)', () => {
    const plugins = new FakePlugins();
    const other = plugins.rejecting('team', { handles: () => false });
    const both = plugins.unreachable('both', { handles: () => false });
    const chain = [other, both, plugins.adding('x'), plugins.rejecting('y')];
    checkObject(chain, createRequest({ team: 'x' }));
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual(['no-y sees team']);
  });

  it('calls every plugin, even if some share a name (rule 6)', () => {
    const plugins = new FakePlugins();
    const name = 'team.example.com';
    const chain = [plugins.rejecting('a', { name }), plugins.rejecting('b', { name })];
    expect(() => checkObject(chain, createRequest({ a: 'x' }))).toThrow('no a');
    expect(() => checkObject(chain, createRequest({ b: 'x' }))).toThrow('no b');
  });

  it('validates an update that changes nothing (rule 6)', () => {
    const request = createRequest({ a: 'x' }, { operation: 'UPDATE' });
    const update = { ...request, oldObject: request.object as never };
    expect(() => checkObject([new FakePlugins().rejecting('a')], update)).toThrow('no a');
  });

  it('validates a request that has no object (rule 6)', () => {
    const plugins = new FakePlugins();
    const { object: _, ...request } = createRequest();
    const chain = [plugins.rejecting('team')];
    checkObject(chain, { ...request, operation: 'DELETE' });
    checkObject(chain, { ...request, operation: 'CONNECT' });
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'no-team sees no labels',
      'no-team sees no labels',
    ]);
  });
}
