import { it } from 'vitest';
import { Election } from '../election.ts';

export function testLead(): void {
  it('starts leading on its first tick (rule 6)', () => {
    const election = new Election();
    election.expectLeader(election.join('web-a'));
  });

  it('renews once per retryPeriod, and keeps leading (rules 6 to 8)', () => {
    const election = new Election();
    const a = election.join('web-a');
    election.run(22);
    election.expectLeader(a);
  });

  it('remains a candidate until the Lease expires (rule 6)', () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.join('web-a');
    election.run(19);
    election.expectLeader(a);
  });

  it("doesn't make up for attempts that it missed (rule 6)", () => {
    const election = new Election();
    const a = election.join('web-a');
    election.pause(a, 6);
    election.run(4);
  });

  it('keeps leading through short outages (rule 7)', () => {
    const election = new Election();
    const a = election.join('web-a');
    for (let i = 0; i < 2; i++) {
      a.disconnect();
      election.run(7);
      a.reconnect();
      election.run(3);
    }
    election.expectLeader(a);
  });

  it('keeps leading after a conflict with a label edit (rule 7)', () => {
    const election = new Election();
    const a = election.join('web-a');
    a.hooks.beforeWrite = () => election.addLabel();
    election.run(12);
    election.expectLeader(a);
  });

  it('stops for good at renewDeadline (rules 7 and 8)', () => {
    const election = new Election();
    const a = election.join('web-a');
    election.run(2);
    a.disconnect();
    election.run(11);
    a.reconnect();
    election.run(18);
  });

  it('stops at a deadline that falls between attempts (rule 7)', () => {
    const election = new Election();
    const a = election.join('web-a', { renewDeadline: 7500, retryPeriod: 3000 });
    a.disconnect();
    election.run(7);
    for (const seconds of [0.499, 0.001]) {
      election.wait(seconds);
      a.tick();
    }
  });

  it('stops after a long pause, before any request (rule 7)', () => {
    const election = new Election();
    const a = election.join('web-a');
    election.pause(a, 11);
    election.run(3);
  });

  it('counts from the start of a slow attempt (rules 6 and 7)', () => {
    const election = new Election();
    const a = election.join('web-a');
    election.delayResponse(a, 6);
    election.run(2);
    a.disconnect();
    election.run(6);
  });

  it('counts from an attempt at time 0 (rules 6 and 7)', () => {
    const election = new Election();
    election.join('web-a', { startsAtZero: true }).disconnect();
    election.run(11);
  });

  it("doesn't count a read as a renewal (rule 7)", () => {
    const election = new Election();
    const a = election.join('web-a');
    for (let i = 0; i < 6; i++) {
      a.loseResponse();
      election.run(2);
    }
  });

  it('stops by its deadline if someone else gets the Lease (rule 7)', () => {
    const election = new Election();
    election.join('web-a');
    election.hold('web-b');
    election.run(11);
  });
}
