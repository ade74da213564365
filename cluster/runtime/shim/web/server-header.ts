import { getImageTag, type Site } from './site.ts';

/** Wraps a site to add a header such as `Server: nginx/1.27.0` to every response. */
export function withServerHeader(site: Site, server: string): Site {
  return async (request, host) => {
    const page = await site(request, host);
    return {
      ...page,
      headers: { Server: formatServerVersion(server, host.image), ...page.headers },
    };
  };
}

/** Returns `nginx/1.27.0`, or just the name if the image tag has no version. */
export function formatServerVersion(server: string, image: string): string {
  const version = /^v?(\d[\d.]*)/.exec(getImageTag(image))?.[1];
  return version ? `${server}/${version}` : server;
}
