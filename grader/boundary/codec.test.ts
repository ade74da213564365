import { isDeepStrictEqual } from 'node:util';
import { EtcdError, NotImplemented } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Opaque } from './decode.ts';
import type { Side } from './side.ts';
import { twoSides } from './testing/two-sides.ts';
import { caps, mark, Tag, tagged, type Wire, WireError } from './wire.ts';

const roundTrip = (value: unknown) => twoSides().toTrusted(value);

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

describe('a value that crosses the boundary', () => {
  it('arrives as it was sent', () => {
    fc.assert(
      fc.property(plainData, (value) => {
        expect(isDeepStrictEqual(roundTrip(value), value)).toBe(true);
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  it.each([
    ['minus zero', -0],
    ['not a number', Number.NaN],
    ['infinity', Number.NEGATIVE_INFINITY],
    ['undefined', undefined],
    ['a big integer', -(2n ** 70n)],
    ['bytes', new Uint8Array([0, 255, 128])],
    ['half a character', 'a\ud800b'],
    ['an invalid date', new Date(Number.NaN)],
    ['an undefined property', { a: undefined }],
    ['nested maps', new Map([[{ a: 1 }, new Set([new Map()])]])],
  ])('keeps %s', (_, value) => {
    expect(roundTrip(value)).toStrictEqual(value);
    expect(Object.is(roundTrip(-0), -0)).toBe(true);
  });

  it('keeps __proto__ as an ordinary key and pollutes nothing', () => {
    const hostile = JSON.parse(
      '{"__proto__": {"polluted": true}, "constructor": {"prototype": 1}}',
    );
    const arrived = roundTrip(hostile) as object;
    expect(Object.getPrototypeOf(arrived)).toBe(Object.prototype);
    expect(Object.keys(arrived)).toEqual(['__proto__', 'constructor']);
    expect('polluted' in {}).toBe(false);
  });

  it('keeps a list that begins like something else', () => {
    expect(roundTrip([mark, 1, [mark], { [mark]: mark }])).toEqual([
      mark,
      1,
      [mark],
      { [mark]: mark },
    ]);
  });

  it('turns holes of an array into undefined', () => {
    // biome-ignore lint/suspicious/noSparseArray: holes are the point
    expect(roundTrip([1, , 3])).toStrictEqual([1, undefined, 3]);
  });

  it('says what cannot cross', () => {
    expect(roundTrip([Promise.resolve(), Symbol('x')])).toEqual([
      new Opaque('a Promise'),
      new Opaque('a symbol'),
    ]);
  });

  it('must not contain itself, nest too deeply or have too many parts', () => {
    const cyclic: unknown[] = [];
    cyclic.push(cyclic);
    expect(() => roundTrip(cyclic)).toThrow(/is circular/);
    let deep: unknown = 0;
    for (let i = 0; i <= caps.depth; i++) deep = [deep];
    expect(() => roundTrip(deep)).toThrow(WireError);
    expect(() => roundTrip(new Array(caps.nodes + 1).fill(0))).toThrow(/more than 400000 elements/);
    expect(() => roundTrip(10n ** 5000n)).toThrow(/digits/);
  });

  it('is refused early when it is one part many times over', () => {
    let doubling: unknown = 'x';
    for (let i = 0; i < 60; i++) doubling = [doubling, doubling];
    expect(() => roundTrip(doubling)).toThrow(WireError);
    expect(() => roundTrip(new Array(4_000_000_000))).toThrow(WireError);
  });
});

describe('an error that crosses', () => {
  it('keeps name, message and own data, and never its stack', () => {
    const error = Object.assign(new RangeError('too far'), { limit: 3, stack: 'secret place' });
    const arrived = roundTrip(error) as Error;
    expect(arrived).toMatchObject({ name: 'RangeError', message: 'too far', limit: 3 });
    expect(arrived.stack).toBe('RangeError: too far');
  });

  it('is of the class that course/kit knows by its name', () => {
    const arrived = roundTrip(new NotImplemented('step 1'));
    expect(arrived).toBeInstanceOf(NotImplemented);
    expect(arrived).toEqual(new NotImplemented('step 1'));
    expect(Object.prototype.toString.call(arrived)).toBe('[object Error]');
    expect(EtcdError.prototype).toBeInstanceOf(Error);
  });

  it('has texts for name and message whatever its sender says', () => {
    const { trusted } = twoSides();
    const data = { message: { toString: 1 }, name: [1], stack: 1 };
    const arrived = receive(trusted, tagged(Tag.error, 'E', 'm', '', data)) as Error;
    expect([arrived.name, arrived.message, arrived.stack]).toEqual(['E', 'm', 'E: m']);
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

  it('never fails on hostile input but with a WireError', () => {
    fc.assert(
      fc.property(wire, (hostile) => {
        const { trusted } = twoSides();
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
    ['an unknown reference', tagged(Tag.yours, 7)],
    ['an id that is no whole number', tagged(Tag.mine, 1.5, 'function', 'f', [], [])],
    ['a date that is an object', tagged(Tag.date, { valueOf: 1 })],
    ['a number in words', tagged(Tag.number, '0x10')],
    ['a missing value', tagged(Tag.date)],
    ['a pair of three', tagged(Tag.map, [1, 2, 3])],
    ['too many method names', tagged(Tag.object, 1, {}, new Array(caps.names + 1).fill('m'), [])],
  ])('refuses %s', (_, hostile) => {
    expect(() => receive(twoSides().trusted, hostile)).toThrow(WireError);
  });

  it('refuses more depth or more parts than the encoder makes', () => {
    let deep: Wire = 0;
    for (let i = 0; i <= caps.depth; i++) deep = [deep];
    expect(() => receive(twoSides().trusted, deep)).toThrow(WireError);
    expect(() => receive(twoSides().trusted, new Array(caps.nodes + 2).fill(0))).toThrow(WireError);
  });
});
