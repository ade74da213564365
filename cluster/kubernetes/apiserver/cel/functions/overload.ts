import { spend } from '../budget.ts';
import { shortNames, type Type } from '../types.ts';
import type { Value } from '../values.ts';

type Call = (...args: never[]) => Value;

/** Functions by their signatures: `size(list<A>) int`, and for a method, `.size(list<A>) int`, whose first argument is its receiver. */
export type Library = Readonly<Record<string, Call>>;

/** A function for arguments of certain types. */
export interface Overload {
  readonly name: string;
  readonly isMethod: boolean;
  readonly parameters: readonly Type[];
  readonly result: Type;
  readonly call: Call;
}

export function readOverload([signature, call]: [string, Call]): Overload {
  const [, dot, name, parameters, result] = /^(\.?)(.+)\((.*)\) (.+)$/.exec(signature)!;
  const read = (text: string) => readTypes(text.match(/[\w.]+|[<>]/g) ?? []);
  return {
    name: name!,
    isMethod: dot !== '',
    parameters: read(parameters!),
    result: read(result!)[0]!,
    call,
  };
}

function readTypes(words: string[]): Type[] {
  const types: Type[] = [];
  for (let word = words.shift(); word && word !== '>'; word = words.shift())
    if (word === '<') types.push({ ...types.pop()!, of: readTypes(words) });
    else types.push({ name: shortNames[word] ?? word });
  return types;
}

/** One library of those that `make` gives for each entry. */
export function forEach<T>(entries: readonly T[], make: (entry: T) => Library): Library {
  return Object.assign({}, ...entries.map(make));
}

/** Whether `read` takes a text: for `isURL` and its kin. */
export function succeeds(read: (text: string) => unknown): (text: string) => boolean {
  return (text) => {
    try {
      read(text);
      return true;
    } catch {
      // An error takes long to make.
      spend(10);
      return false;
    }
  };
}
