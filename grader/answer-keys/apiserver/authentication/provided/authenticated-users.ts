import { addAuthenticated, anonymousUser } from 'course/kit';
import { expect, it } from 'vitest';
import { user } from '../fixtures.ts';

/** Tests which users are added to the group system:authenticated. */
export function testAuthenticatedUsers(): void {
  it('adds system:authenticated unless the user has it or system:unauthenticated', () => {
    expect(addAuthenticated(user('ann', 'dev'))).toEqual(
      user('ann', 'dev', 'system:authenticated'),
    );
    for (const group of ['system:authenticated', 'system:unauthenticated'])
      expect(addAuthenticated(user('ann', group, 'dev'))).toEqual(user('ann', group, 'dev'));
  });

  it('never adds system:authenticated to system:anonymous', () => {
    expect(anonymousUser()).toEqual(user('system:anonymous', 'system:unauthenticated'));
    const anonymousInGroup = user('system:anonymous', 'dev');
    expect(addAuthenticated(anonymousInGroup)).toEqual(anonymousInGroup);
  });
}
