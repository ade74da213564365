import type { IncomingMessage } from 'node:http';

/** An HTTP response from a built-in site. */
export interface Page {
  readonly status?: number;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
}

/** The container that serves a request. */
export interface Host {
  /** The Pod's name. */
  readonly name: string;
  /** The image reference as written in the spec: `nginx:1.27`. */
  readonly image: string;
  /** The parsed arguments: `-text=hi` becomes `{ text: 'hi' }`. */
  readonly flags: Readonly<Record<string, string>>;
}

/** The request handler of a built-in web server. */
export type Site = (request: IncomingMessage, host: Host) => Page | Promise<Page>;

/** Returns an image's tag, or '' if it has none. */
export function getImageTag(image: string): string {
  return /^[^@]*:([^:/@]+)(?:@.*)?$/.exec(image)?.[1] ?? '';
}
