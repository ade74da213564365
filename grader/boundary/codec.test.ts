import { isDeepStrictEqual } from 'node:util';
import { EtcdError, NotImplemented } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Opaque } from './decode.ts';
import type { Side } from './side.ts';
import { createConnectedSides } from './testing/connected-sides.ts';
import { Tag, tagged, tagMarker, type Wire, WireError, wireLimits } from './wire.ts';

const roundTrip = (value: unknown) => createConnectedSides().toTrusted(value);

const receive = (side: Side, wire: Wire) => {
  const text = JSON.stringify(wire);
  return side.decode(JSON.parse(text), text);
};

const plainData = fc.anything({
  withBigInt: true,
  withDate: true,
  withMap: true,
  withSet: true,
  maxDepth: 4,
});

describe('a value sent across the sandbox boundary', () => {
  it('round-trips unchanged', async () => {
    await fc.assert(
      fc.property(plainData, (value) => {
        expect(isDeepStrictEqual(roundTrip(value), value)).toBe(true);
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  it.each([
    ['negative zero', -0],
    ['NaN', Number.NaN],
    ['infinity', Number.NEGATIVE_INFINITY],
    ['undefined', undefined],
    ['a big integer', -(2n ** 70n)],
    ['bytes', new Uint8Array([0, 255, 128])],
    ['a lone surrogate', 'a\ud800b'],
    ['an invalid date', new Date(Number.NaN)],
    ['an undefined property', { a: undefined }],
    ['nested maps', new Map([[{ a: 1 }, new Set([new Map()])]])],
  ])('preserves %s', (_, value) => {
    expect(roundTrip(value)).toStrictEqual(value);
    expect(Object.is(roundTrip(-0), -0)).toBe(true);
  });

  it('treats __proto__ as an ordinary key, without prototype pollution', () => {
    const hostile = JSON.parse(
      '{"__proto__": {"polluted": true}, "constructor": {"prototype": 1}}',
    );
    const received = roundTrip(hostile) as object;
    expect(Object.getPrototypeOf(received)).toBe(Object.prototype);
    expect(Object.keys(received)).toEqual(['__proto__', 'constructor']);
    expect('polluted' in {}).toBe(false);
  });

  it('preserves an array that starts with the tag marker', () => {
    expect(roundTrip([tagMarker, 1, [tagMarker], { [tagMarker]: tagMarker }])).toEqual([
      tagMarker,
      1,
      [tagMarker],
      { [tagMarker]: tagMarker },
    ]);
  });

  it('turns array holes into undefined', () => {
    // biome-ignore lint/suspicious/noSparseArray: holes are the point
    expect(roundTrip([1, , 3])).toStrictEqual([1, undefined, 3]);
  });

  it('replaces promises and symbols with a description', () => {
    expect(roundTrip([Promise.resolve(), Symbol('x')])).toEqual([
      new Opaque('a Promise'),
      new Opaque('a symbol'),
    ]);
  });

  it("is rejected if it's circular, too deep or too large", () => {
    const cyclic: unknown[] = [];
    cyclic.push(cyclic);
    expect(() => roundTrip(cyclic)).toThrow(/is circular/);
    let deep: unknown = 0;
    for (let i = 0; i <= wireLimits.depth; i++) deep = [deep];
    expect(() => roundTrip(deep)).toThrow(WireError);
    expect(() => roundTrip(new Array(wireLimits.nodes + 1).fill(0))).toThrow(
      /more than 400000 elements/,
    );
    expect(() => roundTrip(10n ** 5000n)).toThrow(/digits/);
  });

  it('is rejected early if shared references or holes make it huge', () => {
    let doubling: unknown = 'x';
    for (let i = 0; i < 60; i++) doubling = [doubling, doubling];
    expect(() => roundTrip(doubling)).toThrow(WireError);
    expect(() => roundTrip(new Array(4_000_000_000))).toThrow(WireError);
  });
});

describe('an error sent across the sandbox boundary', () => {
  it('keeps its name, message and own properties, but not its stack', () => {
    const error = Object.assign(new RangeError('too far'), { limit: 3, stack: 'secret place' });
    const received = roundTrip(error) as Error;
    expect(received).toMatchObject({ name: 'RangeError', message: 'too far', limit: 3 });
    expect(received.stack).toBe('RangeError: too far');
  });

  it('keeps its course/kit class', () => {
    const received = roundTrip(new NotImplemented('step 1'));
    expect(received).toBeInstanceOf(NotImplemented);
    expect(received).toEqual(new NotImplemented('step 1'));
    expect(Object.prototype.toString.call(received)).toBe('[object Error]');
    expect(EtcdError.prototype).toBeInstanceOf(Error);
  });

  it('takes its class from its prototype, whatever its name is', () => {
    class Unfinished extends NotImplemented {}
    const renamed = roundTrip(Object.assign(new Unfinished('step 1'), { name: 'Unfinished' }));
    expect(renamed).toBeInstanceOf(NotImplemented);
    expect(renamed).toHaveProperty('name', 'Unfinished');
    const lookalike = Object.assign(new Error('compacted'), { name: 'EtcdError' });
    expect(roundTrip(lookalike)).not.toBeInstanceOf(EtcdError);
  });

  it.each([EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError])(
    'keeps the built-in class $name, so that a suite can pass it to toThrow',
    (type) => {
      expect(roundTrip(new type('no'))).toBeInstanceOf(type);
      expect(roundTrip(new Error('no'))).not.toBeInstanceOf(type);
    },
  );

  it('has a string name and message, whatever the sender claims', () => {
    const { trusted } = createConnectedSides();
    const data = { message: { toString: 1 }, name: [1], stack: 1 };
    const received = receive(trusted, tagged(Tag.error, 'E', 'm', '', data)) as Error;
    expect([received.name, received.message, received.stack]).toEqual(['E', 'm', 'E: m']);
  });
});

describe('the decoder', () => {
  const anyTag = fc.oneof(fc.constantFrom(...Object.values(Tag)), fc.integer(), fc.string());
  const { wire } = fc.letrec((tie) => ({
    wire: fc.oneof(
      { maxDepth: 5 },
      fc.jsonValue(),
      fc.string(),
      fc.integer(),
      fc
        .tuple(anyTag, fc.array(tie('wire'), { maxLength: 5 }))
        .map(([tag, rest]) => tagged(tag as number, ...(rest as Wire[]))),
      fc.dictionary(fc.string(), tie('wire')),
    ),
  }));

  it('throws nothing but WireError on hostile input', async () => {
    await fc.assert(
      fc.property(wire, (hostile) => {
        const { trusted } = createConnectedSides();
        try {
          receive(trusted, hostile as Wire);
        } catch (error) {
          expect(error).toBeInstanceOf(WireError);
        }
      }),
      { numRuns: 2000, seed: 2 },
    );
  });

  it.each<[string, Wire]>([
    ['an unknown tag', tagged(99)],
    ['an unknown reference', tagged(Tag.receiverRef, 7)],
    ['a non-integer id', tagged(Tag.senderRef, 1.5, 'function', 'f', [], [])],
    ['a date that is an object', tagged(Tag.date, { valueOf: 1 })],
    ['an unknown special number', tagged(Tag.number, '0x10')],
    ['a missing value', tagged(Tag.date)],
    ['a map entry with three items', tagged(Tag.map, [1, 2, 3])],
    [
      'too many method names',
      tagged(Tag.object, 1, {}, new Array(wireLimits.names + 1).fill('m'), []),
    ],
  ])('rejects %s', (_, hostile) => {
    expect(() => receive(createConnectedSides().trusted, hostile)).toThrow(WireError);
  });

  it("enforces the encoder's limits on depth and size", () => {
    let deep: Wire = 0;
    for (let i = 0; i <= wireLimits.depth; i++) deep = [deep];
    expect(() => receive(createConnectedSides().trusted, deep)).toThrow(WireError);
    expect(() =>
      receive(createConnectedSides().trusted, new Array(wireLimits.nodes + 2).fill(0)),
    ).toThrow(WireError);
  });
});
