import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../supervisor/store/replace-file.ts';
import type { KeyAndCertificate } from './authority.ts';
import {
  areEtcdCertificatesValid,
  createEtcdCertificates,
  type EtcdCertificates,
} from './etcd-certificates.ts';

/**
 * Returns the paths of etcd's certificates and keys in a directory. The file names match those in
 * real clusters.
 */
export function getEtcdCertificatePaths(folder: string): EtcdCertificates {
  const pair = (name: string): KeyAndCertificate => ({
    certificate: join(folder, `${name}.crt`),
    key: join(folder, `${name}.key`),
  });
  return { authority: join(folder, 'ca.crt'), server: pair('server'), client: pair('client') };
}

/**
 * Loads etcd's certificates from a directory, or creates new ones if they're missing or invalid at
 * `now`.
 */
export function ensureEtcdCertificates(folder: string, now: number): EtcdCertificates {
  const files = getEtcdCertificatePaths(folder);
  const saved = readIfValid(files, now);
  if (saved) return saved;
  const created = createEtcdCertificates(now);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  replaceFile(files.authority, created.authority);
  for (const side of ['server', 'client'] as const) {
    replaceFile(files[side].certificate, created[side].certificate);
    replaceFile(files[side].key, created[side].key);
  }
  return created;
}

function readIfValid(files: EtcdCertificates, now: number): EtcdCertificates | undefined {
  const read = (path: string) => readFileSync(path, 'utf8');
  const readPair = ({ certificate, key }: KeyAndCertificate) => ({
    certificate: read(certificate),
    key: read(key),
  });
  try {
    const { authority, server, client } = files;
    const saved = {
      authority: read(authority),
      server: readPair(server),
      client: readPair(client),
    };
    return areEtcdCertificatesValid(saved, now) ? saved : undefined;
  } catch {
    return undefined; // A file is missing or corrupt.
  }
}
