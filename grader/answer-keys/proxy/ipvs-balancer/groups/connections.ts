import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { VirtualServer as Reference } from '#reference/proxy/ipvs-balancer';
import { attachCalls } from '#suite';
import { anyScenario } from '../any-scenario.ts';
import { connectionsAfter, formatCalls, runScenario, runScenarios } from '../run-scenario.ts';
import { countConnections, runLocally } from '../scenario.ts';

/**
 * Tests connection tracking with the round-robin scheduler (`rr`). In a scenario, `add a 1` adds
 * server a with weight 1, `SYN 1` is a packet from client port 1, and `SYN 1-2` is one each from
 * ports 1 and 2. `runScenario` returns the server that got each packet.
 *
 * The last test compares with the reference solution. Its single fast-check run holds 50 random
 * scenarios, so that they reach the learner's sandbox in one round trip.
 */
export function testConnections(): void {
  describe('Connections', () => {
    /** New servers go to the front, so the list is b, a. */
    const twoServers = 'add a 1, add b 1';

    it('keeps a connection on its server', () => {
      const received = runScenario('rr', `${twoServers}, SYN 1-2, ACK 2, ACK 1, ACK 1`);
      expect(received, 'Rule 3: port 1 went to b, and port 2 to a').toEqual([
        'b',
        'a',
        'a',
        'b',
        'b',
      ]);
    });

    it('ignores a repeated SYN for an active connection', () => {
      const received = runScenario('rr', `${twoServers}, SYN 1, SYN 1, SYN 2`);
      expect(received, 'Rule 3: the connection has not ended').toEqual(['b', 'b', 'a']);
    });

    it('keeps existing connections on a server with weight 0, but sends it no new ones', () => {
      const received = runScenario('rr', `${twoServers}, SYN 1, update b 0, SYN 2-3, ACK 1, FIN 1`);
      expect(received, 'Rule 3: port 1 stays with b').toEqual(['b', 'a', 'a', 'b', 'b']);
    });

    it('keeps sending packets to the same server after a FIN', () => {
      const received = runScenario(
        'rr',
        `${twoServers}, SYN 1, FIN 1, ACK 1, FIN 1, expire 1, ACK 1`,
      );
      expect(received, 'Rule 4: packets go there until the connection expires').toEqual([
        'b',
        'b',
        'b',
        'b',
        undefined,
      ]);
    });

    it('counts a connection as ended after a FIN', () => {
      const scenario = `${twoServers}, SYN 1-5, ACK 3, FIN 1, ACK 1, FIN 2`;
      expect(connectionsAfter(scenario), 'Rule 4: a and b each have one ended connection').toEqual({
        b: '2 active, 1 ended',
        a: '1 active, 1 ended',
      });
      const repeated = connectionsAfter(`${twoServers}, SYN 1, FIN 1, FIN 1`);
      expect(repeated, 'Rule 4: a repeated FIN changes nothing').toEqual({
        b: '0 active, 1 ended',
        a: '0 active, 0 ended',
      });
      const draining = connectionsAfter(`${twoServers}, SYN 1, update b 0, FIN 1`);
      expect(draining, 'Rule 4: a FIN ends the connection even if b has weight 0').toEqual({
        b: '0 active, 1 ended',
        a: '0 active, 0 ended',
      });
    });

    it('opens a new connection for a SYN after a FIN', () => {
      const scenario = `${twoServers}, SYN 1, FIN 1, SYN 1`;
      expect(runScenario('rr', `${scenario}, ACK 1`), 'Rule 5: a is next in turn').toEqual([
        'b',
        'b',
        'a',
        'a',
      ]);
      expect(connectionsAfter(scenario), 'Rule 5: the old connection is deleted').toEqual({
        b: '0 active, 0 ended',
        a: '1 active, 0 ended',
      });
    });

    it('opens a new connection for a SYN whose server has weight 0', () => {
      const received = runScenario('rr', `${twoServers}, SYN 1, update b 0, SYN 1, ACK 1`);
      expect(received, 'Rule 5: b is draining').toEqual(['b', 'a', 'a']);
    });

    it('deletes the old connection even if no server can be picked', () => {
      const received = runScenario('rr', 'add a 1, SYN 1, FIN 1, update a 0, SYN 1, ACK 1');
      expect(received, 'Rule 5: a has weight 0, and the client is now unknown').toEqual([
        'a',
        'a',
        undefined,
        undefined,
      ]);
    });

    it('deletes a connection on its first packet after the server is deleted', () => {
      const ack = runScenario('rr', `${twoServers}, SYN 1, delete b, ACK 1, add b 1, ACK 1`);
      expect(ack, 'Rule 6: the connection stays deleted even if b is added back later').toEqual([
        'b',
        undefined,
        undefined,
      ]);
      const fin = runScenario('rr', `${twoServers}, SYN 1, delete b, FIN 1, add b 1, ACK 1`);
      expect(fin, 'Rule 6: this applies even if the first packet is a FIN').toEqual([
        'b',
        undefined,
        undefined,
      ]);
      const syn = runScenario('rr', `${twoServers}, SYN 1, delete b, SYN 1, ACK 1`);
      expect(syn, 'Rule 6: a SYN opens a new connection').toEqual(['b', 'a', 'a']);
    });

    it("keeps a server's connections if it's added back before their next packet", () => {
      const received = runScenario('rr', `${twoServers}, SYN 1, delete b, add b 1, ACK 1`);
      expect(received, 'Rule 3: b is in the list when the packet arrives').toEqual(['b', 'b']);
    });

    it('applies the same rules to a connection that has ended', () => {
      const ended = `${twoServers}, SYN 1, FIN 1`;
      expect(
        runScenario('rr', `${ended}, update b 0, ACK 1, FIN 1`),
        'Rules 3 and 4: b has weight 0',
      ).toEqual(['b', 'b', 'b', 'b']);
      expect(
        runScenario('rr', `${ended}, delete b, ACK 1, add b 1, ACK 1`),
        'Rule 6: b is deleted',
      ).toEqual(['b', 'b', undefined, undefined]);
      expect(runScenario('rr', `${ended}, delete b, SYN 1, ACK 1`), 'Rule 6: b is deleted').toEqual(
        ['b', 'b', 'a', 'a'],
      );
    });

    it('deletes the old connection on a SYN, even if no server is left', () => {
      const deleted = runScenario('rr', 'add a 1, SYN 1, delete a, SYN 1, add a 1, ACK 1');
      expect(deleted, 'Rule 6: the client is unknown by the time a comes back').toEqual([
        'a',
        undefined,
        undefined,
      ]);
      const draining = runScenario('rr', 'add a 1, SYN 1, update a 0, SYN 1, ACK 1');
      expect(draining, 'Rule 5: this applies even if the connection is still active').toEqual([
        'a',
        undefined,
        undefined,
      ]);
    });

    it('treats a new connection as active, even if it goes to the same server', () => {
      expect(connectionsAfter('add a 1, SYN 1, FIN 1, SYN 1'), 'Rule 5').toEqual({
        a: '1 active, 0 ended',
      });
    });

    it('treats only weight 0 as draining, and only while the server has it', () => {
      expect(runScenario('rr', 'add a 1, add b 3, SYN 1, SYN 1'), 'Rule 3: b has weight 3').toEqual(
        ['b', 'b'],
      );
      const restored = runScenario(
        'rr',
        `${twoServers}, SYN 1, update b 0, ACK 1, update b 2, SYN 1`,
      );
      expect(restored, 'Rule 3: b ends up with weight 2').toEqual(['b', 'b', 'b']);
    });

    it('changes only the connection of the client that sent the packet', () => {
      const scenario = 'add a 1, SYN 10.1.0.1:1, SYN 10.1.0.2:1, FIN 10.1.0.1:1';
      expect(connectionsAfter(scenario), 'Rule 4').toEqual({ a: '1 active, 1 ended' });
      const other = runScenario('rr', 'add a 1, SYN 1-2, delete a, ACK 1, add a 1, ACK 2');
      expect(other, 'Rule 6: a is back before port 2 sends a packet').toEqual([
        'a',
        'a',
        undefined,
        'a',
      ]);
    });

    it('tells apart servers whose addresses share a prefix', () => {
      const scenario = 'add 10.4.0.7:8080 1, add 10.4.0.7:80 1, SYN 1, delete 10.4.0.7:80, ACK 1';
      const message = 'Rule 6: the server on port 80 is deleted, not the one on 8080';
      expect(runScenario('rr', scenario), message).toEqual(['10.4.0.7:80', undefined]);
    });

    it('routes every packet correctly in random scenarios', () => {
      const property = fc.property(casesOf(anyScenario, 50), (scenarios) => {
        for (const [i, { answers, connections }] of runScenarios('rr', scenarios).entries()) {
          const scenario = scenarios[i]!;
          attachCalls(() => [formatCalls('rr', scenario, answers)]);
          const reference = new Reference('rr');
          expect(answers, 'Rules 1 to 6: which server gets each packet').toEqual(
            runLocally(reference, scenario),
          );
          const message = 'Rules 4 to 6: the final connection counts of each server';
          expect(connections, message).toEqual(countConnections(reference.realServers));
        }
      });
      fc.assert(property, { numRuns: 1 });
    });
  });
}
