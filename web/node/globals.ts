// The build injects these wherever a file uses the Node global of the same name.
export { Buffer } from 'node:buffer';
export { default as process } from './process.ts';

export const setImmediate = (callback: () => void): unknown => setTimeout(callback);
