import { type Random, seededRandom } from 'course/kit';
import { it } from 'vitest';
import { seed } from '#suite';
import { Election, hour } from '../election.ts';
import type { Replica } from '../replica.ts';

/** A lease is only safe while clock speeds differ by less than leaseDuration / renewDeadline. */
const rates = [0.9, 1, 1.2];

export function testFaultTolerance(): void {
  it('replaces a leader that crashes', () => {
    const election = new Election();
    const a = election.join('web-a');
    const b = election.join('web-b');
    election.run(4);
    election.crash(a);
    election.run(18);
    election.expectLeader(b);
  });

  it('lets a leader that restarts quickly carry on', () => {
    const election = new Election();
    const a = election.join('web-a');
    election.join('web-b');
    election.crash(a);
    election.run(5);
    const restarted = election.join('web-a');
    election.run(14);
    election.expectLeader(restarted);
  });

  it('stops a partitioned leader with a slow clock before a fast one takes over', () => {
    const election = new Election();
    const a = election.join('web-a', { offset: hour, rate: 0.9 });
    const b = election.join('web-b', { offset: -hour, rate: 1.2 });
    election.run(4);
    a.disconnect();
    election.run(18);
    a.reconnect();
    election.run(2);
    election.expectLeader(b);
  });

  it('stops a leader whose renewal is confirmed after it was replaced', () => {
    const election = new Election();
    const a = election.join('web-a');
    const b = election.join('web-b');
    election.delayResponse(a, 20);
    election.wait(2);
    a.tick();
    election.run(2);
    election.expectLeader(b);
  });

  it('elects one of two replicas that race for a released Lease', () => {
    const election = new Election();
    election.join('web-a').stop();
    const b = election.start('web-b');
    const c = election.start('web-c');
    b.hooks.beforeWrite = () => c.tick();
    b.tick();
    election.run(4);
    election.expectLeader(c);
  });

  it('recovers from random faults', () => {
    const election = new Election();
    const random = seededRandom(seed());
    const start = (identity: string): Replica =>
      election.join(identity, {
        offset: (random.intn(5) - 2) * hour,
        rate: rates[random.intn(rates.length)],
      });
    let replicas = ['web-a', 'web-b', 'web-c'].map(start);
    for (let i = 0; i < 12; i++) {
      const victim = (random.intn(3) > 0 && election.leaders[0]) || replicas[random.intn(3)]!;
      const hasExited = injectFault(election, victim, random);
      election.run(1 + random.intn(6));
      replicas = replicas.map((each) =>
        each.state === 'stopped' || (each === victim && hasExited) ? start(each.identity) : each,
      );
    }
    election.run(30);
    election.expect(election.leaders.length === 1, 'Nobody is leading 30 s after the last fault.');
  });
}

/** Returns whether the fault ended the victim's process. */
function injectFault(election: Election, victim: Replica, random: Random): boolean {
  const seconds = 1 + random.intn(22);
  switch (random.intn(5)) {
    case 0:
      election.crash(victim);
      election.run(seconds);
      return true;
    case 1:
      victim.stop();
      return true;
    case 2:
      victim.disconnect();
      election.run(seconds);
      victim.reconnect();
      return false;
    case 3:
      election.pause(victim, seconds);
      return false;
    default:
      victim.loseResponse();
      return false;
  }
}
