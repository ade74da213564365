import type {
  CertificateResult,
  RouteResult,
} from '../../kubernetes/components/ingress-router/queries.ts';
import { hostClient } from '../../runtime/network/firewall.ts';
import type { Addon } from '../addon.ts';
import { chooseCertificate } from './choose-certificate.ts';
import { HttpRouter, type HttpRouterOptions } from './http-router.ts';

/** Every computer has it, and names that end in `.localhost` lead there. */
const host = '127.0.0.1';
/** Only root can have the ports 80 and 443, and many programs want 8080 and 8443. */
const usualPorts = { http: 8880, https: 8843 };

/** The HTTP router behind Ingresses. */
export const ingressRouter: Addon = {
  name: 'Ingresses',
  id: 'ingress-router',
  async open({ callComponent, machines }) {
    const options: HttpRouterOptions = {
      route: async (question) => (await callComponent('ingress router', question)) as RouteResult,
      dial: (address, port) => machines.dialService(address, port, hostClient),
    };
    const tls = chooseCertificate(
      async (serverName) =>
        (await callComponent('ingress router', { serverName })) as CertificateResult,
    );
    const [plain, secure] = [new HttpRouter(options), new HttpRouter({ ...options, tls })];
    const http = await listen(plain, usualPorts.http);
    const https = await listen(secure, usualPorts.https);
    return {
      use: `curl http://shop.localhost:${http}  (with an Ingress; HTTPS: ${https})`,
      httpsPort: https,
      close() {
        plain.close();
        secure.close();
      },
    };
  },
};

/** Another cluster of this computer can have the usual port. */
function listen(router: HttpRouter, port: number): Promise<number> {
  return router.listen(host, port).catch(() => router.listen(host, 0));
}
