import type { IncomingMessage } from 'node:http';

/** What a page says. */
export interface Page {
  readonly status?: number;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
}

/** Who answers, for pages that tell it. */
export interface Host {
  /** The name of the Pod. */
  readonly name: string;
  /** As people wrote it: `nginx:1.27`. */
  readonly image: string;
  /** Its arguments: `-text=hi` is `{ text: 'hi' }`. */
  readonly flags: Readonly<Record<string, string>>;
}

/** What a supplied web server answers. */
export type Site = (request: IncomingMessage, host: Host) => Page | Promise<Page>;

/** The tag of an image, '' if it has none. */
export function tagOf(image: string): string {
  return /:([^:/@]+)(?:@.*)?$/.exec(image)?.[1] ?? '';
}
