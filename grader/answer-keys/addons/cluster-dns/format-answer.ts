import type { DnsAnswer, DnsRecord } from './reference.ts';

/**
 * Formats an answer as `NOERROR, A 10.96.0.7, A 10.96.0.8`. Records are sorted because their order
 * doesn't matter.
 */
export function formatAnswer({ status, records }: DnsAnswer): string {
  return [status, ...records.map(formatRecord).sort()].join(', ');
}

function formatRecord(record: DnsRecord): string {
  if (!record.type || !record.data) return JSON.stringify(record);
  if (record.type !== 'SRV') return `${record.type} ${record.data}`;
  return `SRV port ${record.data.port} target ${record.data.target}`;
}
