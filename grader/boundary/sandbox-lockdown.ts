/**
 * Members of `process` that give access to Node's built-in modules or to other processes. No
 * exercise needs them.
 */
const unsafeProcessMembers = [
  'getBuiltinModule',
  'mainModule',
  'binding',
  '_linkedBinding',
  'dlopen',
  'openStdin',
  'kill',
  '_kill',
  '_debugProcess',
  '_debugEnd',
  '_startProfilerIdleNotifier',
  'report',
  'stdin',
  '_getActiveHandles',
  '_getActiveRequests',
  'setUncaughtExceptionCaptureCallback',
];

const networkGlobals = [
  'fetch',
  'WebSocket',
  'EventSource',
  'Request',
  'Response',
  'FormData',
  'Headers',
];

/**
 * Removes the APIs that a learner's file has no use for. This is defense in depth, not the security
 * boundary: it makes mistakes fail early and attacks harder.
 */
export function lockDown(): void {
  for (const name of unsafeProcessMembers) remove(process, name);
  for (const name of networkGlobals) remove(globalThis, name);
}

function remove(from: object, name: string): void {
  Reflect.deleteProperty(from, name);
}
