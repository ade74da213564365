import { mayBeCallable } from '../may-be-callable.ts';
import { Side, type SideOptions } from '../side.ts';

/** Two sides that reach each other in one process, every value crossing as JSON text. */
export function twoSides(staysInBox: (target: object) => boolean = () => false) {
  const sides: { trusted: Side; box: Side } = {
    trusted: new Side({
      ...reach(
        () => sides.box,
        () => sides.trusted,
      ),
      mayBeCallable,
    }),
    box: new Side({
      ...reach(
        () => sides.trusted,
        () => sides.box,
      ),
      isPassedByReference: staysInBox,
      mayBeCallable: () => true,
    }),
  };
  return {
    ...sides,
    /** The value as it arrives on the trusted side. */
    toTrusted: (value: unknown) => cross(value, sides.box, sides.trusted),
    toBox: (value: unknown) => cross(value, sides.trusted, sides.box),
  };
}

/** How `here` reaches what the other side keeps. */
function reach(there: () => Side, here: () => Side): SideOptions {
  return {
    call: (ref, method, args) => {
      const given = cross(args, here(), there()) as unknown[];
      return cross(there().resolveCall(ref, method)(given), there(), here());
    },
    read: (ref, key) => cross(there().resolveGetter(ref, key)(), there(), here()),
    createInstanceProxy: (reference) => ({ standsFor: reference }),
    isPassedByReference: () => false,
    mayBeCallable: () => true,
  };
}

function cross(value: unknown, from: Side, to: Side): unknown {
  const text = JSON.stringify(from.encode(value));
  return to.decode(JSON.parse(text), text);
}
