import { expect, it } from 'vitest';
import { isWaiting, ownerState } from '#exercise/controllers/garbage-collector';
import { batch, copyBack } from '#suite';
import { createObject, type ObjectSpec, orphaning, parseOwner, waiting } from '../objects.ts';

const toResults = (outcomes: ReturnType<typeof batch>) =>
  outcomes.map((each) => ('value' in each ? each.value : each.error));

/** Tests `isWaiting` and `ownerState`, which classify an owner as solid, waiting or absent. */
export function testOwners(): void {
  const checkWaiting = (...specs: ObjectSpec[]) =>
    toResults(
      batch(
        isWaiting,
        specs.map((each) => [createObject('a', each)]),
      ),
    );

  it('treats an object that is being deleted in the foreground as waiting (rule 1)', () => {
    expect(checkWaiting(waiting, {}), 'deleted in the foreground, then not deleted').toEqual([
      true,
      false,
    ]);
  });

  it('requires both the deletionTimestamp and the finalizer (rule 1)', () => {
    const { finalizers = [] } = waiting;
    expect(
      checkWaiting({ finalizers }, { isDeleted: true }, orphaning, {
        isDeleted: true,
        finalizers: ['x/y', ...finalizers],
      }),
      'only the finalizer, only the timestamp, the orphan finalizer, and two finalizers',
    ).toEqual([false, false, false, true]);
    const first = { isDeleted: true, finalizers: [...finalizers, 'x/y'] };
    expect(checkWaiting(first), 'foregroundDeletion is the first of two finalizers').toEqual([
      true,
    ]);
    const names = ['foregroundDeletion2', 'x/foregroundDeletion'].map((finalizer) => ({
      isDeleted: true,
      finalizers: [finalizer],
    }));
    expect(checkWaiting(...names), 'finalizers with longer names').toEqual([false, false]);
  });

  it('returns solid for an existing owner and absent for a missing one (rules 2 and 3)', () => {
    const calls = [createObject('a'), undefined].map((found) => [parseOwner('a'), found] as const);
    expect(toResults(batch(ownerState, calls)), 'a is found, then nothing is found').toEqual([
      'solid',
      'absent',
    ]);
  });

  it("doesn't mistake a new object with the same name for the owner (rule 2)", () => {
    const successor = { metadata: { name: 'a', uid: 'u-new' } };
    expect(ownerState(parseOwner('a'), successor)).toBe('absent');
    const similarUid = { metadata: { name: 'a', uid: 'u-a2' } };
    expect(ownerState(parseOwner('a'), similarUid), 'the uid u-a2 is not u-a').toBe('absent');

    const deleted = { metadata: { ...createObject('a', waiting).metadata, uid: 'u-new' } };
    expect(ownerState(parseOwner('a'), deleted), 'the new object is being deleted').toBe('absent');
  });

  it('returns waiting or solid for an owner that is being deleted (rule 3)', () => {
    const found = [
      waiting,
      orphaning,
      { isDeleted: true, finalizers: ['x/y'] },
      { isDeleted: true },
    ];
    const calls = found.map((spec) => [parseOwner('a'), createObject('a', spec)] as const);
    expect(
      toResults(batch(ownerState, calls)),
      'with the finalizers foregroundDeletion, orphan and x/y in turn, then with none',
    ).toEqual(['waiting', 'solid', 'solid', 'solid']);
  });

  it('matches by uid, even if the reference has an older API version (rules 2 and 3)', () => {
    const reference = { ...parseOwner('a'), apiVersion: 'apps/v1beta2', kind: 'Deployment' };
    const found = { apiVersion: 'apps/v1', kind: 'Deployment', ...createObject('a') };
    expect(ownerState(reference, found)).toBe('solid');
  });

  it("doesn't modify its arguments (rule 7)", () => {
    const object = createObject('a', {
      isDeleted: true,
      finalizers: ['x/y', 'foregroundDeletion'],
    });
    expect(copyBack(ownerState, parseOwner('a'), object).args).toEqual([parseOwner('a'), object]);
  });
}
