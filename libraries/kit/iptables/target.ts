import { parseMark } from './conditions.ts';
import { LineError } from './iptables-error.ts';
import { isAddress, isUint } from './network.ts';
import type { Option } from './options.ts';
import type { IptablesTarget } from './rule.ts';

const icmpRejectType = /^icmp-((net|host|port|proto)-unreachable|(net|host|admin)-prohibited)$/;

/** Parses a rule's target. Returns undefined if it only counts packets. */
export function parseTarget(options: readonly Option[]): IptablesTarget | undefined {
  const name = options.find((option) => option.name === '-j')?.value;
  switch (name) {
    case undefined:
      return undefined;
    case 'REJECT':
      return parseRejectTarget(options);
    case 'ACCEPT':
    case 'DROP':
    case 'RETURN':
    case 'MASQUERADE':
      return { kind: name };
    case 'MARK':
      return parseMarkTarget(options);
    case 'DNAT':
      return parseDnatTarget(options);
    default:
      return { kind: 'jump', chain: name };
  }
}

/** Only TCP connections can be rejected with a reset. */
function parseRejectTarget(options: readonly Option[]): IptablesTarget {
  const rejectWith = options.find((option) => option.name === '--reject-with')?.value ?? '';
  const isTcp = options.some(
    ({ name, value, not }) => name === '-p' && /^tcp$/i.test(value) && !not,
  );
  if (rejectWith === 'tcp-reset' && !isTcp)
    throw new LineError('--reject-with tcp-reset needs -p tcp');
  if (rejectWith === '' || rejectWith === 'tcp-reset' || icmpRejectType.test(rejectWith))
    return { kind: 'REJECT' };
  throw new LineError(`--reject-with does not accept ${rejectWith}`);
}

function parseMarkTarget(options: readonly Option[]): IptablesTarget {
  const markOptions = options.filter(({ name }) => /^--(or-|xor-|set-x)mark$/.test(name));
  const [{ name, value } = { name: '', value: '' }, ...extra] = markOptions;
  const mark = parseMark(value);
  // Only --set-xmark takes a mask.
  if (!mark || extra.length > 0 || (name !== '--set-xmark' && value.includes('/')))
    throw new LineError('-j MARK needs --or-mark, --xor-mark or --set-xmark with a mark');
  if (name === '--set-xmark') return { kind: 'MARK', ...mark };
  return { kind: 'MARK', value: mark.value, mask: name === '--or-mark' ? mark.value : 0 };
}

function parseDnatTarget(options: readonly Option[]): IptablesTarget {
  const to = options.find((option) => option.name === '--to-destination')?.value ?? '';
  const [address = '', port, ...extra] = to.split(':');
  const isValid = isAddress(address) && (port === undefined || isUint(port, 65_535));
  if (!isValid || extra.length > 0)
    throw new LineError('-j DNAT needs --to-destination with an address and a port');
  if (port === undefined) return { kind: 'DNAT', address };
  if (!options.some(({ name, not }) => name === '-p' && !not))
    throw new LineError('-j DNAT with a port needs a protocol: -p tcp, udp or sctp');
  return { kind: 'DNAT', address, port: Number(port) };
}
