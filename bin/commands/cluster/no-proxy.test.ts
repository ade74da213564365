import { expect, it } from 'vitest';
import { getNoProxyVariables } from './no-proxy.ts';

const mappings = [
  { target: { name: 'Service default/web', address: '127.96.7.7', port: 80 }, at: null },
];
const serviceCidr = '127.96.0.0/16';
const getNoProxyEntries = (env: NodeJS.ProcessEnv) =>
  getNoProxyVariables(env, mappings, serviceCidr).no_proxy!.split(',');

it('bypasses the proxy for local addresses in every NO_PROXY syntax', () => {
  expect(getNoProxyEntries({ http_proxy: 'http://proxy:3128' })).toEqual(
    expect.arrayContaining([
      'localhost',
      '127.0.0.0/8',
      '127.0.0.1-127.255.255.255',
      '127.96.7.7',
      '127.96.1.1',
      '127.96.1.20',
    ]),
  );
});

it('omits Service addresses when no proxy is set', () => {
  expect(getNoProxyEntries({})).toHaveLength(5);
});

it("preserves the user's entries and adds no duplicates in a nested shell", () => {
  const env = { no_proxy: '.corp, 10.0.0.1', NO_PROXY: '.corp', HTTPS_PROXY: 'http://proxy' };
  expect(getNoProxyEntries(env).slice(0, 3)).toEqual(['.corp', '10.0.0.1', 'localhost']);
  const outer = getNoProxyVariables(env, mappings, serviceCidr);
  expect(getNoProxyVariables({ ...env, ...outer }, mappings, serviceCidr)).toEqual(outer);
  expect(getNoProxyVariables({ NO_PROXY: '*' }, mappings, serviceCidr)).toEqual({
    NO_PROXY: '*',
    no_proxy: '*',
  });
});
