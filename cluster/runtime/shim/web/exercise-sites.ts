import { containerEnv } from '../container-env.ts';
import type { Site } from './site.ts';

/** `http-echo`: responds with the value of its `-text` flag. */
export const httpEchoSite: Site = (_, { flags }) => ({ body: `${flags.text ?? 'hello-world'}\n` });

/** `whoami`: responds with the Pod's name and address and the request headers. */
export const whoamiSite: Site = ({ socket, method, url, httpVersion, rawHeaders }, { name }) => {
  const headers = rawHeaders.flatMap((key, i) => (i % 2 ? [] : `${key}: ${rawHeaders[i + 1]}`));
  const { localAddress, remoteAddress, remotePort } = socket;
  const lines = [
    `Hostname: ${name}`,
    `IP: ${localAddress}`,
    `RemoteAddr: ${remoteAddress}:${remotePort}`,
    `${method} ${url} HTTP/${httpVersion}`,
    ...headers,
  ];
  return { body: `${lines.join('\n')}\n\n` };
};

const colors: Readonly<Record<string, string>> = {
  red: '#e74c3c',
  green: '#16a085',
  blue: '#2980b9',
  blue2: '#30336b',
  pink: '#be2edd',
  darkblue: '#130f40',
};

/** `webapp-color`: responds with a page in the configured color. */
export const colorSite: Site = (_, { name, flags }) => {
  const color = colors[flags.color ?? containerEnv.APP_COLOR ?? ''] ?? colors.red;
  const body = `<!doctype html>\n<title>Hello</title>\n<body style="background: ${color}">\n<h1>Hello from ${name}!</h1>\n</body>\n`;
  return { type: 'text/html', body };
};
