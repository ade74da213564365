import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { createCertificates } from './certificates.ts';
import { formatKubeconfig } from './kubeconfig.ts';

it('points to the cluster, with an admin user and a token user', () => {
  const certificates = createCertificates(Date.now());
  const user = { name: 'ada', token: 'a: "b"' };
  const config = parse(formatKubeconfig({ port: 6443, certificates, user }));
  const pem = (text: string) => Buffer.from(text, 'base64').toString();

  expect(config['current-context']).toBe('course');
  expect(config.contexts).toEqual([
    { name: 'course', context: { cluster: 'course', user: 'admin' } },
  ]);
  const { cluster } = config.clusters[0];
  expect(cluster.server).toBe('https://127.0.0.1:6443');
  expect(pem(cluster['certificate-authority-data'])).toBe(certificates.authority);
  const [admin, other] = config.users;
  expect(pem(admin.user['client-certificate-data'])).toBe(certificates.admin.certificate);
  expect(pem(admin.user['client-key-data'])).toBe(certificates.admin.key);
  expect(other).toEqual({ name: 'ada', user: { token: 'a: "b"' } });
});

it('uses distinct names for different clusters, so that kubectl can merge the files', () => {
  const certificates = createCertificates(Date.now());
  const user = { name: 'ada', token: 'secret' };
  const [first, second] = ['my-cluster', "it's: far"].map((name) =>
    parse(formatKubeconfig({ port: 6443, name, certificates, user })),
  );

  expect(first['current-context']).toBe('my-cluster');
  expect(second.contexts).toEqual([
    { name: "it's: far", context: { cluster: "it's: far", user: "it's: far-admin" } },
  ]);
  expect(second.clusters[0].name).toBe("it's: far");
  expect(second.users[0].name).toBe("it's: far-admin");
});
