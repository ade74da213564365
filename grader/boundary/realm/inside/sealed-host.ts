import type { HostFunctions } from '../host-functions.ts';
import { createError } from './errors.ts';

type HostFunction = (...args: unknown[]) => unknown;

// Captured before a learner's file can replace them, so that its code never gets hold of a host
// function.
const { apply } = Reflect;
const typedArray = Object.getPrototypeOf(Uint8Array.prototype) as object;
const getTypedArrayName = Object.getOwnPropertyDescriptor(typedArray, Symbol.toStringTag)!.get!;

/** The host functions, wrapped so that no argument, result or error leads out of this realm. */
export let sealedHost: HostFunctions;

/** Wraps the host functions. Must run before any of the globals is used. */
export function sealHostFunctions(functions: HostFunctions): void {
  const sealed = Object.entries(functions).map(([name, hostFunction]) => [
    name,
    seal(hostFunction as HostFunction),
  ]);
  sealedHost = Object.fromEntries(sealed);
}

function seal(hostFunction: HostFunction): HostFunction {
  return (...args) => {
    for (let i = 0; i < args.length; i += 1) checkArgument(args[i]);
    try {
      return apply(hostFunction, undefined, args);
    } catch (error) {
      throw recreateError(error as NodeJS.ErrnoException);
    }
  };
}

/**
 * Rejects all objects but Uint8Array. Node would call their methods, which could then inspect
 * Node's arguments.
 */
function checkArgument(value: unknown): void {
  const isObject = typeof value === 'function' || (typeof value === 'object' && value !== null);
  if (isObject && apply(getTypedArrayName, value, []) !== 'Uint8Array')
    throw new TypeError('Expected a string, a number or a Uint8Array, got another object');
}

/** Recreates a host error in this realm. */
function recreateError({ name, message, code }: NodeJS.ErrnoException): Error {
  const error = createError(name, message);
  return typeof code === 'string' ? Object.assign(error, { code }) : error;
}
