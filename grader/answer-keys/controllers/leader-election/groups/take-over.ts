import { it } from 'vitest';
import { Election, hour } from '../election.ts';
import type { Replica } from '../replica.ts';

export function testTakeOver(): void {
  it('takes over from a holder that has stopped renewing (rules 4 and 5)', () => {
    const election = new Election();
    election.hold('web-b');
    election.addLabel();
    expectTakeover(election, election.start('web-a'), [0, 20]);
  });

  it('takes a released Lease right away (rule 4)', () => {
    const election = new Election();
    election.setSpec({ holderIdentity: '', leaseDurationSeconds: 15, leaseTransitions: 7 });
    expectTakeover(election, election.start('web-a'), [0]);
  });

  it('keeps counting while it reads the same spec (rule 5)', () => {
    const election = new Election();
    election.hold('web-b');
    expectTakeover(election, election.start('web-a'), [0, 4, 4, 4, 4]);
  });

  it('waits for exactly the duration (rule 5)', () => {
    const election = new Election();
    election.wait(0.5);
    election.hold('web-b');
    expectTakeover(election, election.start('web-a'), [0, 14.999, 0.001]);
  });

  it('starts counting again after each renewal (rule 5)', () => {
    const election = new Election();
    const a = election.start('web-a');
    for (const seconds of [0, 10, 10, 30]) {
      election.wait(seconds);
      election.hold('web-b');
      a.attempt();
    }
    expectTakeover(election, a, [14, 2]);
  });

  it.each([
    ['behind', -hour],
    ['ahead', hour],
  ])("doesn't trust renewTime from a clock that's %s (rule 5)", (_, offset) => {
    const election = new Election();
    election.hold('web-b', { offset });
    expectTakeover(election, election.start('web-a'), [0, 14, 2]);
  });

  it('counts from its first read, however old the Lease is (rule 5)', () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.start('web-a');
    expectTakeover(election, a, [60, 14, 2]);
  });

  it.each([
    ['longer', 40],
    ['shorter', 5],
  ])("uses the Lease's duration when it's %s than its own (rule 5)", (_, leaseDurationSeconds) => {
    const election = new Election();
    election.hold('web-b', { leaseDurationSeconds });
    expectTakeover(election, election.start('web-a', { leaseDuration: 20_000 }), [
      0,
      leaseDurationSeconds - 1,
      2,
    ]);
  });

  it('takes a Lease with missing fields (rule 4)', () => {
    for (const spec of [{ leaseDurationSeconds: 15 }, { holderIdentity: 'web-b' }, undefined]) {
      const election = new Election();
      election.setSpec(spec);
      expectTakeover(election, election.start('web-a'), [0, 2]);
    }
  });

  it('notices a change that moves renewTime back (rule 5)', () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.start('web-a');
    a.attempt();
    election.wait(16);
    election.hold('web-c', { offset: -hour });
    expectTakeover(election, a, [0, 14, 2]);
  });

  it('keeps counting when only a label changes (rule 5)', () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.start('web-a');
    a.attempt();
    election.wait(10);
    election.addLabel();
    expectTakeover(election, a, [0, 6]);
  });

  it('starts counting again when any field of the spec changes (rule 5)', () => {
    const time = '2024-12-31T12:00:00.000000Z';
    const spec = { holderIdentity: 'web-b', leaseDurationSeconds: 15, renewTime: time };
    for (const change of [
      { holderIdentity: 'web-c' },
      { leaseDurationSeconds: 12 },
      { leaseTransitions: 1 },
      { acquireTime: time },
    ]) {
      const election = new Election();
      election.setSpec(spec);
      const a = election.start('web-a');
      a.attempt();
      election.wait(10);
      election.setSpec({ ...spec, ...change });
      expectTakeover(election, a, [0, 6, 10]);
    }
  });

  it('waits for a held Lease that has no renewTime (rule 5)', () => {
    const election = new Election();
    election.setSpec({ holderIdentity: 'web-b', leaseDurationSeconds: 15 });
    expectTakeover(election, election.start('web-a'), [0, 14, 2]);
  });

  it('counts from a read at time 0 (rule 5)', () => {
    const election = new Election();
    election.hold('web-b');
    expectTakeover(election, election.start('web-a', { startsAtZero: true }), [0, 14, 2]);
  });

  it('counts from the end of a slow read (rule 5)', () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.start('web-a');
    election.delayRead(a, 8, 'web-b');
    expectTakeover(election, a, [0, 8, 8]);
  });

  it('keeps counting through a failed read (rules 3 and 5)', () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.start('web-a');
    a.attempt();
    a.disconnect();
    election.wait(16);
    a.attempt();
    a.reconnect();
    expectTakeover(election, a, [2]);
  });

  it('loses a race to take over, and waits for the winner (rules 3 and 5)', () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.start('web-a');
    a.attempt();
    a.hooks.beforeWrite = () => election.hold('web-c');
    expectTakeover(election, a, [16, 2, 12, 4]);
  });
}

/** Makes an attempt after each wait, in seconds. One must succeed, and the rules decide which. */
function expectTakeover(election: Election, replica: Replica, waits: readonly number[]): void {
  for (const seconds of waits) {
    election.wait(seconds);
    if (replica.attempt()) return;
  }
  election.expect(false, `Rule 4: ${replica.identity} should have taken over by now.`);
}
