import { describe, expect, it } from 'vitest';
import type { Packet, PacketHost } from './packet.ts';
import { parseIptables } from './parse.ts';
import { tellOutcomes, tellStep } from './tell.ts';
import { tracePacket } from './trace.ts';

const host: PacketHost = { addresses: ['192.168.0.2'] };
const packet: Packet = { source: '10.0.0.2', destination: '1.1.1.1', protocol: 'tcp', port: 80 };

interface Scene extends Partial<Packet> {
  readonly nat?: readonly string[];
  readonly filter?: readonly string[];
  readonly host?: PacketHost;
}

function trace({ nat = [], filter = [], host: on = host, ...wishes }: Scene) {
  const table = (name: string, lines: readonly string[]) => [`*${name}`, ...lines, 'COMMIT'];
  const text = [...table('nat', nat), ...table('filter', filter)].join('\n');
  return tracePacket(parseIptables(text), { ...packet, ...wishes }, on);
}

const ends = (scene: Scene) => tellOutcomes(trace(scene));
const to = (address: string) => `-p tcp -j DNAT --to-destination ${address}`;

describe('a packet on its way through the chains', () => {
  it('goes where it wants to without rules', () => {
    expect(ends({})).toEqual(['to 1.1.1.1:80']);
  });

  it('from outside or from a Pod it comes in at PREROUTING, from the node itself at OUTPUT', () => {
    const nat = [`-A PREROUTING ${to('10.0.0.3:8080')}`, `-A OUTPUT ${to('10.0.0.4')}`];
    expect(ends({ nat })).toEqual(['to 10.0.0.3:8080']);
    expect(ends({ nat, source: '192.168.0.2' })).toEqual(['to 10.0.0.4:80']);
    expect(ends({ nat, source: '127.0.0.1' })).toEqual(['to 10.0.0.4:80']);
  });

  it('filter asks about the new destination: INPUT for the node, FORWARD for all others', () => {
    const filter = ['-A INPUT -j DROP', '-A FORWARD -d 10.0.0.3 -j REJECT'];
    expect(ends({ filter })).toEqual(['to 1.1.1.1:80']);
    expect(ends({ filter, nat: [`-A PREROUTING ${to('10.0.0.3:80')}`] })).toEqual(['REJECT']);
    expect(ends({ filter, destination: '192.168.0.2' })).toEqual(['DROP']);
  });

  it('what the node sends meets OUTPUT, and INPUT only if it is for the node', () => {
    const filter = ['-A INPUT -j DROP', '-A FORWARD -j DROP'];
    expect(ends({ filter, source: '192.168.0.2' })).toEqual(['to 1.1.1.1:80']);
    const itself = { source: '192.168.0.2', destination: '192.168.0.2' };
    expect(ends({ filter, ...itself })).toEqual(['DROP']);
    expect(ends({ filter: ['-A OUTPUT -j REJECT'], ...itself })).toEqual(['REJECT']);
  });

  it('dice split it, and the shares of all ends sum up to 1', () => {
    const dice = '-m statistic --mode random --probability';
    const nat = [
      `-A PREROUTING ${dice} 0.25 ${to('10.0.0.3:80')}`,
      `-A PREROUTING ${dice} 0.5 ${to('10.0.0.4:80')}`,
    ];
    expect(ends({ nat })).toEqual([
      '25% to 10.0.0.3:80',
      '37.5% to 1.1.1.1:80',
      '37.5% to 10.0.0.4:80',
    ]);
    const sum = trace({ nat }).reduce((all, { probability }) => all + probability, 0);
    expect(sum).toBeCloseTo(1, 12);
  });

  it('RETURN and the end of a chain lead back to where it was called', () => {
    const nat = [
      ':A - [0:0]',
      '-A PREROUTING -j A',
      `-A PREROUTING ${to('10.0.0.9:80')}`,
      '-A A -s 10.0.0.2 -j RETURN',
      `-A A ${to('10.0.0.3:80')}`,
    ];
    expect(ends({ nat })).toEqual(['to 10.0.0.9:80']);
    expect(ends({ nat, source: '10.0.0.5' })).toEqual(['to 10.0.0.3:80']);
  });

  it('a mark is kept from PREROUTING to POSTROUTING, where it can be masqueraded', () => {
    const nat = [
      '-A PREROUTING -s 10.0.0.2 -j MARK --or-mark 0x4000',
      '-A POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN',
      '-A POSTROUTING -j MARK --xor-mark 0x4000',
      '-A POSTROUTING -j MASQUERADE',
    ];
    expect(trace({ nat })).toMatchObject([{ masqueraded: true, mark: 0 }]);
    expect(trace({ nat, source: '10.0.0.5' })).toMatchObject([{ masqueraded: false, mark: 0 }]);
  });

  it('the mark of one bit leaves the others alone', () => {
    const nat = ['0x80000001', '0x4000'].map((bits) => `-A PREROUTING -j MARK --or-mark ${bits}`);
    expect(trace({ nat })[0]?.mark).toBe(0x80004001);
    expect(ends({ nat, filter: ['-A FORWARD -m mark --mark 0x1/0x1 -j DROP'] })).toEqual(['DROP']);
  });

  it('recent knows who was put on a list less than so many seconds ago', () => {
    const nat = [`-A PREROUTING -m recent --name A --rcheck --seconds 60 ${to('10.0.0.3:80')}`];
    const traceAfter = (seconds: number, who = '10.0.0.2') => {
      return ends({ nat, host: { ...host, recent: { A: { [who]: seconds } } } })[0];
    };
    expect([traceAfter(59), traceAfter(60), traceAfter(1, '10.0.0.5')]).toEqual([
      'to 10.0.0.3:80',
      'to 1.1.1.1:80',
      'to 1.1.1.1:80',
    ]);
    const [put] = trace({ nat: ['-A PREROUTING -m recent --name A --set', ...nat] });
    expect(put).toMatchObject({ remembered: ['A'], destination: '10.0.0.3' });
  });

  it('who is put on a list stays there, whatever the rest of the rule says', () => {
    const dice = '-m statistic --mode random --probability 0.5';
    const set = '-m recent --name A --set';
    const countRemembered = (rule: string) =>
      trace({ nat: [`-A PREROUTING ${rule} -j ACCEPT`] }).map((end) => end.remembered.length);
    expect(countRemembered(`${set} ${dice}`).toSorted()).toEqual([1, 1]);
    expect(countRemembered(`${dice} ${set}`).toSorted()).toEqual([0, 1]);
    expect(countRemembered(`${set} -s 10.0.0.5`)).toEqual([0]);
  });

  it('it is the first of its connection, and known as redirected once it is', () => {
    const filter = [
      '-A FORWARD -m conntrack --ctstate INVALID,ESTABLISHED -j DROP',
      '-A FORWARD -m conntrack --ctstate DNAT -j REJECT',
    ];
    expect(ends({ filter })).toEqual(['to 1.1.1.1:80']);
    expect(ends({ filter, nat: [`-A PREROUTING ${to('10.0.0.3:80')}`] })).toEqual(['REJECT']);
    const fresh = ['-A FORWARD -m conntrack --ctstate NEW -j DROP'];
    expect(ends({ filter: fresh })).toEqual(['DROP']);
  });

  it('the policy of the chain decides what no rule has decided', () => {
    const filter = [':FORWARD DROP [0:0]', '-A FORWARD -s 10.0.0.0/24 -j ACCEPT'];
    expect(ends({ filter })).toEqual(['to 1.1.1.1:80']);
    expect(ends({ filter, source: '10.0.1.2' })).toEqual(['DROP']);
  });

  it('tells every rule that it met, and what did not hold', () => {
    const nat = ['-A PREROUTING -d 1.1.1.2 -j ACCEPT', '-A PREROUTING ! -s 10.0.0.2 -j ACCEPT'];
    const [way] = trace({ nat, filter: ['-A FORWARD -j ACCEPT'] });
    expect(way?.steps.map(tellStep)).toEqual([
      'nat: -A PREROUTING -d 1.1.1.2 -j ACCEPT (failed: -d 1.1.1.2)',
      'nat: -A PREROUTING ! -s 10.0.0.2 -j ACCEPT (failed: ! -s 10.0.0.2)',
      'filter: -A FORWARD -j ACCEPT',
    ]);
  });
});
