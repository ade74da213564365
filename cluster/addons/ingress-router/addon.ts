import { msg } from '../../../text/messages.ts';
import type {
  CertificateResult,
  RouteResult,
} from '../../kubernetes/components/ingress-router/queries.ts';
import { hostClient } from '../../runtime/network/firewall.ts';
import type { Addon } from '../addon.ts';
import { createTlsOptions } from './create-tls-options.ts';
import { HttpRouter, type HttpRouterOptions } from './http-router.ts';

/** Every machine has this address, and names ending in `.localhost` resolve to it. */
const host = '127.0.0.1';
/** Ports 80 and 443 require root, and 8080 and 8443 are often taken. */
const defaultPorts = { http: 8880, https: 8843 };

/** The add-on that serves Ingresses over HTTP and HTTPS. */
export const ingressRouter: Addon = {
  name: msg('Ingresses'),
  id: 'ingress-router',
  async open({ callComponent, machines }) {
    const options: HttpRouterOptions = {
      route: async (query) => (await callComponent('ingress router', query)) as RouteResult,
      dial: (address, port) => machines.dialService(address, port, hostClient),
    };
    const tls = createTlsOptions(
      async (serverName) =>
        (await callComponent('ingress router', { serverName })) as CertificateResult,
    );
    const httpRouter = new HttpRouter(options);
    const httpsRouter = new HttpRouter({ ...options, tls });
    const http = await listen(httpRouter, defaultPorts.http);
    const https = await listen(httpsRouter, defaultPorts.https);
    await machines.setIngressEndpoints([
      { target: { name: 'Ingress', address: host, port: 80 }, at: { host, port: http } },
      { target: { name: 'Ingress', address: host, port: 443 }, at: { host, port: https } },
    ]);
    return {
      use: `curl http://shop.localhost:${http}  (with an Ingress; HTTPS: ${https})`,
      httpsPort: https,
      close() {
        httpRouter.close();
        httpsRouter.close();
      },
    };
  },
};

/**
 * Falls back to any free port, because another cluster on this machine may be using the default
 * one.
 */
function listen(router: HttpRouter, port: number): Promise<number> {
  return router.listen(host, port).catch(() => router.listen(host, 0));
}
