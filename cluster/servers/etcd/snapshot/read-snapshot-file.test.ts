import { expect, it } from 'vitest';
import { writeMessage } from '../protobuf/write-message.ts';
import { type Entry, writeBoltFile } from './bolt-file.ts';
import { readSnapshotFile } from './read-snapshot-file.ts';
import { computeChecksum } from './take-snapshot.ts';

const withChecksum = (database: Buffer) => Buffer.concat([database, computeChecksum(database)]);
const createSnapshot = (entries: Entry[]) =>
  withChecksum(writeBoltFile([{ name: 'key', entries }]));

function change(revision: number, key: string, value: string, mark = ''): Entry {
  const head = Buffer.alloc(17);
  head.writeBigInt64BE(BigInt(revision));
  return [Buffer.concat([head, Buffer.from(mark)]), writeMessage('KeyValue', { key, value })];
}

it('reads back a snapshot that spans many pages', () => {
  const keys = Array.from({ length: 250 }, (_, i) => `key-${1000 + i}`);
  const contents = readSnapshotFile(
    createSnapshot(keys.map((key, i) => change(i + 2, key, key.repeat(i)))),
  );
  expect(contents?.revision).toBe(251);
  expect(contents?.kvs).toMatchObject(keys.map((key, i) => ({ key, value: key.repeat(i) })));
});

it('keeps only the latest value of each key', () => {
  const history = [
    change(2, 'a', '1'),
    change(3, 'b', '1'),
    change(4, 'a', '2'),
    change(5, 'b', '', 't'),
  ];
  expect(readSnapshotFile(createSnapshot(history))?.kvs).toMatchObject([{ key: 'a', value: '2' }]);
});

it("returns undefined for a file that's empty, truncated, corrupt or not a snapshot", () => {
  const file = createSnapshot([change(2, 'a', '1')]);
  const changed = Buffer.from(file).fill(7, 13_000, 13_001);
  for (const bad of [
    Buffer.alloc(0),
    file.subarray(0, -1),
    changed,
    withChecksum(Buffer.from('text')),
  ])
    expect(readSnapshotFile(bad)).toBeUndefined();
});
