import { loadReferences } from '../cluster/client/load-references.ts';
import { openCourseServer } from '../test/oracle/course-server.ts';
import type { Request, Server } from '../test/oracle/server.ts';
import { median } from './measure.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import type { Row } from './row.ts';
import { createDeployment, createWidget, widgetCrd } from './write-objects.ts';

const kinds = [
  {
    kind: 'Deployment',
    url: '/apis/apps/v1/namespaces/default/deployments',
    create: createDeployment,
  },
  {
    kind: 'custom object',
    url: '/apis/example.com/v1/namespaces/default/widgets',
    create: createWidget,
  },
] as const;

/** `items` is the length of the object's keyed list, and `writes` the size of a timed batch. */
const sizes = [
  { size: 'small', items: 2, writes: 100 },
  { size: 'large', items: 500, writes: 10 },
] as const;

const batches = 7;

/** Measures the apiserver's CPU time per write, including etcd's but without a network or disk. */
export async function* benchWrites(): AsyncGenerator<Row> {
  const parts = await loadReferences();
  for (const { kind, url, create } of kinds) {
    for (const { size, items, writes } of sizes) {
      const server = openCourseServer(parts);
      await send(
        server,
        'POST',
        '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
        widgetCrd,
      );
      await server.settle(3);
      const sample = create('sample', items, 0);
      const copyMicros = await measureCpuMicros(writes * 10, async () =>
        JSON.parse(JSON.stringify(sample)),
      );
      // Each write changes something, because one that doesn't is never stored.
      const verbs: Record<string, (count: number) => Promise<void>> = {
        create: (count) => send(server, 'POST', url, create(`new-${count}`, items, 0)),
        apply: (count) =>
          send(
            server,
            'PATCH',
            `${url}/sample?fieldManager=bench`,
            create('sample', items, count),
            'apply-patch+yaml',
          ),
        'status write': (count) =>
          send(
            server,
            'PATCH',
            `${url}/sample/status`,
            { status: { replicas: count } },
            'merge-patch+json',
          ),
      };
      for (const [verb, write] of Object.entries(verbs)) {
        const name = `${verb}, ${size} ${kind}`;
        reportWaitingFor(name);
        const ours = await measureCpuMicros(writes, write);
        yield { name, ours, peer: 'a JSON copy', theirs: copyMicros, unit: 'µs' };
      }
    }
  }
}

/** Returns the CPU time of one call, from the median batch. `work` gets a count that starts at 1. */
async function measureCpuMicros(
  batchSize: number,
  work: (count: number) => Promise<unknown>,
): Promise<number> {
  const times: number[] = [];
  let count = 0;
  while (times.length < batches) {
    const before = process.cpuUsage();
    for (let call = 0; call < batchSize; call++) await work(++count);
    const { user, system } = process.cpuUsage(before);
    times.push((user + system) / batchSize);
  }
  return median(times);
}

async function send(
  server: Server,
  method: Request['method'],
  url: string,
  object: object,
  mediaType = 'json',
): Promise<void> {
  const headers = { 'content-type': `application/${mediaType}`, 'user-agent': 'controller' };
  const { code, body } = await server.send({ method, url, headers, body: JSON.stringify(object) });
  if (code >= 300) throw new Error(`${method} ${url} was rejected: ${body}`);
}
