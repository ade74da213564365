import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { expect, it } from 'vitest';
import { createSelfSigned } from '../../servers/certificates/self-signed.ts';
import type { AddonContext } from '../addon.ts';
import { ingressRouter } from './addon.ts';

it('a second cluster on this computer gets another port, and says which', async () => {
  const given = (name: string) =>
    ({ callComponent: async () => ({ status: 404, message: name }) }) as unknown as AddonContext;
  const opened = [await ingressRouter.open(given('one')), await ingressRouter.open(given('two'))];
  try {
    const ports = opened.map(({ use = '' }) => /localhost:(\d+)/.exec(use)?.[1]);
    expect(new Set(ports).size).toBe(2);
    const pages = ports.map(async (port) => (await fetch(`http://127.0.0.1:${port}/`)).text());
    expect(await Promise.all(pages)).toEqual(['one\n', 'two\n']);
  } finally {
    for (const addon of opened) await addon.close();
  }
});

it('HTTPS shows the certificate that the Secret has now, or else the default one', async () => {
  let secret: object | null = null;
  const callComponent = async (_: string, question: object) =>
    'serverName' in question ? secret : { status: 404, message: 'No rule.' };
  const router = await ingressRouter.open({ callComponent } as unknown as AddonContext);
  const shownFor = async (pair?: { cert: string; key: string }) => {
    secret = pair ? { certificate: btoa(pair.cert), key: btoa(pair.key) } : null;
    const to = { host: '127.0.0.1', port: router.httpsPort, servername: 'shop.example' };
    const socket = connect({ ...to, rejectUnauthorized: false });
    await once(socket, 'secureConnect');
    const { CN } = socket.getPeerCertificate().subject;
    socket.write('GET / HTTP/1.0\r\n\r\n');
    expect(await text(socket)).toContain('No rule.');
    return CN;
  };
  const [old, renewed] = [createSelfSigned('old', 'a'), createSelfSigned('renewed', 'a')];
  try {
    expect([await shownFor(old), await shownFor(renewed)]).toEqual(['old', 'renewed']);
    for (const broken of [undefined, { ...old, key: renewed.key }, { ...old, cert: 'text' }])
      expect(await shownFor(broken)).toMatch(/^Default certificate/);
  } finally {
    await router.close();
  }
});
