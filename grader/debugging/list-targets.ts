import type { IncomingMessage } from 'node:http';

/** Describes a program that debuggers can attach to. */
export interface DebugTarget {
  readonly port: number;
  /** The path of its WebSocket, which includes an unguessable part. */
  readonly path: string;
  readonly title: string;
}

/**
 * Responds to a debugger's discovery requests as Node's inspector does, and returns undefined for
 * anything else. The host must be localhost or an IP address, because any other name indicates DNS
 * rebinding by a web page.
 */
export function listTargets(
  { url = '', headers: { host = '' } }: Pick<IncomingMessage, 'url' | 'headers'>,
  { port, path, title }: DebugTarget,
): object | undefined {
  if (!/^(?:localhost|[\d.]+|\[[\da-f:]+\])(?::\d+)?$/i.test(host)) return undefined;
  if (/^\/json\/version\/?$/.test(url))
    return { Browser: `node.js/${process.version}`, 'Protocol-Version': '1.1' };
  if (!/^\/json(?:\/list)?\/?$/.test(url)) return undefined;
  const address = `127.0.0.1:${port}${path}`;
  const frontend = `devtools://devtools/bundled/js_app.html?experiments=true&v8only=true&ws=${address}`;
  return [
    {
      description: 'node.js instance',
      devtoolsFrontendUrl: frontend,
      devtoolsFrontendUrlCompat: frontend,
      faviconUrl: 'https://nodejs.org/static/images/favicons/favicon.ico',
      id: path.slice(1),
      title,
      type: 'node',
      url: 'file://',
      webSocketDebuggerUrl: `ws://${address}`,
    },
  ];
}
