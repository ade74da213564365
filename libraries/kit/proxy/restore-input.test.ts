import { expect, it } from 'vitest';
import { tellOutcomes } from '../iptables/format-outcome.ts';
import { parseIptables } from '../iptables/parse.ts';
import { tracePacket } from '../iptables/trace.ts';
import { restoreInput } from './restore-input.ts';

const host = { addresses: ['192.168.0.2'] };

function outcomes(nat: string[], destination: string): string[] {
  const packet = { source: '10.0.0.2', destination, protocol: 'tcp', port: 80 } as const;
  return tellOutcomes(tracePacket(parseIptables(restoreInput({ nat, filter: [] })), packet, host));
}

it('leaves packets unchanged when there are no Services', () => {
  expect(outcomes([], '1.1.1.1')).toEqual(['to 1.1.1.1:80']);
});

it('matches node ports last, and never on 127.0.0.1', () => {
  const nat = [
    '-A KUBE-NODEPORTS -p tcp -j DNAT --to-destination 10.0.0.8:80',
    '-A KUBE-SERVICES -d 192.168.0.3 -p tcp -j DNAT --to-destination 10.0.0.9:80',
  ];
  host.addresses.push('192.168.0.3');
  expect(outcomes(nat, '192.168.0.2')).toEqual(['to 10.0.0.8:80']);
  expect(outcomes(nat, '192.168.0.3')).toEqual(['to 10.0.0.9:80']);
  expect(outcomes(nat, '127.0.0.1')).toEqual(['to 127.0.0.1:80']);
});

it('masquerades and forwards a packet that goes through KUBE-MARK-MASQ', () => {
  expect(outcomes(['-A KUBE-SERVICES -j KUBE-MARK-MASQ'], '1.1.1.1')).toEqual([
    'to 1.1.1.1:80, masqueraded',
  ]);
});
