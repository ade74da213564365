import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { casesOf } from '#cases';
import { VirtualServer as Reference } from '#reference/proxy/ipvs-balancer';
import { anyScenario } from '../any-scenario.ts';
import {
  checkConnections,
  checkServers,
  expectConnections,
  expectServers,
  runScenarios,
} from '../run-scenario.ts';
import { countConnections, runLocally } from '../scenario.ts';

/**
 * Tests connection tracking with the round-robin scheduler (`rr`). In a scenario, `add a 1` adds
 * server a with weight 1, `SYN 1` is a packet from client port 1, and `SYN 1-2` is one each from
 * ports 1 and 2. `expectServers` checks the server that gets each packet.
 *
 * The last test compares with the reference solution. Its single fast-check run holds 50 random
 * scenarios, so that they reach the learner's sandbox in one round trip.
 */
export function testConnections(): void {
  describe('Connections', () => {
    /** New servers go to the front, so the list is b, a. */
    const twoServers = 'add a 1, add b 1';

    it('keeps a connection on its server', () => {
      expectServers('rr', `${twoServers}, SYN 1-2, ACK 2, ACK 1, ACK 1`, ['b', 'a', 'a', 'b', 'b']);
    });

    it('ignores a repeated SYN for an active connection', () => {
      expectServers('rr', `${twoServers}, SYN 1, SYN 1, SYN 2`, ['b', 'b', 'a']);
    });

    it('keeps existing connections on a server with weight 0, but sends it no new ones', () => {
      expectServers('rr', `${twoServers}, SYN 1, update b 0, SYN 2-3, ACK 1, FIN 1`, [
        'b',
        'a',
        'a',
        'b',
        'b',
      ]);
    });

    it('keeps sending packets to the same server after a FIN', () => {
      expectServers('rr', `${twoServers}, SYN 1, FIN 1, ACK 1, FIN 1, expire 1, ACK 1`, [
        'b',
        'b',
        'b',
        'b',
        undefined,
      ]);
    });

    it('counts a connection as ended after a FIN', () => {
      const scenario = `${twoServers}, SYN 1-5, ACK 3, FIN 1, ACK 1, FIN 2`;
      expectConnections(
        scenario,
        {
          b: '2 active, 1 ended',
          a: '1 active, 1 ended',
        },
        'Rule 4: Three clients connect to b, and two to a. One of each sends a FIN, and the one on b then sends another packet.',
      );
      expectConnections(
        `${twoServers}, SYN 1, FIN 1, FIN 1`,
        {
          b: '0 active, 1 ended',
          a: '0 active, 0 ended',
        },
        'Rule 4: The only client, on b, sends a FIN twice.',
      );
      expectConnections(
        `${twoServers}, SYN 1, update b 0, FIN 1`,
        {
          b: '0 active, 1 ended',
          a: '0 active, 0 ended',
        },
        'Rule 4: The only client sends a FIN after its server b got weight 0.',
      );
    });

    it('opens a new connection for a SYN after a FIN', () => {
      const scenario = `${twoServers}, SYN 1, FIN 1, SYN 1`;
      expectServers('rr', `${scenario}, ACK 1`, ['b', 'b', 'a', 'a']);
      expectConnections(
        scenario,
        {
          b: '0 active, 0 ended',
          a: '1 active, 0 ended',
        },
        'Rule 5: A client ends its connection to b, and then sends a SYN that goes to a.',
      );
    });

    it('opens a new connection for a SYN whose server has weight 0', () => {
      expectServers('rr', `${twoServers}, SYN 1, update b 0, SYN 1, ACK 1`, ['b', 'a', 'a']);
    });

    it('deletes the old connection even if no server can be picked', () => {
      expectServers('rr', 'add a 1, SYN 1, FIN 1, update a 0, SYN 1, ACK 1', [
        'a',
        'a',
        undefined,
        undefined,
      ]);
    });

    it('deletes a connection on its first packet after the server is deleted', () => {
      expectServers('rr', `${twoServers}, SYN 1, delete b, ACK 1, add b 1, ACK 1`, [
        'b',
        undefined,
        undefined,
      ]);
      expectServers('rr', `${twoServers}, SYN 1, delete b, FIN 1, add b 1, ACK 1`, [
        'b',
        undefined,
        undefined,
      ]);
      expectServers('rr', `${twoServers}, SYN 1, delete b, SYN 1, ACK 1`, ['b', 'a', 'a']);
    });

    it("keeps a server's connections if it's added back before their next packet", () => {
      expectServers('rr', `${twoServers}, SYN 1, delete b, add b 1, ACK 1`, ['b', 'b']);
    });

    it('applies the same rules to a connection that has ended', () => {
      const ended = `${twoServers}, SYN 1, FIN 1`;
      expectServers('rr', `${ended}, update b 0, ACK 1, FIN 1`, ['b', 'b', 'b', 'b']);
      expectServers('rr', `${ended}, delete b, ACK 1, add b 1, ACK 1`, [
        'b',
        'b',
        undefined,
        undefined,
      ]);
      expectServers('rr', `${ended}, delete b, SYN 1, ACK 1`, ['b', 'b', 'a', 'a']);
    });

    it('deletes the old connection on a SYN, even if no server is left', () => {
      expectServers('rr', 'add a 1, SYN 1, delete a, SYN 1, add a 1, ACK 1', [
        'a',
        undefined,
        undefined,
      ]);
      expectServers('rr', 'add a 1, SYN 1, update a 0, SYN 1, ACK 1', ['a', undefined, undefined]);
    });

    it('treats a new connection as active, even if it goes to the same server', () => {
      expectConnections(
        'add a 1, SYN 1, FIN 1, SYN 1',
        {
          a: '1 active, 0 ended',
        },
        'Rule 5: A client ends its connection to a, and then sends another SYN.',
      );
    });

    it('treats only weight 0 as draining, and only while the server has it', () => {
      expectServers('rr', 'add a 1, add b 3, SYN 1, SYN 1', ['b', 'b']);
      expectServers('rr', `${twoServers}, SYN 1, update b 0, ACK 1, update b 2, SYN 1`, [
        'b',
        'b',
        'b',
      ]);
    });

    it('changes only the connection of the client that sent the packet', () => {
      const scenario = 'add a 1, SYN 10.1.0.1:1, SYN 10.1.0.2:1, FIN 10.1.0.1:1';
      expectConnections(
        scenario,
        { a: '1 active, 1 ended' },
        'Rule 4: Two clients use the same port number, and only one sends a FIN.',
      );
      expectServers('rr', 'add a 1, SYN 1-2, delete a, ACK 1, add a 1, ACK 2', [
        'a',
        'a',
        undefined,
        'a',
      ]);
    });

    it('tells apart servers whose addresses share a prefix', () => {
      const scenario = 'add 10.4.0.7:8080 1, add 10.4.0.7:80 1, SYN 1, delete 10.4.0.7:80, ACK 1';
      expectServers('rr', scenario, ['10.4.0.7:80', undefined]);
    });

    it('routes every packet correctly in random scenarios', async () => {
      const property = fc.property(casesOf(anyScenario, 50), (scenarios) => {
        for (const [i, result] of runScenarios('rr', scenarios).entries()) {
          const reference = new Reference('rr');
          checkServers(result, runLocally(reference, scenarios[i]!));
          checkConnections(
            result,
            countConnections(reference.realServers),
            'Rules 4 to 6: Every packet went to the right server.',
          );
        }
      });
      await fc.assert(property, { numRuns: 1 });
    });
  });
}
