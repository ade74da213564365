import { it } from 'vitest';
import { seed } from '#suite';
import { checkFullSync } from '../check-sync.ts';
import {
  type App,
  cart,
  dnsTcp,
  dnsUdp,
  draining,
  http,
  manyApps,
  metrics,
  pod,
  sctp,
  starting,
  toState,
  web,
} from '../objects.ts';
import { randomStates } from '../random-services.ts';

/** Tests `fullSync` on ports that all have endpoints (rules 3 to 5). */
export function testVerdictMap(): void {
  it("sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)", () => {
    check(cart);
    check(web);
  });

  it('keeps Services apart, even if only their namespaces differ (rule 3)', () => {
    check(web, cart);
    check(web, { ...cart, name: 'staging/web' });
    check({ ...web, name: 'shop-eu/web' }, { ...cart, name: 'shop/eu-web' });
  });

  it("keeps a Service's ports and protocols apart (rule 3)", () => {
    check({ ...cart, ports: [http, metrics] });
    check({ ...cart, ports: [dnsUdp, dnsTcp] });
  });

  it('keeps ports with similar names apart (rule 3)', () => {
    check(web, { ...cart, name: 'shop/web-http', ports: [{ ...http, name: '' }] });
  });

  it('serves SCTP ports (rule 3)', () => {
    check({ ...cart, ports: [sctp] });
  });

  it('serves external IPs (rule 3)', () => {
    check({ ...web, externalIPs: ['192.0.2.10', '192.0.2.11'] });
  });

  it('skips unusable endpoints and headless Services (rules 3 and 4)', () => {
    check({ ...web, pods: [pod(2), pod(3, starting), pod(4, draining), pod(5)] });
    check({ ...web, pods: [pod(3, starting), pod(4, draining)] });
    check({ ...web, clusterIP: 'None' });
  });

  it('keeps the path short with many Services (rule 5)', () => {
    check(...manyApps(40));
  });
}

/** Tests `fullSync` on ports without endpoints (rules 6 and 7). */
export function testNoEndpoints(): void {
  it('rejects connections to a port without endpoints (rules 6 and 7)', () => {
    check({ ...web, pods: [] });
    check({ ...cart, pods: [pod(7, starting)] });
  });

  it('still serves the other Services (rules 3, 6 and 7)', () => {
    check({ ...web, pods: [] }, cart);
  });

  it('rejects on every port and destination (rule 6)', () => {
    check({ ...web, pods: [], ports: [dnsUdp, http, sctp], externalIPs: ['192.0.2.10'] });
  });

  it('keeps the path short with many ports that have no endpoints (rules 5 and 6)', () => {
    check(...manyApps(40).map((app) => ({ ...app, pods: [] })), cart);
  });

  it('serves random clusters (rules 3, 6 and 7)', () => {
    for (const state of randomStates(seed(), 10)) checkFullSync(state);
  });
}

function check(...apps: readonly App[]): void {
  checkFullSync(toState(apps));
}
