import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { changeObject } from '#exercise/apiserver/admission';
import { createRequest, expectCalls, expectLabels, FakePlugins, labelsOf } from '../objects.ts';

/** Tests that mutating plugins change an object one after another. */
export function testMutatingPlugins(): void {
  it("passes each plugin the previous plugin's object (rules 1 and 3)", () => {
    const plugins = new FakePlugins();
    const object = changeObject([plugins.adding('team'), plugins.adding('cost')], createRequest());
    const note =
      plugins.calls.length > 2
        ? 'Rule 4: Neither `team` nor `cost` has a reinvocationPolicy, so each must be called only once'
        : 'Rule 1: The plugins `team` and `cost` each add a label';
    expectCalls(plugins, note).toEqual(['`team` sees no labels', '`cost` sees label `team`']);
    expectLabels(object, 'Rule 3').toEqual({ team: 'yes', cost: 'yes' });
  });

  it('lets a plugin remove something from the object (rule 3)', () => {
    const request = createRequest({ a: '1' });
    const { metadata } = request.object;
    const clean = new FakePlugins().mutating('clean', (labels) => labels, {
      change: () => ({ metadata: metadata! }),
    });
    const object = { metadata: metadata!, status: { replicas: 3 } };
    expect(
      changeObject([clean], { ...request, object }),
      'The plugin returns the object without its status',
    ).toEqual({ metadata });
  });

  it('returns the object unchanged if there are no plugins (rule 3)', () => {
    const request = createRequest({ a: '1' });
    expect(changeObject([], request)).toEqual(request.object);
  });

  it("skips a plugin that doesn't handle the request (rule 2)", () => {
    const plugins = new FakePlugins();
    const other = plugins.adding('other', { handles: () => false });
    const object = changeObject([other, plugins.adding('team')], createRequest());
    expectCalls(
      plugins,
      'handles returns false for the plugin named `other`, and true for `team`',
    ).toEqual(['`team` sees no labels']);
    expectLabels(object, 'Rule 3').toEqual({ team: 'yes' });
  });

  it('passes the current object to handles (rule 2)', () => {
    const plugins = new FakePlugins();
    let passed = '';
    const onlyNew = plugins.adding('late', {
      handles({ object = {} }) {
        passed ||= `. You called \`late.handles\` with the labels ${JSON.stringify(labelsOf(object))}`;
        return 'new' in labelsOf(object);
      },
    });
    const onlyPlain = plugins.adding('plain', {
      handles: ({ object = {} }) => !('new' in labelsOf(object)),
    });
    changeObject([plugins.adding('new'), onlyNew, onlyPlain], createRequest());
    expectCalls(
      plugins,
      `The first plugin adds the label \`new\`. The plugin \`late\` handles only objects with that label, and \`plain\` only those without it${passed}`,
    ).toEqual(['`new` sees no labels', '`late` sees label `new`']);
  });

  it('skips a plugin that only validates (rule 2)', () => {
    const plugins = new FakePlugins();
    changeObject([plugins.rejecting('team'), plugins.adding('team')], createRequest({ team: 'x' }));
    expectCalls(plugins, '`no-team` has a check method, but no change method').toEqual([
      '`team` sees label `team`',
    ]);
  });

  it('passes each plugin the user and the rest of the request (rule 1)', () => {
    const plugins = new FakePlugins();
    const oldObject = { metadata: { name: 'web' } } as never;
    const user = { name: 'you', uid: '', groups: [], extra: {} };
    const target = { namespace: 'shop', name: 'web', subresource: 'scale' };
    const request = createRequest({}, { operation: 'UPDATE', ...target, oldObject, user });
    const seen: unknown[] = [];
    const spy = plugins.adding('team', {
      handles(received) {
        seen.push(received);
        return true;
      },
    });
    changeObject([spy], request);
    expect(seen[0], 'Compared: the request that you passed to handles').toEqual(request);
  });

  it('stops the chain when a plugin rejects the request (rule 10)', () => {
    const plugins = new FakePlugins();
    const strict = plugins.mutating('strict', () => {
      throw new ApiError({ code: 403, reason: 'Forbidden', message: 'not on Sundays' });
    });
    const change = () => changeObject([strict, plugins.adding('team')], createRequest());
    expect(
      change,
      'The plugin `strict` throws an ApiError. Compared: what changeObject returns or throws',
    ).toThrow('not on Sundays');
    expectCalls(plugins, '`strict` throws an ApiError, so the chain stops there').toEqual([
      '`strict` sees no labels',
    ]);
  });
}
