import { mayBeCallable } from '../may-be-callable.ts';
import { Side, type SideOptions } from '../side.ts';

/**
 * Connects a trusted side and a sandbox side within one process. Every value passes between them as
 * JSON text.
 */
export function createConnectedSides(staysInSandbox: (target: object) => boolean = () => false) {
  const sides: { trusted: Side; sandbox: Side } = {
    trusted: new Side({
      ...createSideOptions(
        () => sides.sandbox,
        () => sides.trusted,
      ),
      mayBeCallable,
    }),
    sandbox: new Side({
      ...createSideOptions(
        () => sides.trusted,
        () => sides.sandbox,
      ),
      isPassedByReference: staysInSandbox,
      mayBeCallable: () => true,
    }),
  };
  return {
    ...sides,
    /** Returns the value as the trusted side receives it. */
    toTrusted: (value: unknown) => transfer(value, sides.sandbox, sides.trusted),
    toSandbox: (value: unknown) => transfer(value, sides.trusted, sides.sandbox),
  };
}

/** Creates the options with which `local` calls the objects of `remote`. */
function createSideOptions(remote: () => Side, local: () => Side): SideOptions {
  return {
    call: (ref, method, args) => {
      const remoteArgs = transfer(args, local(), remote()) as unknown[];
      return transfer(remote().resolveCall(ref, method)(remoteArgs), remote(), local());
    },
    read: (ref, key) => transfer(remote().resolveGetter(ref, key)(), remote(), local()),
    createInstanceProxy: (reference) => ({ standsFor: reference }),
    isPassedByReference: () => false,
    mayBeCallable: () => true,
  };
}

function transfer(value: unknown, from: Side, to: Side): unknown {
  const text = JSON.stringify(from.encode(value));
  return to.decode(JSON.parse(text), text);
}
