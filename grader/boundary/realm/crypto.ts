// A lazy replacement for node:crypto inside a realm. Loading the real module takes a sixth of a
// sandbox's startup time, and few solutions use it.
import type * as Crypto from 'node:crypto';

let load: () => typeof Crypto = () => process.getBuiltinModule('node:crypto');

/** Sets the loader for the real module. Call this before a learner's file loads. */
export function setCryptoLoader(loader: () => typeof Crypto): void {
  load = loader;
}

/**
 * Runs `work` with the real module, and recreates its errors because they belong to another realm.
 */
function withCrypto<T>(work: (crypto: typeof Crypto) => T): T {
  try {
    return work(load());
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    throw Object.assign(new Error(message), code === undefined ? {} : { code });
  }
}

export const createHash: typeof Crypto.createHash = (...args) =>
  withCrypto((crypto) => crypto.createHash(...args));
export const createHmac: typeof Crypto.createHmac = (...args) =>
  withCrypto((crypto) => crypto.createHmac(...args));
export const createPublicKey: typeof Crypto.createPublicKey = (key) =>
  withCrypto((crypto) => crypto.createPublicKey(key));
export const createPrivateKey: typeof Crypto.createPrivateKey = (key) =>
  withCrypto((crypto) => crypto.createPrivateKey(key));
export const sign = ((...args: Parameters<typeof Crypto.sign>) =>
  withCrypto((crypto) => crypto.sign(...args))) as typeof Crypto.sign;
export const verify = ((...args: Parameters<typeof Crypto.verify>) =>
  withCrypto((crypto) => crypto.verify(...args))) as typeof Crypto.verify;

export const X509Certificate = new Proxy(function certificate() {}, {
  construct: (_, [pem]) => withCrypto((crypto) => new crypto.X509Certificate(pem)),
}) as unknown as typeof Crypto.X509Certificate;
