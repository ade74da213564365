import {
  getRemoteHandle,
  labelSuiteObject,
  logSuiteCall,
  type RemoteHandle,
} from '../../boundary/remote.ts';
import { getShape } from '../../boundary/shape.ts';

type Callable = (...args: unknown[]) => unknown;

/**
 * Wraps `part`, a suite object that was passed to the `graded` object, so that calls on it appear
 * in a failure's call log: `store.put("a", "x") -> { revision: 2 }`. Otherwise the reader wouldn't
 * see what happened on the suite's side. Calls made while a call from the learner's code is pending
 * are listed between that call and its result. The learner's own calls on `part` also use `name`.
 * Under plain vitest, this returns `part` unchanged.
 */
export function shown<Part extends object>(part: Part, name: string, graded: object): Part {
  const remoteTarget = getRemoteHandle(graded);
  if (!remoteTarget) return part;
  labelSuiteObject(remoteTarget, part, name);
  return withCallLogging(part, name, remoteTarget);
}

function withCallLogging<Part extends object>(
  part: Part,
  name: string,
  remoteTarget: RemoteHandle,
): Part {
  return new Proxy(part, {
    get: (target, key) => {
      const value: unknown = Reflect.get(target, key, target);
      if (typeof value !== 'function' || typeof key === 'symbol') return value;
      return (...args: unknown[]) =>
        callAndLog(value as Callable, target, args, `${name}.${key}`, remoteTarget);
    },
  });
}

/**
 * Makes a call and logs it. If the result has methods, their calls are logged instead of the result
 * itself.
 */
function callAndLog(
  call: Callable,
  receiver: object,
  args: unknown[],
  label: string,
  remoteTarget: RemoteHandle,
): unknown {
  const result = call.apply(receiver, args);
  const shouldWrap = hasMethods(result);
  logSuiteCall(remoteTarget, label, args, shouldWrap ? undefined : result);
  return shouldWrap ? withCallLogging(result, `${label}()`, remoteTarget) : result;
}

function hasMethods(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  const hasOwnMethods = Object.values(value).some((each) => typeof each === 'function');
  return hasOwnMethods || getShape(value).methods.length > 0;
}
