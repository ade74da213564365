import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { ApiError } from 'course/kit';
import type { WebResponse } from '../../kubernetes/http/web-request.ts';
import type { Conversations } from './conversations.ts';

/** An answer to a request; `pieces` follow its body, one after another as they come. */
export interface HttpAnswer extends Omit<WebResponse, 'stream'> {
  /** When the client has gone, its iterator's `return()` is called, even while a `next()` waits. */
  readonly pieces?: AsyncIterable<string>;
}

/** Sends an answer that ends, or one with pieces that come later. */
export function sendAnswer(
  response: ServerResponse,
  answer: HttpAnswer,
  conversations: Conversations,
): void {
  if (answer.pieces) sendStream(response, answer, readPieces(answer.pieces), conversations);
  else prepare(response, answer).end(Buffer.from(answer.body));
}

/** Sends an answer and what a stream gives, until that ends, the client goes or the server closes. */
export function sendStream(
  response: ServerResponse,
  answer: HttpAnswer,
  stream: Readable,
  conversations: Conversations,
): void {
  if (response.destroyed) {
    stream.destroy();
    return;
  }
  prepare(response, answer).flushHeaders();
  if (answer.body !== '') response.write(answer.body);
  stream.once('error', () => response.destroy()).once('close', () => response.end());
  response.once('close', () => stream.destroy());
  conversations.add(response, () => {
    const { socket } = response;
    stream.unpipe(response);
    response.end(() => socket?.end());
  });
  stream.pipe(response);
}

function prepare(response: ServerResponse, { status, headers }: HttpAnswer): ServerResponse {
  response.statusCode = status;
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, inBytes(value));
  return response;
}

/** Sends what went wrong, as a Status. */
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

/** 500, with the words of the real apiserver. */
export function internalError(why: string): ApiError {
  const message = `Internal error occurred: ${why}`;
  return new ApiError({ code: 500, reason: 'InternalError', message });
}

/** As Go's servers write headers: in UTF-8. Node takes one character a byte, unless a body of text comes with them. */
function inBytes(header: string): string {
  return Buffer.from(header).toString('latin1');
}

function readPieces(pieces: AsyncIterable<string>): Readable {
  const iterator = pieces[Symbol.asyncIterator]();
  let ended = false;
  const readPiece = async () => {
    for (;;) {
      const { done, value } = await iterator.next();
      ended = done === true;
      if (ended) return null;
      if (value !== '') return value;
    }
  };
  return new Readable({
    read() {
      readPiece().then(
        (piece) => this.push(piece),
        (error) => this.destroy(error),
      );
    },
    destroy(error, done) {
      if (!ended) iterator.return?.()?.catch(() => {});
      done(error);
    },
  });
}
