import { sealedHost } from './sealed-host.ts';
import { URLSearchParams } from './url-search-params.ts';

const parts = [
  'href',
  'origin',
  'protocol',
  'username',
  'password',
  'host',
  'hostname',
  'port',
  'pathname',
  'search',
  'hash',
];

/**
 * The realm's implementation of URL. It stores the components, and leaves parsing and serializing
 * to Node.
 */
export class URL {
  #parts: Record<string, string>;
  declare href: string;
  declare search: string;

  static {
    for (const part of parts)
      Object.defineProperty(URL.prototype, part, {
        get(this: URL) {
          return this.#parts[part];
        },
        set(this: URL, value: unknown) {
          if (part !== 'origin')
            this.#parts = JSON.parse(sealedHost.setUrlPart(this.href, part, `${value}`));
        },
      });
  }

  constructor(url: unknown, base?: unknown) {
    this.#parts = JSON.parse(sealedHost.parseUrl(`${url}`, base === undefined ? base : `${base}`));
  }

  static canParse(url: unknown, base?: unknown): boolean {
    try {
      return Boolean(new URL(url, base));
    } catch {
      return false;
    }
  }

  /** The parameters in `search`. Changing them updates the URL. */
  get searchParams(): URLSearchParams {
    return new URLSearchParams(this.search, (query) => {
      this.search = query;
    });
  }

  toString(): string {
    return this.href;
  }

  toJSON(): string {
    return this.href;
  }
}
