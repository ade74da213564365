import { describe, expect, it } from 'vitest';
import { tellOutcomes, tellStep } from './format-outcome.ts';
import type { Packet, PacketHost } from './packet.ts';
import { parseIptables } from './parse.ts';
import { tracePacket } from './trace.ts';

const host: PacketHost = { addresses: ['192.168.0.2'] };
const packet: Packet = { source: '10.0.0.2', destination: '1.1.1.1', protocol: 'tcp', port: 80 };

interface Scenario extends Partial<Packet> {
  readonly nat?: readonly string[];
  readonly filter?: readonly string[];
  readonly host?: PacketHost;
}

function trace({ nat = [], filter = [], host: packetHost = host, ...overrides }: Scenario) {
  const table = (name: string, lines: readonly string[]) => [`*${name}`, ...lines, 'COMMIT'];
  const text = [...table('nat', nat), ...table('filter', filter)].join('\n');
  return tracePacket(parseIptables(text), { ...packet, ...overrides }, packetHost);
}

const outcomes = (scenario: Scenario) => tellOutcomes(trace(scenario));
const dnatTo = (address: string) => `-p tcp -j DNAT --to-destination ${address}`;

describe('tracePacket', () => {
  it('leaves the destination unchanged when there are no rules', () => {
    expect(outcomes({})).toEqual(['to 1.1.1.1:80']);
  });

  it('starts at PREROUTING for external and Pod traffic, and at OUTPUT for the node’s own', () => {
    const nat = [`-A PREROUTING ${dnatTo('10.0.0.3:8080')}`, `-A OUTPUT ${dnatTo('10.0.0.4')}`];
    expect(outcomes({ nat })).toEqual(['to 10.0.0.3:8080']);
    expect(outcomes({ nat, source: '192.168.0.2' })).toEqual(['to 10.0.0.4:80']);
    expect(outcomes({ nat, source: '127.0.0.1' })).toEqual(['to 10.0.0.4:80']);
  });

  it('filters on the rewritten destination: INPUT for the node, FORWARD otherwise', () => {
    const filter = ['-A INPUT -j DROP', '-A FORWARD -d 10.0.0.3 -j REJECT'];
    expect(outcomes({ filter })).toEqual(['to 1.1.1.1:80']);
    expect(outcomes({ filter, nat: [`-A PREROUTING ${dnatTo('10.0.0.3:80')}`] })).toEqual([
      'REJECT',
    ]);
    expect(outcomes({ filter, destination: '192.168.0.2' })).toEqual(['DROP']);
  });

  it('sends the node’s own packets through OUTPUT, and through INPUT only if they are addressed to it', () => {
    const filter = ['-A INPUT -j DROP', '-A FORWARD -j DROP'];
    expect(outcomes({ filter, source: '192.168.0.2' })).toEqual(['to 1.1.1.1:80']);
    const toSelf = { source: '192.168.0.2', destination: '192.168.0.2' };
    expect(outcomes({ filter, ...toSelf })).toEqual(['DROP']);
    expect(outcomes({ filter: ['-A OUTPUT -j REJECT'], ...toSelf })).toEqual(['REJECT']);
  });

  it('splits on random matches into outcomes whose probabilities add up to 1', () => {
    const random = '-m statistic --mode random --probability';
    const nat = [
      `-A PREROUTING ${random} 0.25 ${dnatTo('10.0.0.3:80')}`,
      `-A PREROUTING ${random} 0.5 ${dnatTo('10.0.0.4:80')}`,
    ];
    expect(outcomes({ nat })).toEqual([
      '25% to 10.0.0.3:80',
      '37.5% to 1.1.1.1:80',
      '37.5% to 10.0.0.4:80',
    ]);
    const sum = trace({ nat }).reduce((all, { probability }) => all + probability, 0);
    expect(sum).toBeCloseTo(1, 12);
  });

  it('resumes the calling chain after RETURN or the end of a chain', () => {
    const nat = [
      ':A - [0:0]',
      '-A PREROUTING -j A',
      `-A PREROUTING ${dnatTo('10.0.0.9:80')}`,
      '-A A -s 10.0.0.2 -j RETURN',
      `-A A ${dnatTo('10.0.0.3:80')}`,
    ];
    expect(outcomes({ nat })).toEqual(['to 10.0.0.9:80']);
    expect(outcomes({ nat, source: '10.0.0.5' })).toEqual(['to 10.0.0.3:80']);
  });

  it('keeps a mark from PREROUTING to POSTROUTING, where it can trigger masquerading', () => {
    const nat = [
      '-A PREROUTING -s 10.0.0.2 -j MARK --or-mark 0x4000',
      '-A POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN',
      '-A POSTROUTING -j MARK --xor-mark 0x4000',
      '-A POSTROUTING -j MASQUERADE',
    ];
    expect(trace({ nat })).toMatchObject([{ masqueraded: true, mark: 0 }]);
    expect(trace({ nat, source: '10.0.0.5' })).toMatchObject([{ masqueraded: false, mark: 0 }]);
  });

  it('sets one mark bit without changing the others', () => {
    const nat = ['0x80000001', '0x4000'].map((bits) => `-A PREROUTING -j MARK --or-mark ${bits}`);
    expect(trace({ nat })[0]?.mark).toBe(0x80004001);
    expect(outcomes({ nat, filter: ['-A FORWARD -m mark --mark 0x1/0x1 -j DROP'] })).toEqual([
      'DROP',
    ]);
  });

  it('matches -m recent only if the source was added less than --seconds ago', () => {
    const nat = [`-A PREROUTING -m recent --name A --rcheck --seconds 60 ${dnatTo('10.0.0.3:80')}`];
    const traceAfter = (seconds: number, source = '10.0.0.2') => {
      return outcomes({ nat, host: { ...host, recent: { A: { [source]: seconds } } } })[0];
    };
    expect([traceAfter(59), traceAfter(60), traceAfter(1, '10.0.0.5')]).toEqual([
      'to 10.0.0.3:80',
      'to 1.1.1.1:80',
      'to 1.1.1.1:80',
    ]);
    const [added] = trace({ nat: ['-A PREROUTING -m recent --name A --set', ...nat] });
    expect(added).toMatchObject({ remembered: ['A'], destination: '10.0.0.3' });
  });

  it('keeps a source on a recent list even if a later condition of the rule fails', () => {
    const random = '-m statistic --mode random --probability 0.5';
    const set = '-m recent --name A --set';
    const countRemembered = (rule: string) =>
      trace({ nat: [`-A PREROUTING ${rule} -j ACCEPT`] }).map(
        (outcome) => outcome.remembered.length,
      );
    expect(countRemembered(`${set} ${random}`).toSorted()).toEqual([1, 1]);
    expect(countRemembered(`${random} ${set}`).toSorted()).toEqual([0, 1]);
    expect(countRemembered(`${set} -s 10.0.0.5`)).toEqual([0]);
  });

  it('treats the packet as NEW, and also as DNAT once it has been redirected', () => {
    const filter = [
      '-A FORWARD -m conntrack --ctstate INVALID,ESTABLISHED -j DROP',
      '-A FORWARD -m conntrack --ctstate DNAT -j REJECT',
    ];
    expect(outcomes({ filter })).toEqual(['to 1.1.1.1:80']);
    expect(outcomes({ filter, nat: [`-A PREROUTING ${dnatTo('10.0.0.3:80')}`] })).toEqual([
      'REJECT',
    ]);
    const dropNew = ['-A FORWARD -m conntrack --ctstate NEW -j DROP'];
    expect(outcomes({ filter: dropNew })).toEqual(['DROP']);
  });

  it('applies the chain’s policy when no rule gives a verdict', () => {
    const filter = [':FORWARD DROP [0:0]', '-A FORWARD -s 10.0.0.0/24 -j ACCEPT'];
    expect(outcomes({ filter })).toEqual(['to 1.1.1.1:80']);
    expect(outcomes({ filter, source: '10.0.1.2' })).toEqual(['DROP']);
  });

  it('records every evaluated rule and the condition that failed', () => {
    const nat = ['-A PREROUTING -d 1.1.1.2 -j ACCEPT', '-A PREROUTING ! -s 10.0.0.2 -j ACCEPT'];
    const [outcome] = trace({ nat, filter: ['-A FORWARD -j ACCEPT'] });
    expect(outcome?.steps.map(tellStep)).toEqual([
      'nat: -A PREROUTING -d 1.1.1.2 -j ACCEPT (failed: -d 1.1.1.2)',
      'nat: -A PREROUTING ! -s 10.0.0.2 -j ACCEPT (failed: ! -s 10.0.0.2)',
      'filter: -A FORWARD -j ACCEPT',
    ]);
  });
});
