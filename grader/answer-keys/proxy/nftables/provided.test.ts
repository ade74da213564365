import { proxiedPorts } from 'course/kit';
import { expect, it } from 'vitest';
import { type App, cart, draining, pod, starting, toState, web } from './objects.ts';

function listIPs(...apps: App[]): string[][] {
  return proxiedPorts(toState(apps)).map((port) => port.destinations.map(({ ip }) => ip));
}

it("collects a port's ready endpoints from all of its slices", () => {
  const pods = [pod(5), pod(3, starting), pod(4, draining), pod(2)];
  expect(
    proxiedPorts(
      toState([
        { ...web, pods },
        { ...cart, name: 'staging/web' },
      ]),
    )[0],
  ).toEqual({
    name: 'shop/web:http',
    protocol: 'tcp',
    destinations: [{ ip: '10.96.0.20', protocol: 'tcp', port: 80 }],
    endpoints: ['10.244.0.2:8080', '10.244.0.5:8080'],
  });
});

it('falls back to terminating endpoints that still serve', () => {
  const pods = [pod(3, starting), pod(4, draining), pod(5, { ...draining, serving: false })];
  expect(proxiedPorts(toState([{ ...web, pods }]))[0]!.endpoints).toEqual(['10.244.0.4:8080']);
});

it('gives a contested destination to the same port in any order', () => {
  const apps = [web, cart].map((app) => ({ ...app, externalIPs: ['192.0.2.1', web.clusterIP] }));
  const expected = [[web.clusterIP], [cart.clusterIP, '192.0.2.1']];
  expect(listIPs(...apps)).toEqual(expected);
  expect(listIPs(...apps.toReversed())).toEqual(expected.toReversed());
});

it('leaves out IPv6', () => {
  expect(
    listIPs({ ...web, clusterIP: 'fd00::1' }, { ...cart, externalIPs: ['2001:db8::1'] }),
  ).toEqual([[cart.clusterIP]]);
});
