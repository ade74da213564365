import { expect, it } from 'vitest';
import { parseJsonBody } from '../kubernetes/http/decode-body.ts';
import type { WebRequest } from '../kubernetes/http/web-request.ts';
import { AdminClient } from './admin-client.ts';
import type { CoreSupervisor } from './core-supervisor.ts';

const createClient = (core: object) =>
  new AdminClient(core as CoreSupervisor, { certificate: 'admin', key: '' });

it('sends non-ASCII text in a form that the apiserver reads back unchanged', async () => {
  const sent: WebRequest[] = [];
  const client = createClient({ send: ({ web }: { web: WebRequest }) => sent.push(web) });
  const object = { status: { conditions: [{ message: 'approuvé, 不会丢失' }] } };
  await client.put('/status', object);
  expect(parseJsonBody(sent[0]!.body)).toEqual(object);
  expect(sent[0]).toMatchObject({ method: 'PUT', clientCertificate: 'admin' });
});

it('yields only changes to objects, and stops watching once it is closed', async () => {
  const types = ['ADDED', 'BOOKMARK', 'MODIFIED', 'ERROR', 'DELETED'];
  const pieces = types.map((type) => `${JSON.stringify({ type, object: {} })}\n`);
  const client = createClient({ sendStreaming: () => ({ pieces }) });
  const seen: string[] = [];
  for await (const { type } of client.watch('/api/v1/services')) {
    seen.push(type);
    client.close();
  }
  expect(seen).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
});
