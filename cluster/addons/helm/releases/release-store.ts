import { gunzipSync, gzipSync } from 'node:zlib';
import type { Secret } from 'course/kit';
import type { ClusterApi } from '../cluster/cluster-api.ts';
import type { Release } from './release.ts';

/** As many revisions of a release stay, as with Helm. */
const mostRevisions = 10;

/**
 * The releases of a namespace. Each revision is a Secret, `sh.helm.release.v1.shop.v2`.
 *
 * Upstream: helm pkg/storage/driver/secrets.go and util.go.
 */
export class ReleaseStore {
  readonly #api: ClusterApi;
  readonly #url: string;

  constructor(api: ClusterApi, namespace: string) {
    this.#api = api;
    this.#url = `/api/v1/namespaces/${namespace}/secrets`;
  }

  /** All revisions of a release, the newest first. */
  async list(name: string): Promise<Release[]> {
    const selector = encodeURIComponent(`owner=helm,name=${name}`);
    const url = `${this.#url}?labelSelector=${selector}`;
    const list = await this.#api.request<{ items: Secret[] }>({ method: 'GET', url });
    return (list?.items ?? []).map(readRelease).sort((a, b) => b.version - a.version);
  }

  /** Stores a new revision. If it works, it takes the place of the one before. */
  async add(release: Release, before: readonly Release[]): Promise<void> {
    await this.#api.request({ method: 'POST', url: this.#url, body: writeRelease(release) });
    const works = release.info.status === 'deployed';
    const former = before.filter(({ info }) => info.status === 'deployed');
    if (works)
      for (const old of former) {
        const info = { ...old.info, status: 'superseded' as const };
        const url = `${this.#url}/${secretName(old)}`;
        await this.#api.request({ method: 'PUT', url, body: writeRelease({ ...old, info }) });
      }
    const oldest = before.slice(mostRevisions - 1);
    // While upgrades fail, the revision that works is still needed for the next one.
    await this.delete(works ? oldest : oldest.filter((old) => !former.includes(old)));
  }

  async delete(releases: readonly Release[]): Promise<void> {
    for (const release of releases)
      await this.#api.request({ method: 'DELETE', url: `${this.#url}/${secretName(release)}` });
  }
}

function secretName({ name, version }: Release): string {
  return `sh.helm.release.v1.${name}.v${version}`;
}

function writeRelease(release: Release): Secret {
  const { name, namespace, version, info } = release;
  const packed = gzipSync(JSON.stringify(release)).toString('base64');
  const labels = { name, owner: 'helm', status: info.status, version: String(version) };
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'helm.sh/release.v1',
    metadata: { name: secretName(release), namespace, labels },
    data: { release: Buffer.from(packed).toString('base64') },
  };
}

function readRelease({ data }: Secret): Release {
  const packed = Buffer.from(data?.release ?? '', 'base64').toString();
  return JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString());
}
