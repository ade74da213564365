import type { Readable } from 'node:stream';

/**
 * Handles a client's messages one at a time, until the stream ends or closes. On an error,
 * `for await` would destroy the stream before the client learns the reason.
 */
export function forEachMessage<Message>(
  stream: Readable,
  handle: (message: Message) => Promise<void>,
): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.on('data', (message: Message) => {
      stream.pause();
      handle(message).then(() => stream.resume(), reject);
    });
    stream.once('end', resolve);
    stream.once('close', resolve);
  });
}
