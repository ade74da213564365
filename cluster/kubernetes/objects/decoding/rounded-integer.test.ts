import { expect, it } from 'vitest';
import { findKindType } from '#apimachinery';
import { writeWire } from '../../../protobuf/write-wire.ts';
import { readMessage } from './protobuf/read-message.ts';

it('rejects an int64 in protobuf only if it would be rounded', () => {
  const readGeneration = (value: bigint) =>
    readMessage(
      writeWire([{ number: 1, value: writeWire([{ number: 7, value }]) }]),
      findKindType('v1', 'Pod')!,
    );
  expect(readGeneration(2n ** 53n)).toEqual({ metadata: { generation: 2 ** 53 } });
  expect(() => readGeneration(2n ** 53n + 1n)).toThrow(
    "generation: this cluster can't store 9007199254740993 exactly",
  );
});
