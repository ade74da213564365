import type { Container } from 'course/kit';
import type { Image } from './image.ts';
import { versionsUpTo } from './tags.ts';
import { apachePage, linkNginxLogs, nginxPage } from './web-servers.ts';

/** The shell library that the init containers in Bitnami's charts load. */
const library = {
  '/opt/bitnami/scripts/libfs.sh': 'is_dir_empty() { [ -z "$(ls -A "$1" 2> /dev/null)" ]; }\n',
};

/**
 * Bitnami's web servers use different ports and directories than the official images, and its
 * charts rely on that.
 */
export const bitnamiImages: readonly Image[] = [
  {
    names: ['bitnami/nginx'],
    runs: {
      site: 'nginx',
      layout: 'bitnami',
      ports: [8080],
      portSettings: ['NGINX_HTTP_PORT_NUMBER', 'NGINX_HTTPS_PORT_NUMBER'],
    },
    hasTag: versionsUpTo([1, 39]),
    files: {
      ...library,
      ...linkNginxLogs('/opt/bitnami/nginx/logs'),
      '/app/index.html': nginxPage,
    },
  },
  {
    names: ['bitnami/apache'],
    runs: { site: 'bitnamiApache', ports: [8080], portSettings: ['APACHE_HTTP_PORT_NUMBER'] },
    files: { ...library, '/app/index.html': apachePage },
  },
];

/**
 * Finds a script or config directory that a container expects from Bitnami's real image, but that
 * the built-in one lacks.
 */
export function findMissingPath(
  { command = [], args = [], volumeMounts = [] }: Partial<Container>,
  image: Image,
): string | undefined {
  const scripts = [...command, ...args].join(' ').match(/\/opt\/bitnami\/scripts\/[\w./-]+/g) ?? [];
  const mounts = bitnamiImages.includes(image) ? [] : volumeMounts.map((each) => each.mountPath);
  const isMissing = (path: string) => path.startsWith('/opt/bitnami/') && !image.files?.[path];
  return [...scripts, ...mounts].find(isMissing);
}
