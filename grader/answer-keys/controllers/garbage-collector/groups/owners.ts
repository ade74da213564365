import { expect, it } from 'vitest';
import { isWaiting, ownerState } from '#exercise/controllers/garbage-collector';
import { copyBack } from '#suite';
import { createObject, type ObjectSpec, orphaning, parseOwner, waiting } from '../objects.ts';

/** Tests `isWaiting` and `ownerState`, which classify an owner as solid, waiting or absent. */
export function testOwners(): void {
  const checkWaiting = (spec: ObjectSpec) => isWaiting(createObject('a', spec));
  const stateOf = (spec: ObjectSpec) => ownerState(parseOwner('a'), createObject('a', spec));

  it('treats an object that is being deleted in the foreground as waiting (rule 1)', () => {
    expect(checkWaiting(waiting), 'The object has both the timestamp and the finalizer').toBe(true);
    expect(checkWaiting({}), 'The object has neither a deletionTimestamp nor finalizers').toBe(
      false,
    );
  });

  it('requires both the deletionTimestamp and the finalizer (rule 1)', () => {
    const finalizer = 'foregroundDeletion';
    const deleted = (...finalizers: string[]): ObjectSpec => ({ isDeleted: true, finalizers });
    expect(checkWaiting({ finalizers: [finalizer] }), 'There is no deletionTimestamp').toBe(false);
    expect(checkWaiting({ isDeleted: true }), 'There are no finalizers').toBe(false);
    expect(checkWaiting(orphaning), 'The only finalizer is orphan').toBe(false);
    expect(checkWaiting(deleted('x/y', finalizer)), 'The second finalizer matches').toBe(true);
    expect(checkWaiting(deleted(finalizer, 'x/y')), 'The first finalizer matches').toBe(true);
    for (const similar of ['foregroundDeletion2', 'x/foregroundDeletion'])
      expect(checkWaiting(deleted(similar)), `The only finalizer is ${similar}`).toBe(false);
  });

  it('returns solid for an existing owner and absent for a missing one (rules 2 and 3)', () => {
    expect(stateOf({}), "Rule 3: The uids match, and the owner isn't waiting").toBe('solid');
    expect(ownerState(parseOwner('a'), undefined), 'Rule 2: Nothing was found').toBe('absent');
  });

  it("doesn't mistake a new object with the same name for the owner (rule 2)", () => {
    const successor = { metadata: { name: 'a', uid: 'u-new' } };
    expect(
      ownerState(parseOwner('a'), successor),
      'The reference has the uid u-a, and the object has u-new',
    ).toBe('absent');
    const similarUid = { metadata: { name: 'a', uid: 'u-a2' } };
    expect(
      ownerState(parseOwner('a'), similarUid),
      'The reference has the uid u-a, and the object has u-a2',
    ).toBe('absent');

    const deleted = { metadata: { ...createObject('a', waiting).metadata, uid: 'u-new' } };
    expect(
      ownerState(parseOwner('a'), deleted),
      'The object is waiting, but its uid is u-new, not u-a',
    ).toBe('absent');
  });

  it('returns waiting or solid for an owner that is being deleted (rule 3)', () => {
    expect(stateOf(waiting), 'The owner is being deleted in the foreground').toBe('waiting');
    for (const spec of [orphaning, { isDeleted: true, finalizers: ['x/y'] }, { isDeleted: true }])
      expect(stateOf(spec), 'The owner has no foregroundDeletion finalizer').toBe('solid');
  });

  it('matches by uid, even if the reference has an older API version (rules 2 and 3)', () => {
    const reference = { ...parseOwner('a'), apiVersion: 'apps/v1beta2', kind: 'Deployment' };
    const found = { apiVersion: 'apps/v1', kind: 'Deployment', ...createObject('a') };
    expect(ownerState(reference, found), 'The uids match, and only the apiVersion differs').toBe(
      'solid',
    );
  });

  it("doesn't modify its arguments (rule 7)", () => {
    const object = createObject('a', {
      isDeleted: true,
      finalizers: ['x/y', 'foregroundDeletion'],
    });
    expect(
      copyBack(ownerState, parseOwner('a'), object).args,
      'Compared: the arguments after the call',
    ).toEqual([parseOwner('a'), object]);
  });
}
