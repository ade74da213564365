import { type AdmissionPlugin, ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { checkObject } from '#exercise/apiserver/admission';
import { attachCalls } from '#suite';
import { createRequest, expectCalls, FakePlugins } from '../objects.ts';

/** Tests that validating plugins can reject a request. */
export function testValidatingPlugins(): void {
  it('throws when a plugin rejects the request (rules 6 and 7)', () => {
    const plugins = new FakePlugins();
    const chain = [plugins.rejecting('secret')];
    expect(
      () => checkObject(chain, createRequest({ secret: 'x' })),
      'The check method of `no-secret` throws for an object with the label `secret`. Compared: what checkObject returns or throws',
    ).toThrow('no secret');
    expect(
      checkObject(chain, createRequest({ team: 'x' })),
      'Rule 6: No plugin rejects this object',
    ).toBeUndefined();
    expectCalls(plugins, 'Rule 6: The test calls checkObject twice, with one plugin').toEqual([
      '`no-secret` sees label `secret`',
      '`no-secret` sees label `team`',
    ]);
  });

  it('calls no more plugins after a rejection (rule 7)', () => {
    const plugins = new FakePlugins();
    const chain = [plugins.rejecting('a'), plugins.rejecting('b'), plugins.rejecting('c')];
    expect(
      () => checkObject(chain, createRequest({ b: 'x', c: 'x' })),
      'Rules 6 and 7: `no-a` accepts the object, and `no-b` is the first plugin that rejects it. Compared: what checkObject returns or throws',
    ).toThrow('no b');
    expectCalls(plugins, 'Rules 7 and 6: `no-a` accepts the object, and `no-b` rejects it').toEqual(
      ['`no-a` sees labels `b`, `c`', '`no-b` sees labels `b`, `c`'],
    );
  });

  it('calls only validating plugins that handle the request (rule 6)', () => {
    const plugins = new FakePlugins();
    const other = plugins.rejecting('team', { handles: () => false });
    const both = plugins.unreachable('both', { handles: () => false });
    const calls = ['checkObject([no-team, both, x, no-y], request)'];
    attachCalls(() => calls);
    const chain = [other, both, plugins.adding('x'), plugins.rejecting('y')].map(
      (plugin): AdmissionPlugin => ({
        ...plugin,
        handles: (request) => {
          const handles = plugin.handles(request);
          calls.push(`  your code called ${plugin.name}.handles(request) -> ${handles}`);
          return handles;
        },
      }),
    );
    const note =
      'handles returns false for the plugins `no-team` and `both`, and `x` has no check method. The last one, `no-y`, has a check method and handles the request';
    try {
      checkObject(chain, createRequest({ team: 'x' }));
    } catch (error) {
      // The plugins that must be skipped throw, so report the wrong call rather than its error.
      if (error instanceof ApiError)
        expectCalls(plugins, note).toEqual(['`no-y` sees label `team`']);
      throw error;
    }
    expectCalls(plugins, note).toEqual(['`no-y` sees label `team`']);
  });

  it('calls every plugin, even if some share a name (rule 6)', () => {
    const plugins = new FakePlugins();
    const name = 'team.example.com';
    const chain = [plugins.rejecting('a', { name }), plugins.rejecting('b', { name })];
    expect(
      () => checkObject(chain, createRequest({ a: 'x' })),
      'The first plugin rejects the label `a`. Compared: what checkObject returns or throws',
    ).toThrow('no a');
    expect(
      () => checkObject(chain, createRequest({ b: 'x' })),
      'The second plugin rejects the label `b`. Compared: what checkObject returns or throws',
    ).toThrow('no b');
  });

  it('validates an update that changes nothing (rule 6)', () => {
    const request = createRequest({ a: 'x' }, { operation: 'UPDATE' });
    const update = { ...request, oldObject: request.object as never };
    expect(
      () => checkObject([new FakePlugins().rejecting('a')], update),
      '`no-a` handles this request, and rejects the label `a`. Compared: what checkObject returns or throws',
    ).toThrow('no a');
  });

  it('validates a request that has no object (rule 6)', () => {
    const plugins = new FakePlugins();
    const { object: _, ...request } = createRequest();
    const chain = [plugins.rejecting('team')];
    checkObject(chain, { ...request, operation: 'DELETE' });
    checkObject(chain, { ...request, operation: 'CONNECT' });
    expectCalls(plugins, '`no-team` handles both the DELETE and the CONNECT request').toEqual([
      '`no-team` sees no labels',
      '`no-team` sees no labels',
    ]);
  });
}
