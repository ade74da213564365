import { EventEmitter } from 'node:events';

/** Creates a fake stdin for Ink, and a function that types bytes into it. */
export function fakeKeyboard() {
  const queued: string[] = [];
  const stdin = Object.assign(new EventEmitter(), {
    isTTY: true,
    setRawMode: () => {},
    setEncoding: () => {},
    ref: () => {},
    unref: () => {},
    read: () => queued.shift() ?? null,
  });
  const type = (bytes: string) => {
    queued.push(bytes);
    stdin.emit('readable');
  };
  return { stdin: stdin as unknown as NodeJS.ReadStream, type };
}
