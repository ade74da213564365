import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { createCertificates } from './certificates.ts';
import { writeKubeconfig } from './kubeconfig.ts';

it('a kubeconfig leads to the cluster, as its admin or with a token', () => {
  const certificates = createCertificates(Date.now());
  const user = { name: 'ada', token: 'a: "b"' };
  const config = parse(writeKubeconfig({ port: 6443, certificates, user }));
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

it('the kubeconfigs of two clusters have nothing of the same name that kubectl would mix up', () => {
  const certificates = createCertificates(Date.now());
  const user = { name: 'ada', token: 'secret' };
  const [home, away] = ['my-cluster', "it's: far"].map((name) =>
    parse(writeKubeconfig({ port: 6443, name, certificates, user })),
  );

  expect(home['current-context']).toBe('my-cluster');
  expect(away.contexts).toEqual([
    { name: "it's: far", context: { cluster: "it's: far", user: "it's: far-admin" } },
  ]);
  expect(away.clusters[0].name).toBe("it's: far");
  expect(away.users[0].name).toBe("it's: far-admin");
});
