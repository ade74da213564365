import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { changeObject } from '#exercise/apiserver/admission';
import { creating, labelsOf, Plugins } from '../objects.ts';

/** Checks that plugins change an object one after the other. */
export function checkOrder(): void {
  it('each plugin changes the object that the one before it left (rules 1 and 3)', () => {
    const plugins = new Plugins();
    const object = changeObject([plugins.adding('team'), plugins.adding('cost')], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'team sees no labels',
      'cost sees team',
    ]);
    expect(labelsOf(object)).toEqual({ team: 'yes', cost: 'yes' });
  });

  it('a plugin can also take something out of the object (rule 3)', () => {
    const request = creating({ a: '1' });
    const { metadata } = request.object;
    const clean = new Plugins().changing('clean', (labels) => labels, {
      change: () => ({ metadata: metadata! }),
    });
    const object = { metadata: metadata!, status: { replicas: 3 } };
    expect(changeObject([clean], { ...request, object })).toEqual({ metadata });
  });

  it('without plugins, the object stays as it is (rule 3)', () => {
    const request = creating({ a: '1' });
    expect(changeObject([], request)).toEqual(request.object);
  });

  it('a plugin that does not handle the request is not asked (rule 2)', () => {
    const plugins = new Plugins();
    const other = plugins.adding('other', { handles: () => false });
    const object = changeObject([other, plugins.adding('team')], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'team sees no labels',
    ]);
    expect(labelsOf(object)).toEqual({ team: 'yes' });
  });

  it('a plugin decides by the object as it is now (rule 2)', () => {
    const plugins = new Plugins();
    const onlyNew = plugins.adding('late', {
      handles: ({ object = {} }) => 'new' in labelsOf(object),
    });
    const onlyPlain = plugins.adding('plain', {
      handles: ({ object = {} }) => !('new' in labelsOf(object)),
    });
    changeObject([plugins.adding('new'), onlyNew, onlyPlain], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'new sees no labels',
      'late sees new',
    ]);
  });

  it('a plugin that only checks is not asked here (rule 2)', () => {
    const plugins = new Plugins();
    changeObject([plugins.refusing('team'), plugins.adding('team')], creating({ team: 'x' }));
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'team sees team',
    ]);
  });

  it('a plugin also sees who asks, and for what (rule 1)', () => {
    const plugins = new Plugins();
    const oldObject = { metadata: { name: 'web' } } as never;
    const user = { name: 'you', uid: '', groups: [], extra: {} };
    const place = { namespace: 'shop', name: 'web', subresource: 'scale' };
    const request = creating({}, { operation: 'UPDATE', ...place, oldObject, user });
    const seen: unknown[] = [];
    const curious = plugins.adding('team', {
      handles(now) {
        seen.push(now);
        return true;
      },
    });
    changeObject([curious], request);
    expect(seen[0]).toEqual(request);
  });

  it('a plugin that refuses ends the chain (rule 10)', () => {
    const plugins = new Plugins();
    const strict = plugins.changing('strict', () => {
      throw new ApiError({ code: 403, reason: 'Forbidden', message: 'not on Sundays' });
    });
    const change = () => changeObject([strict, plugins.adding('team')], creating());
    expect(change).toThrow('not on Sundays');
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'strict sees no labels',
    ]);
  });
}
