import { getImageTag, type Site } from './site.ts';

/** The version of each server whose image tag doesn't name one. */
const latestVersions = { nginx: '1.29.1', Apache: '2.4.65' };
type Server = keyof typeof latestVersions;

/** Wraps a site to add a header such as `Server: nginx/1.27.0` to every response. */
export function withServerHeader(site: Site, server: Server): Site {
  return async (request, host) => {
    const page = await site(request, host);
    return {
      ...page,
      headers: { Server: formatServerVersion(server, host.image), ...page.headers },
    };
  };
}

/** Returns a server's name and version, such as `nginx/1.27.0`. */
export function formatServerVersion(server: Server, image: string): string {
  return `${server}/${/^v?(\d[\d.]*)/.exec(getImageTag(image))?.[1] ?? latestVersions[server]}`;
}
