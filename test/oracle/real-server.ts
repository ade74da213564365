import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { dirname, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { parse } from 'yaml';
import type { Server } from './server.ts';

/**
 * Connects using a kubeconfig, which must have exactly one cluster, on 127.0.0.1, and a user with a
 * token.
 */
export function openKubeconfig(file: string): Server {
  const { clusters, users } = parse(readFileSync(file, 'utf8')) ?? {};
  const { server, 'certificate-authority': authority } = clusters?.[0]?.cluster ?? {};
  const token = users?.[0]?.user?.token;
  if (clusters?.length !== 1 || !authority || !token)
    throw new Error(`${file} must have one cluster with a certificate-authority, and a token.`);
  if (!/^https:\/\/127\.0\.0\.1:\d+\/?$/.test(server))
    throw new Error(
      `${file} names ${server}. Recording creates and deletes objects, so use an apiserver of your own at https://127.0.0.1.`,
    );
  const ca = readFileSync(resolve(dirname(file), authority), 'utf8');
  return openRealServer(Number(new URL(server).port), ca, token);
}

/** Connects to a kube-apiserver on a port of 127.0.0.1. */
export function openRealServer(port: number, ca: string, token: string): Server {
  const agent = new Agent({ keepAlive: true, ca });
  return {
    send: ({ method, url, headers, body }) =>
      new Promise((resolveResponse, reject) => {
        const length = Buffer.byteLength(body);
        const allHeaders = {
          authorization: `Bearer ${token}`,
          'content-length': length,
          ...headers,
        };
        const options = { agent, host: '127.0.0.1', port, method, path: url, headers: allHeaders };
        const outgoing = request(options, (incoming) => {
          const { warning = '' } = incoming.headers;
          const code = incoming.statusCode ?? 0;
          text(incoming).then(
            (responseBody) => resolveResponse({ code, body: responseBody, warning }),
            reject,
          );
        });
        outgoing.on('error', reject).end(body);
      }),
    settle: (seconds) => setTimeout(seconds * 1000),
    async nextSecond() {
      const next = (Math.floor(Date.now() / 1000) + 1) * 1000;
      while (Date.now() < next) await setTimeout(next - Date.now());
    },
  };
}
