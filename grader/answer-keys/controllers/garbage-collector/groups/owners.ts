import { expect, it } from 'vitest';
import { isWaiting, ownerState } from '#exercise/controllers/garbage-collector';
import { batch, copyBack } from '#suite';
import { type Facts, makeObject, orphaning, refer, waiting } from '../objects.ts';

const answers = (outcomes: ReturnType<typeof batch>) =>
  outcomes.map((each) => ('value' in each ? each.value : each.error));

/** What an owner is to an object that refers to it. */
export function testOwners(): void {
  const waits = (...all: Facts[]) =>
    answers(
      batch(
        isWaiting,
        all.map((each) => [makeObject('a', each)]),
      ),
    );

  it('treats an object that is being deleted in the foreground as waiting (rule 1)', () => {
    expect(waits(waiting, {}), 'deleted in the foreground, then not deleted').toEqual([
      true,
      false,
    ]);
  });

  it('requires both the deletionTimestamp and the finalizer (rule 1)', () => {
    const { finalizers = [] } = waiting;
    expect(
      waits({ finalizers }, { isDeleted: true }, orphaning, {
        isDeleted: true,
        finalizers: ['x/y', ...finalizers],
      }),
      'only the finalizer, only the timestamp, the orphan finalizer, and two finalizers',
    ).toEqual([false, false, false, true]);
    const first = { isDeleted: true, finalizers: [...finalizers, 'x/y'] };
    expect(waits(first), 'foregroundDeletion is the first of two finalizers').toEqual([true]);
    const names = ['foregroundDeletion2', 'x/foregroundDeletion'].map((finalizer) => ({
      isDeleted: true,
      finalizers: [finalizer],
    }));
    expect(waits(...names), 'finalizers with longer names').toEqual([false, false]);
  });

  it('returns solid for an existing owner and absent for a missing one (rules 2 and 3)', () => {
    const calls = [makeObject('a'), undefined].map((found) => [refer('a'), found] as const);
    expect(answers(batch(ownerState, calls)), 'a is found, then nothing is found').toEqual([
      'solid',
      'absent',
    ]);
  });

  it("doesn't mistake a new object with the same name for the owner (rule 2)", () => {
    const successor = { metadata: { name: 'a', uid: 'u-new' } };
    expect(ownerState(refer('a'), successor)).toBe('absent');
    const alike = { metadata: { name: 'a', uid: 'u-a2' } };
    expect(ownerState(refer('a'), alike), 'the uid u-a2 is not u-a').toBe('absent');

    const deleted = { metadata: { ...makeObject('a', waiting).metadata, uid: 'u-new' } };
    expect(ownerState(refer('a'), deleted), 'the new object is being deleted').toBe('absent');
  });

  it('returns waiting or solid for an owner that is being deleted (rule 3)', () => {
    const found = [
      waiting,
      orphaning,
      { isDeleted: true, finalizers: ['x/y'] },
      { isDeleted: true },
    ];
    const calls = found.map((facts) => [refer('a'), makeObject('a', facts)] as const);
    expect(
      answers(batch(ownerState, calls)),
      'with the finalizers foregroundDeletion, orphan and x/y in turn, then with none',
    ).toEqual(['waiting', 'solid', 'solid', 'solid']);
  });

  it('matches by uid, even if the reference has an older API version (rules 2 and 3)', () => {
    const reference = { ...refer('a'), apiVersion: 'apps/v1beta2', kind: 'Deployment' };
    const found = { apiVersion: 'apps/v1', kind: 'Deployment', ...makeObject('a') };
    expect(ownerState(reference, found)).toBe('solid');
  });

  it("doesn't modify its arguments (rule 7)", () => {
    const object = makeObject('a', { isDeleted: true, finalizers: ['x/y', 'foregroundDeletion'] });
    expect(copyBack(ownerState, refer('a'), object).args).toEqual([refer('a'), object]);
  });
}
