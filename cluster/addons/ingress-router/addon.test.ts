import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { expect, it, vi } from 'vitest';
import { createSelfSigned } from '../../servers/certificates/self-signed.ts';
import type { AddonContext } from '../addon.ts';
import { ingressRouter } from './addon.ts';

const machines = { setIngressEndpoints: vi.fn() };

it('tells curl where ports 80 and 443 of the address that Ingresses show are served', async () => {
  const { use, httpsPort, close } = await ingressRouter.open({
    machines,
  } as unknown as AddonContext);
  await close();
  expect(machines.setIngressEndpoints.mock.lastCall![0]).toMatchObject([
    { target: { address: '127.0.0.1', port: 80 }, at: { port: Number(/:(\d+)/.exec(use)![1]) } },
    { target: { address: '127.0.0.1', port: 443 }, at: { port: httpsPort } },
  ]);
});

it('a second cluster on the same machine listens on another port and reports it', async () => {
  const createContext = (name: string) =>
    ({
      machines,
      callComponent: async () => ({ status: 404, message: name }),
    }) as unknown as AddonContext;
  const opened = [
    await ingressRouter.open(createContext('one')),
    await ingressRouter.open(createContext('two')),
  ];
  try {
    const ports = opened.map(({ use = '' }) => /localhost:(\d+)/.exec(use)?.[1]);
    expect(new Set(ports).size).toBe(2);
    const pages = ports.map(async (port) => (await fetch(`http://127.0.0.1:${port}/`)).text());
    expect(await Promise.all(pages)).toEqual(['one\n', 'two\n']);
  } finally {
    for (const addon of opened) await addon.close();
  }
});

it("serves the Secret's current certificate over HTTPS, or the default one as a fallback", async () => {
  let secret: object | null = null;
  const callComponent = async (_: string, query: object) =>
    'serverName' in query ? secret : { status: 404, message: 'No rule.' };
  const router = await ingressRouter.open({ machines, callComponent } as unknown as AddonContext);
  const getServedCommonName = async (pair?: { cert: string; key: string }) => {
    secret = pair ? { certificate: btoa(pair.cert), key: btoa(pair.key) } : null;
    const target = { host: '127.0.0.1', port: router.httpsPort, servername: 'shop.example' };
    const socket = connect({ ...target, rejectUnauthorized: false });
    await once(socket, 'secureConnect');
    const { CN } = socket.getPeerCertificate().subject;
    socket.write('GET / HTTP/1.0\r\n\r\n');
    expect(await text(socket)).toContain('No rule.');
    return CN;
  };
  const old = createSelfSigned('old', 'a');
  const renewed = createSelfSigned('renewed', 'a');
  try {
    expect([await getServedCommonName(old), await getServedCommonName(renewed)]).toEqual([
      'old',
      'renewed',
    ]);
    for (const broken of [undefined, { ...old, key: renewed.key }, { ...old, cert: 'text' }])
      expect(await getServedCommonName(broken)).toMatch(/^Default certificate/);
  } finally {
    await router.close();
  }
});
