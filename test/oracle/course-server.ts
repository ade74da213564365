import { manualClock } from 'course/kit';
import { testAccess } from '../../cluster/client/test-access.ts';
import { expressions } from '../../cluster/kubernetes/apiserver/cel/compile.ts';
import { Cluster } from '../../cluster/kubernetes/cluster.ts';
import { ApiFrontend } from '../../cluster/kubernetes/http/api-frontend.ts';
import type { ClusterParts } from '../../cluster/kubernetes/parts.ts';
import { yaml } from '../../cluster/kubernetes/yaml/read-yaml.ts';
import type { Server } from './server.ts';

/**
 * Returns the course's apiserver in a new cluster without nodes. Controllers only run during
 * `settle`.
 */
export function openCourseServer(parts: ClusterParts): Server {
  const clock = manualClock();
  let uidCount = 0;
  const cluster = new Cluster({
    parts,
    clock,
    seed: 1,
    users: testAccess.tokens,
    bindings: [],
    access: testAccess,
    newUid: () => `00000000-0000-4000-8000-${String(++uidCount).padStart(12, '0')}`,
    loadCel: () => expressions,
    loadYaml: () => yaml,
  });
  const frontend = new ApiFrontend(cluster.apiserver);
  return {
    async send({ method, url, headers, body }) {
      const allHeaders = Object.entries({ authorization: 'Bearer you', ...headers });
      const response = frontend.handle({
        method,
        url,
        headers: Object.fromEntries(allHeaders.map(([name, value]) => [name, [value]])),
        body: Buffer.from(body).toString('latin1'),
      });
      const streamed = response.stream?.read() ?? '';
      response.stream?.stop();
      const { warning = '' } = response.headers;
      return { code: response.status, body: response.body + streamed, warning };
    },
    async settle(seconds) {
      for (let second = 0; second < seconds; second++) {
        cluster.round();
        clock.advance(1000);
      }
    },
    async nextSecond() {
      clock.advance(1000);
    },
  };
}
