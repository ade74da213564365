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

export function signer(): void {
  const kubeconfig = 'server: https://api';
  const signed = detachedSignature(kubeconfig, tokenId, tokenSecret);
  const key = `jws-kubeconfig-${tokenId}`;

  function signing(secrets: Parameters<typeof createTokenSecret>[], data?: Record<string, string>) {
    const info = data && clusterInfo(data);
    const cluster = createCluster(
      secrets.map((each) => createTokenSecret(...each)),
      info,
    );
    signClusterInfo(cluster.client, now);
    return { info: info && getClusterInfoData(cluster), writes: formatWrites(cluster) };
  }

  it('signs with the secret half and leaves the content out', () => {
    expect(signDetached(kubeconfig, tokenId, tokenSecret)).toBe(signed);
    expect(signDetached('', 'a', 'b')).toBe(detachedSignature('', 'a', 'b'));
    expect(signDetached('Grüße 🚀', tokenId, tokenSecret)).toBe(
      detachedSignature('Grüße 🚀', tokenId, tokenSecret),
    );
  });

  it('puts a signature of each usable token beside the kubeconfig', () => {
    const second = { 'token-id': 'fedcba', 'token-secret': 'x' };
    expect(signing([[{}], [second]], { kubeconfig, note: 'stays' }).info).toEqual({
      kubeconfig,
      note: 'stays',
      [key]: signed,
      'jws-kubeconfig-fedcba': detachedSignature(kubeconfig, 'fedcba', 'x'),
    });
  });

  it('an empty kubeconfig is one', () => {
    expect(signing([[{}]], { kubeconfig: '' }).info).toEqual({
      kubeconfig: '',
      [key]: detachedSignature('', tokenId, tokenSecret),
    });
  });

  it('does not sign with what is not for signing', () => {
    const name = 'bootstrap-token-abcdef';
    const unusable: [why: string, ...Parameters<typeof createTokenSecret>][] = [
      ['no usage', { 'usage-bootstrap-signing': undefined }],
      ['another usage', { 'usage-bootstrap-signing': 'yes' }],
      ['another type', {}, { type: 'Opaque' }],
      ['expired', { expiration: formatTime(now) }],
      ['an expiration that cannot be read', { expiration: 'soon' }],
      ['no secret half', { 'token-secret': '' }],
      ['another id than its name', { 'token-id': 'fedcba' }, { metadata: { name } }],
      ['no id', { 'token-id': undefined }, { metadata: { name } }],
      ['another name', {}, { metadata: { name: 'abcdef' } }],
      ['a name with more before it', {}, { metadata: { name: `x-${name}` } }],
      ['a name with more after it', {}, { metadata: { name: `${name}g` } }],
      ['an id that is none', { 'token-id': 'abc' }],
      ['an id that is too long', { 'token-id': 'abcdefg' }],
      ['another namespace', {}, { metadata: { namespace: 'default' } }],
    ];
    for (const [why, ...secret] of unusable)
      expect(signing([secret], { kubeconfig }).info, why).toEqual({ kubeconfig });
  });

  it('signing does not ask whether a token may log in; a time to come is no end', () => {
    const signs = {
      'usage-bootstrap-authentication': undefined,
      expiration: formatTime(now + 1000),
    };
    expect(signing([[signs]], { kubeconfig }).info).toEqual({ kubeconfig, [key]: signed });
  });

  it('takes away what no usable token stands for, and renews what is out of date', () => {
    const stale = {
      kubeconfig,
      [key]: 'old',
      'jws-kubeconfig-fedcba': 'x',
      'jws-kubeconfig-': 'y',
    };
    expect(signing([[{}]], stale).info).toEqual({ kubeconfig, [key]: signed });
    expect(signing([], { kubeconfig, [key]: signed }).info, 'no token left').toEqual({
      kubeconfig,
    });
  });

  it('writes nothing when nothing changes', () => {
    expect(signing([[{}]], { [key]: signed, kubeconfig }).writes).toEqual([]);
    expect(signing([], { kubeconfig }).writes, 'no tokens').toEqual([]);
  });

  it('writes once, over the version that it has read', () => {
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

  it('has nothing to do without a ConfigMap or without a kubeconfig', () => {
    expect(signing([[{}]]).writes, 'no ConfigMap').toEqual([]);
    expect(signing([[{}]], { [key]: 'old' }).writes, 'no kubeconfig').toEqual([]);
    const bare = createCluster([createTokenSecret()], clusterInfo(undefined));
    signClusterInfo(bare.client, now);
    expect(formatWrites(bare), 'no data').toEqual([]);
  });

  it('an error of reading goes through, unless there is nothing', () => {
    const cluster = createCluster([createTokenSecret()], clusterInfo({ kubeconfig }));
    const error = forbidden(apiResources.configmaps, 'cluster-info', 'no');
    const fails = () => {
      throw error;
    };
    const client = { ...cluster.client, get: fails, list: fails };
    expect(outcomeOf(() => signClusterInfo(client, now))).toBe('throws ApiError 403 Forbidden');
  });

  it('leaves it to the next round when somebody was faster; other errors go through', () => {
    const refused = (error: ApiError) => {
      const cluster = createCluster([createTokenSecret()], clusterInfo({ kubeconfig }));
      rejectWrites(cluster, error);
      return outcomeOf(() => signClusterInfo(cluster.client, now));
    };
    const { configmaps } = apiResources;
    expect(refused(conflict(configmaps, 'cluster-info')), 'a conflict').toBeUndefined();
    expect(refused(notFound(configmaps, 'cluster-info')), 'not found').toBeUndefined();
    expect(refused(forbidden(configmaps, 'cluster-info', 'no'))).toBe(
      'throws ApiError 403 Forbidden',
    );
  });
}
