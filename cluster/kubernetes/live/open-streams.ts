import type { AnswerStream } from '../http/web-request.ts';
import type { Piece, Request } from './exchange.ts';

/** An answer that is not over yet, and what was asked. */
interface OpenStream {
  readonly request: Request;
  readonly stream: AnswerStream;
}

/** Hears what a part threw while an answer went on. */
type NoteFault = (request: Request, error: unknown) => void;

/** Answers that are not over yet. */
export class OpenStreams {
  /** By the ids of their requests. */
  readonly #open = new Map<number, OpenStream>();

  add(request: Request, stream: AnswerStream): void {
    this.#open.set(request.id, { request, stream });
  }

  /** The client has gone. */
  hangUp(id: number): void {
    const gone = this.#open.get(id);
    this.#open.delete(id);
    gone?.stream.stop();
  }

  /** What has come since the last call. A part that throws ends only its own answer. */
  read(note: NoteFault): Piece[] {
    const pieces = [...this.#open.values()].map((each) => readPiece(each, note));
    for (const { id, ended } of pieces) if (ended) this.#open.delete(id);
    return pieces.filter(({ text, ended }) => text !== '' || ended);
  }
}

function readPiece({ request, stream }: OpenStream, note: NoteFault): Piece {
  const { id } = request;
  try {
    return { id, text: stream.read(), ended: stream.ended() };
  } catch (error) {
    note(request, error);
    const message = `a cluster component failed: ${(error as Error).message}`;
    return { id, text: stream.fail(message), ended: true };
  }
}
