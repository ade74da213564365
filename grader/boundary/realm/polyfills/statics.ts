// Polyfills for static methods of Array, Error, Promise and RegExp.
import type { Callback } from './callback.ts';

export const arrayStatics = {
  async fromAsync(items: AsyncIterable<unknown>, mapper?: Callback): Promise<unknown[]> {
    const source = Symbol.asyncIterator in Object(items) ? items : Array.from(items as never);
    const values: unknown[] = [];
    for await (const value of source)
      values.push(mapper ? await mapper(value, values.length) : value);
    return values;
  },
};

export const errorStatics = {
  isError: (value: unknown): boolean =>
    Object(value) === value &&
    (Symbol.toStringTag in (value as object)
      ? value instanceof Error
      : Object.prototype.toString.call(value) === '[object Error]'),
};

export const promiseStatics = {
  withResolvers(): object {
    let resolvers: object | undefined;
    const promise = new Promise((resolve, reject) => {
      resolvers = { resolve, reject };
    });
    return { promise, ...resolvers };
  },
  try: (work: (...args: unknown[]) => unknown, ...args: unknown[]): Promise<unknown> =>
    new Promise((resolve) => resolve(work(...args))),
};

const controlLetters: Record<string, string> = {
  '\t': 't',
  '\n': 'n',
  '\v': 'v',
  '\f': 'f',
  '\r': 'r',
};

export const regExpStatics = {
  escape(text: string): string {
    if (typeof text !== 'string') throw new TypeError('input argument must be a string');
    return text.replace(
      /([$()*+./?[\\\]^{|}])|^[\da-zA-Z]|[\s,\-=<>#&!%:;@~'`"\p{Surrogate}]/gu,
      (character, syntax?: string) => {
        const shortEscape = syntax ?? controlLetters[character];
        if (shortEscape) return `\\${shortEscape}`;
        const code = character.charCodeAt(0).toString(16);
        return code.length <= 2 ? `\\x${code}` : `\\u${code.padStart(4, '0')}`;
      },
    );
  },
};
