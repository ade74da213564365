import type { WatchResponse } from 'course/kit';
import type { EtcdResponse } from '../kubernetes/live/etcd-call.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { EtcdBackend } from '../servers/etcd/etcd-backend.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';

/** Adapts the etcd in a live cluster's core to the backend that the etcd server uses. */
export function createEtcdBackend(core: CoreSupervisor): EtcdBackend {
  return {
    call: async (etcd) => toEtcdResponse(await core.send({ etcd })),
    async watch(etcd, signal) {
      const { response, pieces } = await core.sendStreaming({ etcd });
      const stop = () => void pieces.return?.();
      if (signal.aborted) stop();
      else signal.addEventListener('abort', stop, { once: true });
      return { response: toEtcdResponse(response), responses: parseWatchResponses(pieces) };
    },
  };
}

/** Treats anything other than an etcd response as etcd being unavailable. */
function toEtcdResponse(response: CoreResponse): EtcdResponse {
  if ('etcd' in response) return response.etcd;
  return { unavailable: 'failed' in response ? response.failed : 'no response' };
}

async function* parseWatchResponses(chunks: AsyncIterable<string>): AsyncGenerator<WatchResponse> {
  for await (const chunk of chunks) {
    for (const line of chunk.split('\n')) {
      if (line) yield JSON.parse(line) as WatchResponse;
    }
  }
}
