import type { DnsAnswer, DnsRecord } from './reference.ts';

/** `NOERROR, A 10.96.0.7, A 10.96.0.8`: the order of records says nothing. */
export function tellAnswer({ status, records }: DnsAnswer): string {
  return [status, ...records.map(tellRecord).sort()].join(', ');
}

function tellRecord(record: DnsRecord): string {
  if (record.type !== 'SRV') return `${record.type} ${record.data}`;
  return `SRV port ${record.data.port} target ${record.data.target}`;
}
