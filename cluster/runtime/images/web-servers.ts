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

const nginxFiles = { '/usr/share/nginx/html/index.html': nginxPage };
export const apachePage = '<html><body><h1>It works!</h1></body></html>\n';
const apacheFiles = { '/usr/local/apache2/htdocs/index.html': apachePage };

/** The images of well-known web servers. A container can modify their files. */
export const webServers: readonly Image[] = [
  {
    names: ['nginx', 'nginx-slim'],
    description: 'A web server that serves /usr/share/nginx/html on port 80.',
    runs: { site: 'nginx', ports: [80] },
    hasTag: versionsUpTo([1, 39]),
    files: nginxFiles,
  },
  ...['nautilus', 'kitten'].map(
    (name): Image => ({
      names: [name],
      description: 'Reports which picture it would show, at /data.json on port 80.',
      runs: { site: 'nginx', ports: [80] },
      files: { '/usr/share/nginx/html/data.json': `{"image": "${name}.jpg"}\n` },
    }),
  ),
  {
    names: ['nginxhttps'],
    description: 'The same, with HTTPS on port 443 and the certificate in /etc/nginx/ssl.',
    runs: { site: 'nginx', ports: [80, 443], identity: '/etc/nginx/ssl' },
    files: nginxFiles,
  },
  {
    names: ['httpd'],
    description: 'A web server that serves /usr/local/apache2/htdocs on port 80.',
    runs: { site: 'apache', ports: [80] },
    commands: ['httpd-foreground'],
    hasTag: versionsUpTo([2, 5]),
    files: apacheFiles,
  },
  {
    names: ['nginx-unprivileged'],
    description: 'The same as nginx, on port 8080.',
    runs: { site: 'nginx', ports: [8080] },
    files: nginxFiles,
  },
  {
    names: ['apache'],
    description: 'The same as httpd, on port 8080.',
    runs: { site: 'apache', ports: [8080] },
    files: apacheFiles,
  },
];
