import { existsSync } from 'node:fs';

/** Where an nginx image keeps its configuration. */
export interface Layout {
  readonly main: string;
  /** Returns the image's content of that file, which applies unless the user mounts their own. */
  getDefaultConfig(root: string): string;
}

export const layouts = {
  official: {
    main: '/etc/nginx/nginx.conf',
    getDefaultConfig: () => 'events {} http { include conf.d/*.conf; }',
  },
  bitnami: {
    main: '/opt/bitnami/nginx/conf/nginx.conf',
    getDefaultConfig(root) {
      const { NGINX_HTTP_PORT_NUMBER: http = 8080, NGINX_HTTPS_PORT_NUMBER: https = 8443 } =
        process.env;
      const tls = `listen ${https} ssl; ssl_certificate /certs/tls.crt; ssl_certificate_key /certs/tls.key;`;
      const server = `listen ${http}; root /app; ${existsSync(`${root}/certs/tls.crt`) ? tls : ''}`;
      return `include context.d/main/*.conf;
        events { include context.d/events/*.conf; }
        http { include context.d/http/*.conf; include server_blocks/*.conf; server { ${server} } }`;
    },
  },
} satisfies Readonly<Record<string, Layout>>;

export type LayoutName = keyof typeof layouts;
