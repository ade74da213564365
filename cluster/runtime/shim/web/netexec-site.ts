import { exec } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { containerEnv } from '../container-env.ts';
import { handleDial } from './netexec-dial.ts';
import type { Page, Site } from './site.ts';

const startedAt = new Date();
let exitCode: number | undefined;

/**
 * The HTTP endpoints of `agnhost netexec`, used by the Kubernetes e2e tests and some tutorials.
 * Upstream: kubernetes test/images/agnhost/netexec/netexec.go.
 */
export const netexecSite: Site = async (request, { name }) => {
  const { pathname, searchParams } = new URL(request.url ?? '/', 'http://agnhost');
  const handler = handlers[pathname === '/' ? 'now' : pathname.slice(1).toLowerCase()];
  if (!handler) return { status: 404, body: '404 page not found\n' };
  return handler({ name, query: searchParams, request });
};

interface HandlerContext {
  readonly name: string;
  readonly query: URLSearchParams;
  readonly request: Parameters<Site>[0];
}

const handlers: Readonly<Record<string, (context: HandlerContext) => Page | Promise<Page>>> = {
  now: () => ({ body: `NOW: ${new Date().toISOString()}` }),
  clientip: ({ request }) => ({
    body: `${request.socket.remoteAddress ?? '127.0.0.1'}:${request.socket.remotePort ?? 0}`,
  }),
  dial: ({ query }) => handleDial(query),
  echo: async ({ query, request }) => ({
    status: Number(query.get('code') || 200),
    body: query.get('msg') || (await text(request)),
  }),
  header: ({ query, request }) => ({ body: String(request.headers[query.get('key') ?? ''] ?? '') }),
  healthz: () => ({ status: exitCode === undefined ? 200 : 412, body: '' }),
  hostname: ({ name }) => ({ body: name }),
  exit: async ({ query }) => {
    exitCode = Number(query.get('code') || 0);
    const wait = Number.parseInt(query.get('wait') ?? '', 10) || 0;
    void pause(wait + 10).then(() => process.exit(exitCode));
    return { body: '' };
  },
  redirect: ({ query }) => ({
    status: Number(query.get('code') || 302),
    headers: { location: query.get('location') ?? '' },
    body: '',
  }),
  shell: ({ query }) => runShell(query.get('shellCommand') || query.get('cmd') || ''),
  uptime: () => ({ body: `${(Date.now() - startedAt.getTime()) / 1000}s` }),
};

/** Runs a shell command, and responds with its combined output and any error. */
function runShell(command: string): Promise<Page> {
  return new Promise((resolve) =>
    exec(`exec 2>&1; ${command}`, { env: containerEnv }, (error, output) => {
      const reason = error && `exit status ${error.code ?? 1}`;
      const result = { ...(output && { output }), ...(reason && { error: reason }) };
      resolve({ body: JSON.stringify(result) });
    }),
  );
}
