import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Database } from '../../../classroom/store/database.ts';
import { ClassDatabase } from '../../../classroom/store/postgres/class-database.ts';
import { Connection } from '../../../classroom/store/postgres/connection.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { createFakeRecord } from '../../../grader/verdict/testing/fake-record.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) reportSkipped('lost responses, because PostgreSQL is not installed');

/** PostgreSQL's wire messages for ReadyForQuery and for a fatal error at shutdown. */
const readyForQuery = 'Z\0\0\0\x05I';
const errorFields = 'SFATAL\0VFATAL\0C57P01\0Mthe server ends\0\0';
const shutdownError = Buffer.from(
  `E\0\0\0${String.fromCharCode(errorFields.length + 4)}${errorFields}`,
);

describe.skipIf(!hasPostgres)('over an unreliable network', () => {
  let server: TestPostgres;
  let proxy: Server;
  let database: ClassDatabase;
  /** The number of upcoming `commit` responses to drop. */
  let responsesToDrop = 0;
  /** The number of upcoming connections to close right after they're established. */
  let connectionsToClose = 0;

  beforeAll(async () => {
    server = await TestPostgres.start();
    const { port } = new URL(server.address);
    proxy = createServer((client) => {
      const upstream = connect(Number(port), '127.0.0.1');
      client.pipe(upstream);
      upstream.on('data', (response: Buffer) => {
        if (connectionsToClose > 0 && response.includes(readyForQuery)) {
          connectionsToClose -= 1;
          client.end(Buffer.concat([response, shutdownError]));
          return;
        }
        const shouldDrop = responsesToDrop > 0 && response.includes('COMMIT\0');
        if (shouldDrop) responsesToDrop -= 1;
        if (shouldDrop) client.destroy();
        else client.write(response);
      });
      client.on('error', () => {}).on('close', () => upstream.destroy());
      upstream.on('error', () => {}).on('close', () => client.destroy());
    });
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
    const { port: proxyPort } = proxy.address() as AddressInfo;
    database = await ClassDatabase.open(server.address.replace(port, String(proxyPort)));
  });
  afterAll(async () => {
    await database?.close();
    proxy?.close();
    await server?.destroy();
  });

  async function withLostResponse<T>(operation: () => Promise<T>): Promise<T> {
    responsesToDrop = 1;
    const result = await operation();
    expect(responsesToDrop, 'a response was dropped').toBe(0);
    return result;
  }

  it("replaces a connection that closes right after it's established", async () => {
    connectionsToClose = 1;
    const address = server.address.replace(/:\d+\//, `:${(proxy.address() as AddressInfo).port}/`);
    const connection = await Connection.open(address);
    expect(connectionsToClose).toBe(0);
    await connection.close();
  });

  it('applies a change exactly once when its response is lost', async () => {
    const id = await withLostResponse(() => database.add('Week 1'));
    const metadataRow = { name: 'notes', value: '["A note"]' };
    const file = {
      async *iterate(sql: string) {
        if (sql.includes(' facts ')) yield metadataRow;
      },
    } as unknown as Database;
    await withLostResponse(() => database.importFrom(id, file));
    const { data, queue, close } = await database.open(id);
    expect(await data.facts.get('notes')).toEqual(['A note']);

    const exercise = 'etcd/watch';
    const tree = 't';
    await withLostResponse(() =>
      queue.put([{ id: 'a', exercise, tree, file: 'f.ts', suite: 's' }]),
    );
    const work = { learner: 'ada', exercise, job: 'a', missing: null };
    await withLostResponse(() => data.enroll([], [work]));
    expect(await data.works()).toHaveLength(1);
    expect(await data.formerWorks('ada', exercise)).toEqual([]);
    await withLostResponse(() => queue.startRun(() => true));

    // The first lease has expired by the time the claim is retried.
    expect(await withLostResponse(() => queue.claim('x', 100))).toHaveLength(1);
    await withLostResponse(() => queue.record('a', 'x', { record: createFakeRecord() }));
    expect(await data.progress()).toEqual({ all: 1, done: 1 });

    const copy = await withLostResponse(() => database.openCopy(id));
    expect(await copy.data.works()).toHaveLength(1);
    await withLostResponse(() => copy.close());
    await close();
    await withLostResponse(() => database.remove(id));
    expect(await database.classes()).toEqual([]);
  });
});
