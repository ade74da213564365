import type { Answer, RecordType } from 'dns-packet';
import { Unsupported } from './options.ts';

const types = ['A', 'AAAA', 'ANY', 'CNAME', 'MX', 'NS', 'PTR', 'SOA', 'SRV', 'TXT'];

/** Whether a word names a type of records: `srv`. */
export function isRecordType(word: string): boolean {
  return types.includes(word.toUpperCase());
}

/** Throws Unsupported for a type that our programs cannot show. */
export function readRecordType(word: string): RecordType {
  if (!isRecordType(word)) throw new Unsupported(`the type ${word}`);
  return word.toUpperCase() as RecordType;
}

/** A name with the dot of the root. */
export function absolute(name: string): string {
  return name.endsWith('.') ? name : `${name}.`;
}

/** What a record says, as a zone file writes it (RFC 1035, section 5). */
export function formatData(record: Answer): string {
  switch (record.type) {
    case 'CNAME':
    case 'NS':
    case 'PTR':
      return absolute(record.data);
    case 'MX':
      return `${record.data.preference} ${absolute(record.data.exchange)}`;
    case 'SRV': {
      const { priority, weight, port, target } = record.data;
      return `${priority} ${weight} ${port} ${absolute(target)}`;
    }
    case 'SOA': {
      const { mname, rname, serial, refresh, retry, expire, minimum } = record.data;
      return [absolute(mname), absolute(rname), serial, refresh, retry, expire, minimum].join(' ');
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
