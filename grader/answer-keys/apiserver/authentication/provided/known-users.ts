import { addAuthenticated, anonymousUser } from 'course/kit';
import { expect, it } from 'vitest';
import { user } from '../world.ts';

export function knownUsers(): void {
  it('who is known is in system:authenticated, once, and not beside system:unauthenticated', () => {
    expect(addAuthenticated(user('ann', 'dev'))).toEqual(
      user('ann', 'dev', 'system:authenticated'),
    );
    for (const group of ['system:authenticated', 'system:unauthenticated'])
      expect(addAuthenticated(user('ann', group, 'dev'))).toEqual(user('ann', group, 'dev'));
  });

  it('system:anonymous is not authenticated, whoever says so', () => {
    expect(anonymousUser()).toEqual(user('system:anonymous', 'system:unauthenticated'));
    const odd = user('system:anonymous', 'dev');
    expect(addAuthenticated(odd)).toEqual(odd);
  });
}
