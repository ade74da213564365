// The worker that runs the front page's cluster. Applies a user action and responds with the
// resulting frame. With null, advances one frame if there is one. A translated page sends its
// catalog first.

import { type MessageCatalog, setMessages } from '../../../text/messages.ts';
import type { PlaygroundAction } from './frame.ts';
import { Playground } from './playground.ts';

const opening = Playground.open();
let queue: Promise<unknown> = opening;

addEventListener('message', ({ data }: MessageEvent<PlaygroundAction | MessageCatalog | null>) => {
  if (data && 'messages' in data) return setMessages(data);
  queue = queue
    .then(() => opening)
    .then(async (playground) => {
      const frame = await (data ? playground.do(data) : playground.next());
      postMessage(frame ?? playground.now);
    })
    .catch(reportError);
});
