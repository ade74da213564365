import type { Answer, RecordType } from 'dns-packet';
import { UnsupportedError } from './options.ts';

const types = ['A', 'AAAA', 'ANY', 'CNAME', 'MX', 'NS', 'PTR', 'SOA', 'SRV', 'TXT'];

/** Returns true for a DNS record type in any case, such as `srv`. */
export function isRecordType(text: string): boolean {
  return types.includes(text.toUpperCase());
}

/** Throws UnsupportedError for a type that our clients can't print. */
export function parseRecordType(text: string): RecordType {
  if (!isRecordType(text)) throw new UnsupportedError(`the type ${text}`);
  return text.toUpperCase() as RecordType;
}

/** Adds the trailing dot of a fully qualified name. */
export function toFqdn(name: string): string {
  return name.endsWith('.') ? name : `${name}.`;
}

/** Formats a record's data as in a zone file (RFC 1035, section 5). */
export function formatData(record: Answer): string {
  switch (record.type) {
    case 'CNAME':
    case 'NS':
    case 'PTR':
      return toFqdn(record.data);
    case 'MX':
      return `${record.data.preference} ${toFqdn(record.data.exchange)}`;
    case 'SRV': {
      const { priority, weight, port, target } = record.data;
      return `${priority} ${weight} ${port} ${toFqdn(target)}`;
    }
    case 'SOA': {
      const { mname, rname, serial, refresh, retry, expire, minimum } = record.data;
      return [toFqdn(mname), toFqdn(rname), serial, refresh, retry, expire, minimum].join(' ');
    }
    case 'TXT':
      return [record.data]
        .flat()
        .map((text) => JSON.stringify(String(text)))
        .join(' ');
    default:
      return 'data' in record ? String(record.data) : '';
  }
}
