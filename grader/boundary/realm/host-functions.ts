/**
 * A value that is safe to pass between a realm and Node, because it can't lead to another realm's
 * objects.
 */
export type Primitive = string | number | bigint | boolean | null | undefined;

type Methods = Record<string, (...args: unknown[]) => unknown>;
type UrlPart = (typeof urlParts)[number];

const urlParts = [
  ...(['href', 'origin', 'protocol', 'username', 'password', 'host', 'hostname'] as const),
  ...(['port', 'pathname', 'search', 'hash'] as const),
];

export type HostFunctions = typeof hostFunctions;

/**
 * The Node functions that a realm's globals are built on. Each takes primitives and the realm's
 * `Uint8Array`s, and returns a primitive. Structured results are returned as JSON text.
 */
export const hostFunctions = {
  /**
   * Calls a method of Node's Buffer on the memory of `bytes`. Returns undefined if the method
   * returns an object.
   */
  callBuffer(method: string, bytes: Uint8Array, ...args: (Primitive | Uint8Array)[]): Primitive {
    const hostArgs = args.map((arg) => (ArrayBuffer.isView(arg) ? toHostBuffer(arg) : arg));
    const result = (toHostBuffer(bytes) as unknown as Methods)[method]!(...hostArgs);
    return typeof result === 'object' ? undefined : (result as Primitive);
  },
  listBufferMethods: () =>
    JSON.stringify(
      Object.getOwnPropertyNames(Buffer.prototype).filter(
        (name) => typeof (Buffer.prototype as unknown as Methods)[name] === 'function',
      ),
    ),
  byteLength: (text: string, encoding: string) =>
    Buffer.byteLength(text, encoding as BufferEncoding),
  resolveEncoding: (label: string) => new TextDecoder(label).encoding,
  decode: (bytes: Uint8Array, encoding: string, fatal: boolean, ignoreBOM: boolean) =>
    new TextDecoder(encoding, { fatal, ignoreBOM }).decode(toHostBuffer(bytes)),
  atob: (text: string) => atob(text),
  btoa: (text: string) => btoa(text),

  /** Parses a URL and returns its components. */
  parseUrl: (url: string, base?: string) => serializeUrl(new URL(url, base)),
  /** Sets one component of `href` and returns all components of the result. */
  setUrlPart(href: string, part: string, value: string): string {
    const url = new URL(href);
    url[part as Exclude<UrlPart, 'origin'>] = value;
    return serializeUrl(url);
  },
  /** Parses a query string into name-value pairs. */
  parseQuery: (query: string) => JSON.stringify([...new URLSearchParams(query)]),
  formatQuery: (pairs: string) => new URLSearchParams(JSON.parse(pairs)).toString(),

  describeProcess(): string {
    const { argv, version, versions, platform, arch, pid } = process;
    return JSON.stringify({ argv, version, versions, platform, arch, pid });
  },
  memoryUsage: () => JSON.stringify(process.memoryUsage()),
  cpuUsage: () => JSON.stringify(process.cpuUsage()),
  cwd: () => process.cwd(),
  uptime: () => process.uptime(),
  nanoseconds: () => process.hrtime.bigint(),
  /** Exits the process, and with it all realms. */
  exit: (code?: Primitive): void => process.exit(code as number),
  abort: (): void => process.abort(),
  now: () => performance.now(),
  timeOrigin: () => performance.timeOrigin,
  randomUUID: () => crypto.randomUUID() as string,
  fillRandom: (bytes: Uint8Array) => void crypto.getRandomValues(toHostBuffer(bytes)),
};

function serializeUrl(url: URL): string {
  return JSON.stringify(Object.fromEntries(urlParts.map((part) => [part, url[part]])));
}

/**
 * Creates a Node Buffer over the same memory. It avoids the realm's own getters, because a
 * learner's file may have replaced them.
 */
function toHostBuffer(bytes: ArrayBufferView): Buffer<ArrayBuffer> {
  const read = (name: string) => Reflect.get(Uint8Array.prototype, name, bytes);
  return Reflect.construct(
    Uint8Array,
    [read('buffer'), read('byteOffset'), read('byteLength')],
    Buffer,
  );
}
