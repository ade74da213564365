import type { WatchResponse } from 'course/kit';
import type { EtcdResponse } from '../kubernetes/live/etcd-call.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { EtcdBackend } from '../servers/etcd/etcd-backend.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';

/** The etcd of a live cluster, for its door. */
export function coreEtcd(core: CoreSupervisor): EtcdBackend {
  return {
    call: async (etcd) => readAnswer(await core.send({ etcd })),
    async watch(etcd, signal) {
      const { response, pieces } = await core.sendStreaming({ etcd });
      const end = () => void pieces.return?.();
      if (signal.aborted) end();
      else signal.addEventListener('abort', end, { once: true });
      return { answer: readAnswer(response), responses: readResponses(pieces) };
    },
  };
}

/** What is no answer of etcd's means that it cannot answer now. */
function readAnswer(answer: CoreResponse): EtcdResponse {
  if ('etcd' in answer) return answer.etcd;
  return { unavailable: 'failed' in answer ? answer.failed : 'no response' };
}

async function* readResponses(pieces: AsyncIterable<string>): AsyncGenerator<WatchResponse> {
  for await (const piece of pieces)
    for (const line of piece.split('\n')) if (line) yield JSON.parse(line) as WatchResponse;
}
