import type { Image } from './image.ts';
import { versionsUpTo } from './tags.ts';

export const nginxPage = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>This page comes from a small web server included with the course. It serves this directory the way nginx does.</p>
</body>
</html>
`;

const nginxConfig = `# The course's simplified nginx reads this file when it starts.
error_log /var/log/nginx/error.log;

events {}

http {
    access_log /var/log/nginx/access.log;

    include /etc/nginx/conf.d/*.conf;
}
`;

/** Returns links that send nginx's logs to the container's output, unless a volume hides them. */
export function linkNginxLogs(folder: string): Image['files'] {
  return {
    [`${folder}/access.log`]: { link: '/dev/stdout' },
    [`${folder}/error.log`]: { link: '/dev/stderr' },
  };
}

/** Returns the files of an nginx image whose default server has these directives. */
function createNginxFiles(...directives: readonly string[]): NonNullable<Image['files']> {
  const lines = [...directives, 'server_name localhost', 'root /usr/share/nginx/html'];
  return {
    '/docker-entrypoint.sh': '#!/bin/sh\nexec "$@"\n',
    '/etc/nginx/nginx.conf': nginxConfig,
    '/etc/nginx/conf.d/default.conf': `server {\n${lines.map((line) => `    ${line};\n`).join('')}}\n`,
    '/usr/share/nginx/html/50x.html':
      '<!DOCTYPE html>\n<title>Error</title>\n<h1>Server error</h1>\n',
    '/usr/share/nginx/html/index.html': nginxPage,
    ...linkNginxLogs('/var/log/nginx'),
  };
}

export const apachePage = '<html><body><h1>It works!</h1></body></html>\n';

function createApacheFiles(port: number): NonNullable<Image['files']> {
  return {
    '/usr/local/apache2/conf/httpd.conf': `# The course's simplified httpd always uses these settings. Changing them has no effect.
Listen ${port}
DocumentRoot "/usr/local/apache2/htdocs"
CustomLog /proc/self/fd/1 common
`,
    '/usr/local/apache2/htdocs/index.html': apachePage,
  };
}

/** The images of well-known web servers. A container can modify their files. */
export const webServers: readonly Image[] = [
  {
    names: ['nginx', 'nginx-slim'],
    runs: { site: 'nginx', ports: [80] },
    hasTag: versionsUpTo([1, 39]),
    files: createNginxFiles('listen 80'),
  },
  ...['nautilus', 'kitten'].map(
    (name): Image => ({
      names: [name],
      runs: { site: 'nginx', ports: [80] },
      files: {
        ...createNginxFiles('listen 80'),
        '/usr/share/nginx/html/data.json': `{"image": "${name}.jpg"}\n`,
      },
    }),
  ),
  {
    names: ['nginxhttps'],
    runs: { site: 'nginx', ports: [80, 443] },
    files: createNginxFiles(
      'listen 80',
      'listen 443 ssl',
      'ssl_certificate /etc/nginx/ssl/tls.crt',
      'ssl_certificate_key /etc/nginx/ssl/tls.key',
    ),
  },
  {
    names: ['httpd'],
    runs: { site: 'apache', ports: [80] },
    commands: ['httpd-foreground', 'httpd'],
    hasTag: versionsUpTo([2, 5]),
    files: createApacheFiles(80),
  },
  {
    names: ['nginx-unprivileged', 'chainguard/nginx'],
    runs: { site: 'nginx', ports: [8080] },
    files: createNginxFiles('listen 8080'),
  },
  {
    names: ['apache'],
    runs: { site: 'apache', ports: [8080] },
    files: createApacheFiles(8080),
  },
];
