import type { Container } from 'course/kit';
import type { Image } from './images.ts';
import { versions } from './tags.ts';
import { apachePage, nginxPage } from './web-servers.ts';

/** What the init containers of Bitnami's charts load. */
const library = {
  '/opt/bitnami/scripts/libfs.sh': 'is_dir_empty() { [ -z "$(ls -A "$1" 2> /dev/null)" ]; }\n',
};

/** Bitnami's web servers have other ports and folders than the official ones, and their charts rely on that. */
export const bitnamiImages: readonly Image[] = [
  {
    names: ['bitnami/nginx'],
    says: 'nginx with the files in /app, on port 8080.',
    runs: {
      site: 'nginx',
      layout: 'bitnami',
      ports: [8080],
      portSettings: ['NGINX_HTTP_PORT_NUMBER', 'NGINX_HTTPS_PORT_NUMBER'],
    },
    hasTag: versions([1, 39]),
    files: { ...library, '/app/index.html': nginxPage },
  },
  {
    names: ['bitnami/apache'],
    says: 'httpd with the files in /app, on port 8080.',
    runs: { site: 'bitnamiApache', ports: [8080], portSettings: ['APACHE_HTTP_PORT_NUMBER'] },
    files: { ...library, '/app/index.html': apachePage },
  },
];

/** A script of Bitnami's real image that a container runs and the supplied image lacks. */
export function findMissingScript(
  { command = [], args = [] }: Pick<Container, 'command' | 'args'>,
  { files = {} }: Image,
): string | undefined {
  const paths = [...command, ...args].join(' ').match(/\/opt\/bitnami\/scripts\/[\w./-]+/g);
  return paths?.find((path) => !Object.hasOwn(files, path));
}
