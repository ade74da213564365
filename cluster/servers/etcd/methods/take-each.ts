import type { Readable } from 'node:stream';

/**
 * Takes the messages of a client one after the other, until it has said all or has gone. `for await` would destroy a stream that
 * fails before the client is told why.
 */
export function takeEach<Message>(
  stream: Readable,
  take: (message: Message) => Promise<void>,
): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.on('data', (message: Message) => {
      stream.pause();
      take(message).then(() => stream.resume(), reject);
    });
    stream.once('end', resolve);
    stream.once('close', resolve);
  });
}
