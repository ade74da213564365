import { describe, expect, it } from 'vitest';
import { type RealServer, VirtualServer } from '../reference.ts';
import { runAndFormat } from '../scenario.ts';

function serversAfter(scenario: string): RealServer[] {
  const server = new VirtualServer('rr');
  runAndFormat(server, scenario);
  return server.realServers;
}

describe('the list of real servers', () => {
  it('puts a new server at the front', () => {
    expect(serversAfter('add a 1, add b 3')).toEqual([
      { address: 'b', weight: 3, activeConn: 0, inactiveConn: 0 },
      { address: 'a', weight: 1, activeConn: 0, inactiveConn: 0 },
    ]);
  });

  it('keeps an updated server in place, and puts a re-added one at the front', () => {
    const threeServers = 'add a 1, add b 1, add c 1';
    expect(weightsAfter(`${threeServers}, update b 0`)).toEqual(['c 1', 'b 0', 'a 1']);
    expect(weightsAfter(`${threeServers}, delete a, add a 2`)).toEqual(['a 2', 'c 1', 'b 1']);
  });

  function weightsAfter(scenario: string): string[] {
    return serversAfter(scenario).map(({ address, weight }) => `${address} ${weight}`);
  }
});
