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

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) console.warn('SKIPPED: lost answers, because PostgreSQL is not installed');

/** What PostgreSQL says when it waits for a question, and when it ends. */
const ready = 'Z\0\0\0\x05I';
const fields = 'SFATAL\0VFATAL\0C57P01\0Mthe server ends\0\0';
const goodbye = Buffer.from(`E\0\0\0${String.fromCharCode(fields.length + 4)}${fields}`);

describe.skipIf(!hasPostgres)('over a network that breaks', () => {
  let server: TestPostgres;
  let network: Server;
  let database: ClassDatabase;
  /** So many answers to `commit` do not arrive. */
  let toLose = 0;
  /** So many connections end as soon as they are there. */
  let toEnd = 0;

  beforeAll(async () => {
    server = await TestPostgres.start();
    const { port } = new URL(server.address);
    network = createServer((near) => {
      const far = connect(Number(port), '127.0.0.1');
      near.pipe(far);
      far.on('data', (answer) => {
        if (toEnd > 0 && answer.includes(ready)) {
          toEnd -= 1;
          near.end(Buffer.concat([answer, goodbye]));
          return;
        }
        const isLost = toLose > 0 && answer.includes('COMMIT\0');
        if (isLost) toLose -= 1;
        if (isLost) near.destroy();
        else near.write(answer);
      });
      near.on('error', () => {}).on('close', () => far.destroy());
      far.on('error', () => {}).on('close', () => near.destroy());
    });
    await new Promise<void>((resolve) => network.listen(0, '127.0.0.1', resolve));
    const { port: own } = network.address() as AddressInfo;
    database = await ClassDatabase.open(server.address.replace(port, String(own)));
  });
  afterAll(async () => {
    await database?.close();
    network?.close();
    await server?.destroy();
  });

  async function losing<T>(work: () => Promise<T>): Promise<T> {
    toLose = 1;
    const result = await work();
    expect(toLose, 'an answer was lost').toBe(0);
    return result;
  }

  it('a connection that ends as soon as it is there is replaced', async () => {
    toEnd = 1;
    const address = server.address.replace(
      /:\d+\//,
      `:${(network.address() as AddressInfo).port}/`,
    );
    const connection = await Connection.open(address);
    expect(toEnd).toBe(0);
    await connection.close();
  });

  it('a change whose answer is lost is made once', async () => {
    const id = await losing(() => database.add('Week 1'));
    const fact = { name: 'rules', value: '{}' };
    const file = {
      async *iterate(sql: string) {
        if (sql.includes(' facts ')) yield fact;
      },
    } as unknown as Database;
    await losing(() => database.importFrom(id, file));
    const { data, queue, close } = await database.open(id);
    expect(await data.getMetadata('rules')).toBe('{}');

    const [exercise, tree] = ['etcd/watch', 't'];
    await losing(() => queue.put([{ id: 'a', exercise, tree, file: 'f.ts', suite: 's' }]));
    const work = { learner: 'ada', exercise, job: 'a', missing: null };
    await losing(() => data.enroll([], [work]));
    expect(await data.works()).toHaveLength(1);
    expect(await data.formerWorks('ada', exercise)).toEqual([]);
    await losing(() => queue.startRun(() => true));

    // The first lease has ended when it is asked again.
    expect(await losing(() => queue.claim('x', 100))).toHaveLength(1);
    await losing(() => queue.record('a', 'x', { record: createFakeRecord() }));
    expect(await data.progress()).toEqual({ all: 1, done: 1 });

    const copy = await losing(() => database.openCopy(id));
    expect(await copy.data.works()).toHaveLength(1);
    await losing(() => copy.close());
    await close();
    await losing(() => database.remove(id));
    expect(await database.classes()).toEqual([]);
  });
});
