import { gunzipSync, gzipSync } from 'node:zlib';
import type { Secret } from 'course/kit';
import type { ClusterApi } from '../cluster/cluster-api.ts';
import type { Release } from './release.ts';

/** The number of revisions kept per release, as in Helm. */
const maxHistory = 10;

/**
 * Stores the releases of one namespace. Each revision is a Secret with a name like
 * `sh.helm.release.v1.shop.v2`.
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

  /** Lists all revisions of a release, newest first. */
  async list(name: string): Promise<Release[]> {
    const selector = encodeURIComponent(`owner=helm,name=${name}`);
    const url = `${this.#url}?labelSelector=${selector}`;
    const list = await this.#api.request<{ items: Secret[] }>({ method: 'GET', url });
    return (list?.items ?? []).map(decodeRelease).sort((a, b) => b.version - a.version);
  }

  /**
   * Stores a new revision and prunes the oldest ones. A successful revision supersedes the
   * previously deployed one.
   */
  async add(release: Release, history: readonly Release[]): Promise<void> {
    await this.#api.request({ method: 'POST', url: this.#url, body: encodeRelease(release) });
    const succeeded = release.info.status === 'deployed';
    const previouslyDeployed = history.filter(({ info }) => info.status === 'deployed');
    if (succeeded) {
      for (const old of previouslyDeployed) {
        const info = { ...old.info, status: 'superseded' as const };
        const url = `${this.#url}/${secretName(old)}`;
        await this.#api.request({ method: 'PUT', url, body: encodeRelease({ ...old, info }) });
      }
    }
    const oldest = history.slice(maxHistory - 1);
    // After a failed upgrade, keep the deployed revision, because the next upgrade needs it.
    await this.delete(
      succeeded ? oldest : oldest.filter((old) => !previouslyDeployed.includes(old)),
    );
  }

  async delete(releases: readonly Release[]): Promise<void> {
    for (const release of releases)
      await this.#api.request({ method: 'DELETE', url: `${this.#url}/${secretName(release)}` });
  }
}

function secretName({ name, version }: Release): string {
  return `sh.helm.release.v1.${name}.v${version}`;
}

function encodeRelease(release: Release): Secret {
  const { name, namespace, version, info } = release;
  const compressed = gzipSync(JSON.stringify(release)).toString('base64');
  const labels = { name, owner: 'helm', status: info.status, version: String(version) };
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'helm.sh/release.v1',
    metadata: { name: secretName(release), namespace, labels },
    data: { release: Buffer.from(compressed).toString('base64') },
  };
}

function decodeRelease({ data }: Secret): Release {
  const compressed = Buffer.from(data?.release ?? '', 'base64').toString();
  return JSON.parse(gunzipSync(Buffer.from(compressed, 'base64')).toString());
}
