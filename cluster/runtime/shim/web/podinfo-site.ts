import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { containerEnv } from '../container-env.ts';
import { getImageTag, type Host, type Page, type Site } from './site.ts';

type Route = (request: IncomingMessage, host: Host, number: number) => Page | Promise<Page>;

const supportedFlags = [
  'port',
  'port-metrics',
  'prefix',
  'ui-color',
  'ui-logo',
  'ui-message',
  'unhealthy',
  'unready',
];

/**
 * Implements the endpoints of stefanprodan/podinfo that tutorials and its chart use. It logs any
 * flags that it ignores.
 */
export function podinfoSite(flags: Host['flags']): Site {
  const isSet = (flag: string) => (flags[flag] ?? 'false') !== 'false';
  const ignored = Object.keys(flags).filter(
    (flag) => isSet(flag) && !supportedFlags.includes(flag),
  );
  if (ignored.length > 0)
    console.error(`The course's simplified podinfo ignores --${ignored.join(', --')}.`);
  const routes = { ...baseRoutes, ...createHealthRoutes(!isSet('unhealthy'), !isSet('unready')) };
  const prefix = (flags.prefix ?? '').replace(/\/$/, '');
  return (request, host) => {
    const path = (request.url ?? '/').split('?')[0]!;
    const [, name = '', number] = /^(.*?)(?:\/(\d+))?$/.exec(path.slice(prefix.length))!;
    const route = path.startsWith(prefix) && routes[number ? `${name}/N` : name || '/'];
    return route
      ? route(request, host, Number(number))
      : { status: 404, body: '404 page not found\n' };
  };
}

const info: Route = (_, { name, image, flags }) => {
  const version = getImageTag(image);
  const getUiSetting = (key: string) =>
    flags[`ui-${key}`] ?? containerEnv[`PODINFO_UI_${key.toUpperCase()}`];
  return json({
    hostname: name,
    version,
    color: getUiSetting('color') ?? '#34577c',
    logo: getUiSetting('logo') ?? '',
    message: getUiSetting('message') ?? `greetings from podinfo v${version}`,
  });
};

const echo: Route = async (request) => ({ status: 202, body: await text(request) });

const metrics: Route = () => ({
  type: 'text/plain; version=0.0.4; charset=utf-8',
  body: `# HELP process_resident_memory_bytes Resident memory size in bytes.
# TYPE process_resident_memory_bytes gauge
process_resident_memory_bytes ${process.memoryUsage.rss()}
`,
});

/** `N` matches a number in the path. */
const baseRoutes: Readonly<Record<string, Route>> = {
  '/': info,
  '/api/echo': echo,
  '/api/info': info,
  '/delay/N': (_request, _host, delay) => pause(delay * 1000, json({ delay })),
  '/echo': echo,
  '/env': () => json(Object.entries(containerEnv).map((pair) => pair.join('='))),
  '/headers': ({ headersDistinct }) => json(headersDistinct),
  '/metrics': metrics,
  '/panic': () => process.exit(255),
  '/status/N': (_request, _host, status) =>
    json({ status }, status >= 200 && status < 1000 ? status : 400),
  '/version': (_, { image }) => json({ version: getImageTag(image) }),
};

function createHealthRoutes(isHealthy: boolean, isInitiallyReady: boolean): Record<string, Route> {
  let isReady = isInitiallyReady;
  const statusPage = (isOk: boolean) => (isOk ? json({ status: 'OK' }) : { status: 503, body: '' });
  const setReady = (value: boolean) => () => {
    isReady = value;
    return { status: 202, body: '' };
  };
  return {
    '/healthz': () => statusPage(isHealthy),
    '/readyz': () => statusPage(isReady),
    '/readyz/disable': setReady(false),
    '/readyz/enable': setReady(true),
  };
}

function json(value: unknown, status = 200): Page {
  return { status, type: 'application/json', body: `${JSON.stringify(value, null, 2)}\n` };
}
