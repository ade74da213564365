import { it } from 'vitest';
import { Election } from '../election.ts';

export function testAcquireAndRenew(): void {
  it('creates the Lease if there is none (rule 1)', () => {
    const election = new Election();
    election.expect(election.start('web-a').attempt(), "Rule 1: web-a didn't create the Lease.");
  });

  it('uses the configured name, identity and duration (rule 1)', () => {
    const election = new Election('shop', 'billing');
    election.wait(0.25);
    election.start('billing-1', { leaseDuration: 137_000 }).attempt();
  });

  it('renews its own Lease (rule 2)', () => {
    const election = new Election();
    const a = election.start('web-a');
    for (let i = 0; i < 3; i++) {
      election.expect(
        a.attempt(),
        "Rules 2 and 3: web-a's write failed, although nobody else wrote.",
      );
      election.wait(2.5);
    }
  });

  it('renews a Lease that it held before a restart (rule 2)', () => {
    const election = new Election();
    election.hold('web-a');
    election.wait(3);
    election.start('web-a', { leaseDuration: 30_000 }).attempt();
  });

  it("leaves another holder's Lease alone (rule 2)", () => {
    const election = new Election();
    election.hold('web-ab');
    election.start('web-a').attempt();
  });

  it('notices that it has been replaced (rule 2)', () => {
    const election = new Election();
    const a = election.start('web-a');
    a.attempt();
    election.wait(20);
    election.hold('web-b');
    a.attempt();
    election.wait(2);
    a.attempt();
  });

  it('keeps a label that someone added (rule 3)', () => {
    const election = new Election();
    const a = election.start('web-a');
    a.attempt();
    election.addLabel();
    election.wait(2);
    a.attempt();
    election.wait(2);
    election.expect(a.attempt(), 'Rule 3: web-a keeps sending an outdated Lease. Read it again.');
  });

  it('loses a race to create the Lease (rule 3)', () => {
    const election = new Election();
    const a = election.start('web-a');
    a.hooks.beforeWrite = () => election.hold('web-b');
    a.attempt();
  });

  it('loses a race to renew the Lease (rule 3)', () => {
    const election = new Election();
    election.hold('web-a');
    election.wait(20);
    const a = election.start('web-a');
    a.hooks.beforeWrite = () => election.hold('web-b');
    a.attempt();
  });

  it('returns false if the apiserver is unreachable (rule 3)', () => {
    const election = new Election();
    const a = election.start('web-a');
    a.attempt();
    a.disconnect();
    election.wait(2);
    a.attempt();
  });

  it('recovers from a write whose response was lost (rules 2 and 3)', () => {
    const election = new Election();
    const a = election.start('web-a');
    a.loseResponse();
    a.attempt();
    election.wait(2);
    election.expect(a.attempt(), "Rule 2: web-a is the holder, but didn't renew the Lease.");
  });

  it("creates the Lease again after it's deleted (rule 1)", () => {
    const election = new Election();
    election.hold('web-b');
    const a = election.start('web-a');
    a.attempt();
    election.deleteLease();
    election.wait(2);
    a.attempt();
  });
}
