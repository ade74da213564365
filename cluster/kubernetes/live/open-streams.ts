import type { ResponseStream } from '../http/web-request.ts';
import type { CoreRequest, StreamChunk } from './exchange.ts';

interface OpenStream {
  readonly request: CoreRequest;
  readonly stream: ResponseStream;
}

/** Called when a component throws while a response is streaming. */
type OnError = (request: CoreRequest, error: unknown) => void;

/** Tracks the responses that are still streaming. */
export class OpenStreams {
  /** Keyed by request id. */
  readonly #open = new Map<number, OpenStream>();

  add(request: CoreRequest, stream: ResponseStream): void {
    this.#open.set(request.id, { request, stream });
  }

  /** Stops a stream whose client has disconnected. */
  hangUp(id: number): void {
    const entry = this.#open.get(id);
    this.#open.delete(id);
    entry?.stream.stop();
  }

  /**
   * Returns the chunks produced since the last call. An error ends only the stream that threw it.
   */
  read(onError: OnError): StreamChunk[] {
    const chunks = [...this.#open.values()].map((each) => readChunk(each, onError));
    for (const { id, ended } of chunks) {
      if (ended) this.#open.delete(id);
    }
    return chunks.filter(({ text, ended }) => text !== '' || ended);
  }
}

function readChunk({ request, stream }: OpenStream, onError: OnError): StreamChunk {
  const { id } = request;
  try {
    return { id, text: stream.read(), ended: stream.ended() };
  } catch (error) {
    onError(request, error);
    const message = `a cluster component failed: ${(error as Error).message}`;
    return { id, text: stream.fail(message), ended: true };
  }
}
