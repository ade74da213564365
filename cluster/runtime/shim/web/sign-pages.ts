import { type Site, tagOf } from './site.ts';

/** The same site, which says with each page who serves it: `Server: nginx/1.27.0`. */
export function signPages(site: Site, server: string): Site {
  return async (request, host) => {
    const page = await site(request, host);
    return { ...page, headers: { Server: tellVersion(server, host.image), ...page.headers } };
  };
}

/** `nginx/1.27.0`, or only the name if the image does not say its version. */
export function tellVersion(server: string, image: string): string {
  const version = /^v?(\d[\d.]*)/.exec(tagOf(image))?.[1];
  return version ? `${server}/${version}` : server;
}
