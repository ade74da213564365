import { manualClock } from 'course/kit';
import { testAccess } from '../../cluster/client/test-access.ts';
import { expressions } from '../../cluster/kubernetes/apiserver/cel/compile.ts';
import { Cluster } from '../../cluster/kubernetes/cluster.ts';
import { ApiFrontend } from '../../cluster/kubernetes/http/api-frontend.ts';
import type { ClusterParts } from '../../cluster/kubernetes/parts.ts';
import { yaml } from '../../cluster/kubernetes/yaml/read-yaml.ts';
import type { Server } from './server.ts';

/** The apiserver of a new cluster without nodes. Its controllers have turns only while it settles. */
export function openCourseServer(parts: ClusterParts): Server {
  const clock = manualClock();
  let uids = 0;
  const cluster = new Cluster({
    parts,
    clock,
    seed: 1,
    users: testAccess.tokens,
    bindings: [],
    access: testAccess,
    newUid: () => `00000000-0000-4000-8000-${String(++uids).padStart(12, '0')}`,
    loadExpressions: () => expressions,
    loadYaml: () => yaml,
  });
  const front = new ApiFrontend(cluster.apiserver);
  return {
    async send({ method, url, headers, body }) {
      const all = Object.entries({ authorization: 'Bearer you', ...headers });
      const answer = front.handle({
        method,
        url,
        headers: Object.fromEntries(all.map(([name, value]) => [name, [value]])),
        body: Buffer.from(body).toString('latin1'),
      });
      const streamed = answer.stream?.read() ?? '';
      answer.stream?.stop();
      const { warning = '' } = answer.headers;
      return { code: answer.status, body: answer.body + streamed, warning };
    },
    async settle(seconds) {
      for (let second = 0; second < seconds; second++) {
        cluster.round();
        clock.advance(1000);
      }
    },
  };
}
