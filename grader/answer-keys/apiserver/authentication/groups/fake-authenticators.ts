import {
  ApiError,
  base64url,
  CredentialError,
  type Credentials,
  hmacSha256,
  type User,
} from 'course/kit';
import { user } from '../fixtures.ts';

/** The outcome of a call that rejects a credential. */
export const rejected = 'throws CredentialError';
export const noCredentials: Credentials = { headers: {} };

// Failure messages print functions by name, so each fake authenticator has one.

/** Creates an authenticator that recognizes this user. */
export function recognizes(name: string, ...groups: string[]): () => User {
  const knowsUser = () => user(name, ...groups);
  return knowsUser;
}

/** An authenticator that doesn't recognize the credential. */
export const silent = () => undefined;

/** Creates an authenticator that rejects the credential. */
export function rejects(message: string): () => never {
  const rejectsCredential = () => {
    throw new CredentialError(message);
  };
  return rejectsCredential;
}

/** An authenticator whose backend is down. */
export const fails = () => {
  throw new RangeError("the database isn't responding");
};

/** Like `fails`, but throws the kind of error that the apiserver's storage throws. */
export const unavailable = () => {
  throw new ApiError({ code: 503, reason: 'ServiceUnavailable', message: "etcd isn't responding" });
};

/** Computes a detached JWS signature, independently of the code under test. */
export function detachedSignature(content: string, id: string, secret: string): string {
  const header = base64url(`{"alg":"HS256","kid":"${id}"}`);
  return `${header}..${base64url(hmacSha256(secret, `${header}.${base64url(content)}`))}`;
}

/** Returns the user's name if the outcome is a user, and the outcome itself otherwise. */
export function nameOf(outcome: unknown): unknown {
  return (outcome as User | undefined)?.name ?? outcome;
}

/** Tells the learner that an assertion is about a result of `errorMessageOf`. */
export const thrownMessage = 'Compared: the message of the error that the call throws';

/** Returns the message of the error that a call throws. */
export function errorMessageOf(call: () => unknown): string {
  try {
    call();
    return '(no error was thrown)';
  } catch (error) {
    if ((error as Error).name === 'NotImplemented') throw error;
    return (error as Error).message;
  }
}
