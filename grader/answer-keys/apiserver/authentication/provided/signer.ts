import {
  type ApiError,
  apiResources,
  conflict,
  forbidden,
  formatTime,
  notFound,
  signClusterInfo,
  signDetached,
} from 'course/kit';
import { expect, it } from 'vitest';
import { createTokenSecret, now, outcomeOf, tokenId, tokenSecret } from '../fixtures.ts';
import { detachedSignature } from '../groups/fake-authenticators.ts';
import {
  clusterInfo,
  createCluster,
  formatWrites,
  getClusterInfoData,
  rejectWrites,
} from './cluster.ts';

/**
 * Tests the bootstrap signer, which learners get ready-made. It adds a signature to the
 * `cluster-info` ConfigMap for each bootstrap token, so that a joining node can verify the
 * kubeconfig in it.
 */
export function testBootstrapSigner(): void {
  const kubeconfig = 'server: https://api';
  const signed = detachedSignature(kubeconfig, tokenId, tokenSecret);
  const key = `jws-kubeconfig-${tokenId}`;

  /** Each entry of `secrets` is one token's `[data, overrides]`. `data` fills `cluster-info`. */
  function runSigner(
    secrets: Parameters<typeof createTokenSecret>[],
    data?: Record<string, string>,
  ) {
    const info = data && clusterInfo(data);
    const cluster = createCluster(
      secrets.map((each) => createTokenSecret(...each)),
      info,
    );
    signClusterInfo(cluster.client, now);
    return { info: info && getClusterInfoData(cluster), writes: formatWrites(cluster) };
  }

  it('creates a detached signature with the token secret', () => {
    expect(signDetached(kubeconfig, tokenId, tokenSecret)).toBe(signed);
    expect(signDetached('', 'a', 'b')).toBe(detachedSignature('', 'a', 'b'));
    expect(signDetached('Grüße 🚀', tokenId, tokenSecret)).toBe(
      detachedSignature('Grüße 🚀', tokenId, tokenSecret),
    );
  });

  it('adds a signature for each usable token', () => {
    const second = { 'token-id': 'fedcba', 'token-secret': 'x' };
    expect(runSigner([[{}], [second]], { kubeconfig, note: 'stays' }).info).toEqual({
      kubeconfig,
      note: 'stays',
      [key]: signed,
      'jws-kubeconfig-fedcba': detachedSignature(kubeconfig, 'fedcba', 'x'),
    });
  });

  it('signs an empty kubeconfig', () => {
    expect(runSigner([[{}]], { kubeconfig: '' }).info).toEqual({
      kubeconfig: '',
      [key]: detachedSignature('', tokenId, tokenSecret),
    });
  });

  it("ignores Secrets that aren't valid for signing", () => {
    const name = 'bootstrap-token-abcdef';
    const unusable: [why: string, ...Parameters<typeof createTokenSecret>][] = [
      ['no usage', { 'usage-bootstrap-signing': undefined }],
      ['another usage', { 'usage-bootstrap-signing': 'yes' }],
      ['another type', {}, { type: 'Opaque' }],
      ['expired', { expiration: formatTime(now) }],
      ['an invalid expiration', { expiration: 'soon' }],
      ['no token secret', { 'token-secret': '' }],
      ['an id that differs from the name', { 'token-id': 'fedcba' }, { metadata: { name } }],
      ['no id', { 'token-id': undefined }, { metadata: { name } }],
      ['another name', {}, { metadata: { name: 'abcdef' } }],
      ['a name with a prefix', {}, { metadata: { name: `x-${name}` } }],
      ['a name with a suffix', {}, { metadata: { name: `${name}g` } }],
      ['an id that is too short', { 'token-id': 'abc' }],
      ['an id that is too long', { 'token-id': 'abcdefg' }],
      ['another namespace', {}, { metadata: { namespace: 'default' } }],
    ];
    for (const [why, ...secret] of unusable)
      expect(runSigner([secret], { kubeconfig }).info, why).toEqual({ kubeconfig });
  });

  it("signs with an unexpired token even if it can't be used for authentication", () => {
    const signingOnly = {
      'usage-bootstrap-authentication': undefined,
      expiration: formatTime(now + 1000),
    };
    expect(runSigner([[signingOnly]], { kubeconfig }).info).toEqual({ kubeconfig, [key]: signed });
  });

  it('removes signatures that have no usable token, and updates stale ones', () => {
    const stale = {
      kubeconfig,
      [key]: 'old',
      'jws-kubeconfig-fedcba': 'x',
      'jws-kubeconfig-': 'y',
    };
    expect(runSigner([[{}]], stale).info).toEqual({ kubeconfig, [key]: signed });
    expect(runSigner([], { kubeconfig, [key]: signed }).info, 'no token left').toEqual({
      kubeconfig,
    });
  });

  it('writes nothing when nothing changes', () => {
    expect(runSigner([[{}]], { [key]: signed, kubeconfig }).writes).toEqual([]);
    expect(runSigner([], { kubeconfig }).writes, 'no tokens').toEqual([]);
  });

  it('writes once, with the resourceVersion that it read', () => {
    const cluster = createCluster([createTokenSecret()], clusterInfo({ kubeconfig }));
    const { resourceVersion } = cluster.server.get(
      'configmaps',
      'kube-public',
      'cluster-info',
    ).metadata;
    signClusterInfo(cluster.client, now);
    const write = `update configmaps/kube-public/cluster-info if it is ${resourceVersion}`;
    expect(formatWrites(cluster)).toEqual([write]);
  });

  it('does nothing without a ConfigMap or a kubeconfig', () => {
    expect(runSigner([[{}]]).writes, 'no ConfigMap').toEqual([]);
    expect(runSigner([[{}]], { [key]: 'old' }).writes, 'no kubeconfig').toEqual([]);
    const withoutData = createCluster([createTokenSecret()], clusterInfo(undefined));
    signClusterInfo(withoutData.client, now);
    expect(formatWrites(withoutData), 'no data').toEqual([]);
  });

  it('propagates read errors other than NotFound', () => {
    const cluster = createCluster([createTokenSecret()], clusterInfo({ kubeconfig }));
    const error = forbidden(apiResources.configmaps, 'cluster-info', 'no');
    const fails = () => {
      throw error;
    };
    const client = { ...cluster.client, get: fails, list: fails };
    expect(outcomeOf(() => signClusterInfo(client, now))).toBe('throws ApiError 403 Forbidden');
  });

  it('ignores Conflict and NotFound errors on write, and propagates others', () => {
    const runWithWriteError = (error: ApiError) => {
      const cluster = createCluster([createTokenSecret()], clusterInfo({ kubeconfig }));
      rejectWrites(cluster, error);
      return outcomeOf(() => signClusterInfo(cluster.client, now));
    };
    const { configmaps } = apiResources;
    expect(runWithWriteError(conflict(configmaps, 'cluster-info')), 'a conflict').toBeUndefined();
    expect(runWithWriteError(notFound(configmaps, 'cluster-info')), 'not found').toBeUndefined();
    expect(runWithWriteError(forbidden(configmaps, 'cluster-info', 'no'))).toBe(
      'throws ApiError 403 Forbidden',
    );
  });
}
