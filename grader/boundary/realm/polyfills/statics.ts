import type { Callback } from './callback.ts';

export const arrayStatics = {
  async fromAsync(items: AsyncIterable<unknown>, change?: Callback): Promise<unknown[]> {
    const source = Symbol.asyncIterator in Object(items) ? items : Array.from(items as never);
    const values: unknown[] = [];
    for await (const value of source)
      values.push(change ? await change(value, values.length) : value);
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
      (letter, syntax?: string) => {
        const short = syntax ?? controlLetters[letter];
        if (short) return `\\${short}`;
        const code = letter.charCodeAt(0).toString(16);
        return code.length <= 2 ? `\\x${code}` : `\\u${code.padStart(4, '0')}`;
      },
    );
  },
};
