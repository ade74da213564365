import { describe, expect, it } from 'vitest';
import { type RealServer, VirtualServer } from '../reference.ts';
import { answersOf } from '../story.ts';

function listAfter(story: string): RealServer[] {
  const server = new VirtualServer('rr');
  answersOf(server, story);
  return server.realServers;
}

describe('Real servers', () => {
  it('a new server is put at the front', () => {
    expect(listAfter('add a 1, add b 3')).toEqual([
      { address: 'b', weight: 3, activeConn: 0, inactiveConn: 0 },
      { address: 'a', weight: 1, activeConn: 0, inactiveConn: 0 },
    ]);
  });

  it('a new weight leaves a server in its place, deleted and added again it is new', () => {
    const three = 'add a 1, add b 1, add c 1';
    expect(shortly(`${three}, update b 0`)).toEqual(['c 1', 'b 0', 'a 1']);
    expect(shortly(`${three}, delete a, add a 2`)).toEqual(['a 2', 'c 1', 'b 1']);
  });

  function shortly(story: string): string[] {
    return listAfter(story).map(({ address, weight }) => `${address} ${weight}`);
  }
});
