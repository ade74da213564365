import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { ApiError } from 'course/kit';
import type { WebResponse } from '../../kubernetes/http/web-request.ts';
import { internalError } from '../../kubernetes/objects/server-errors.ts';
import type { OpenStreams } from './open-streams.ts';

/** A response to send. If it has `pieces`, they're streamed after the body as they arrive. */
export interface HttpReply extends Omit<WebResponse, 'stream'> {
  /**
   * If the client disconnects, the iterator's `return()` is called, even while a `next()` is
   * pending.
   */
  readonly pieces?: AsyncIterable<string>;
}

/** Sends a response, streaming it if it has `pieces`. */
export function sendReply(
  response: ServerResponse,
  reply: HttpReply,
  openStreams: OpenStreams,
): void {
  if (reply.pieces) sendStream(response, reply, toReadable(reply.pieces), openStreams);
  else setHead(response, reply).end(Buffer.from(reply.body));
}

/**
 * Sends a response followed by a stream, until the stream ends, the client disconnects or the
 * server closes.
 */
export function sendStream(
  response: ServerResponse,
  reply: HttpReply,
  stream: Readable,
  openStreams: OpenStreams,
): void {
  if (response.destroyed) {
    stream.destroy();
    return;
  }
  setHead(response, reply).flushHeaders();
  if (reply.body !== '') response.write(reply.body);
  stream.once('error', () => response.destroy()).once('close', () => response.end());
  response.once('close', () => stream.destroy());
  openStreams.add(response, () => {
    const { socket } = response;
    stream.unpipe(response);
    response.end(() => socket?.end());
  });
  stream.pipe(response);
}

function setHead(response: ServerResponse, { status, headers }: HttpReply): ServerResponse {
  response.statusCode = status;
  for (const [name, value] of Object.entries(headers))
    response.setHeader(name, toUtf8Header(value));
  return response;
}

/** Sends an error as a Status object. */
export function sendError(response: ServerResponse, error: unknown): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const { code, status } =
    error instanceof ApiError
      ? error
      : internalError(error instanceof Error ? error.message : `${error}`);
  response.statusCode = code;
  response.setHeader('content-type', 'application/json');
  response.end(`${JSON.stringify(status)}\n`);
}

/**
 * Encodes a header value as UTF-8, like Go's servers. Node writes one byte per character, unless
 * the headers are sent together with a string body.
 */
function toUtf8Header(header: string): string {
  return Buffer.from(header).toString('latin1');
}

function toReadable(pieces: AsyncIterable<string>): Readable {
  const iterator = pieces[Symbol.asyncIterator]();
  let ended = false;
  const readChunk = async () => {
    for (;;) {
      const { done, value } = await iterator.next();
      ended = done === true;
      if (ended) return null;
      if (value !== '') return value;
    }
  };
  return new Readable({
    read() {
      readChunk().then(
        (chunk) => this.push(chunk),
        (error) => this.destroy(error),
      );
    },
    destroy(error, done) {
      if (!ended) iterator.return?.()?.catch(() => {});
      done(error);
    },
  });
}
