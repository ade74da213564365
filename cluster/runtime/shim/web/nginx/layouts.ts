import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { containerEnv } from '../../container-env.ts';
import { findFiles } from './load-config.ts';

/** Where an nginx image keeps its files. */
export interface Layout {
  /** The main configuration file. */
  readonly main: string;
  /** The directory that relative log paths start from. */
  readonly prefix: string;
  /** The directory of the logs that the configuration doesn't name. */
  readonly logs: string;
  /** Writes the configuration that the real image's entrypoint generates. */
  generateConfig(root: string): void;
}

export const layouts = {
  official: {
    main: '/etc/nginx/nginx.conf',
    prefix: '/etc/nginx',
    logs: '/var/log/nginx',
    generateConfig: renderTemplates,
  },
  bitnami: {
    main: '/opt/bitnami/nginx/conf/nginx.conf',
    prefix: '/opt/bitnami/nginx',
    logs: '/opt/bitnami/nginx/logs',
    generateConfig: writeBitnamiConfig,
  },
} satisfies Readonly<Record<string, Layout>>;

export type LayoutName = keyof typeof layouts;

/** Expands the environment variables in each template, and writes the result to conf.d. */
function renderTemplates(root: string): void {
  for (const template of findFiles(root, '/etc/nginx/templates/*.template')) {
    const text = readFileSync(join(root, template), 'utf8').replace(
      /\$(?:\{(\w+)\}|(\w+))/g,
      (match, braced, bare) => containerEnv[braced ?? bare] ?? match,
    );
    try {
      writeFileSync(join(root, '/etc/nginx/conf.d', basename(template, '.template')), text);
    } catch {
      console.error(`Skipped ${template}, because /etc/nginx/conf.d isn't writable.`);
    }
  }
}

function writeBitnamiConfig(root: string): void {
  const path = join(root, layouts.bitnami.main);
  if (existsSync(path)) return;
  const { NGINX_HTTP_PORT_NUMBER: http = 8080, NGINX_HTTPS_PORT_NUMBER: https = 8443 } =
    containerEnv;
  const tls = `listen ${https} ssl; ssl_certificate /certs/tls.crt; ssl_certificate_key /certs/tls.key; `;
  // The chart hides the log links behind a volume, and can only copy them there with isolation.
  const text = `error_log /dev/stderr;
include context.d/main/*.conf;
events { include context.d/events/*.conf; }
http {
    access_log /dev/stdout;
    include context.d/http/*.conf;
    include server_blocks/*.conf;
    server { listen ${http}; root /app; ${existsSync(`${root}/certs/tls.crt`) ? tls : ''}}
}
`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
