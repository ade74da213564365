import type { Site } from './site.ts';

/** `http-echo`: what it was told to say. */
export const toldSite: Site = (_, { flags }) => ({ body: `${flags.text ?? 'hello-world'}\n` });

/** `whoami`: who answers, and what was asked. */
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

/** `webapp-color`: a page in the color that it was given. */
export const colorSite: Site = (_, { name, flags }) => {
  const color = colors[flags.color ?? process.env.APP_COLOR ?? ''] ?? colors.red;
  const body = `<!doctype html>\n<title>Hello</title>\n<body style="background: ${color}">\n<h1>Hello from ${name}!</h1>\n</body>\n`;
  return { type: 'text/html', body };
};
